// SPDX-License-Identifier: Apache-2.0

//go:build e2e

// Package bymanifests has the phases that the end-to-end tests ci and manifests share. They install the previous
// version by its manifests, start gateways, upgrade the operator under load, and uninstall it.
package bymanifests

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Shop is the namespace of the gateways.
const Shop = "shop"

// GatewayImage is a name of the simulator's image.
const GatewayImage = "localhost/simulator:1"

// Full adds the phases of make e2e-full.
var Full = os.Getenv("E2E_FULL") != ""

// Tree is a checkout of the operator's repository, and the name of the image that was built of it.
type Tree struct{ Root, image string }

// Site is a cluster in which the operator is installed by manifests. A Site sees the cluster from
// the gateways' namespace.
type Site struct {
	*env.Journey
	// Current is the version under test, and Previous is the version from which the test upgrades.
	Current, Previous Tree
	// Password is that of the peers' administrator.
	Password string
	// WithPair adds a peering of two gateways to [Site.InstallAndUpgrade].
	WithPair bool
}

// New connects to the empty cluster of make e2e. The variables of hack/e2e.sh name the two versions.
func New(t *testing.T) *Site {
	w := &Site{
		Journey:  env.NewJourney(t),
		Current:  Tree{env.File(t), os.Getenv("E2E_IMAGE")},
		Previous: Tree{os.Getenv("E2E_PREVIOUS"), os.Getenv("E2E_PREVIOUS_IMAGE")},
		Password: samplePassword,
	}
	require.NotEmpty(t, w.Current.image, "E2E_IMAGE names the operator's image")
	w.Namespace, w.Patience = Shop, 7*time.Minute // three Sentinels take minutes to roll
	if w.Previous.image == "" {
		t.Log("E2E_PREVIOUS is empty: the journey begins with this version, nothing is upgraded")
		w.Previous = w.Current
	}
	return w
}

// Operator is the cluster seen from the operator's namespace.
func (w *Site) Operator() *env.Env { return w.At(installation.Namespace) }

func (w *Site) install(from Tree) {
	w.Helper()
	installation.Install(w.Env, from.Root, from.image)
}

// Pods has a line for each gateway's pod with fields of it.
func (w *Site) Pods(fields string) string {
	w.Helper()
	return w.Kubectl("get", "pods", "--output=jsonpath={range .items[*]}{.metadata.name} "+fields+`{"\n"}{end}`)
}

const (
	// Identity is what must not change without a reason: another UID is another pod, a restart another process.
	Identity = "{.metadata.uid} {.status.containerStatuses[*].restartCount}"
	template = `{.metadata.labels.controller-revision-hash}`
)

// Uninstall follows docs/install.md: the definitions while the operator runs, then the operator.
func (w *Site) Uninstall() {
	data := []string{ // a StatefulSet's claims outlive it: what users configured in the web interface is in them
		"PersistentVolumeClaim/" + Shop + "/storage-opt-ibm-datapower-drouter-config-editor-0",
		"PersistentVolumeClaim/" + Shop + "/storage-opt-ibm-datapower-drouter-local-editor-0",
	}
	for _, folder := range []string{"sharedcerts", "usrcerts"} { // Only the samples of newer versions have these.
		if claim := "storage-opt-ibm-datapower-root-secure-" + folder + "-editor-0"; w.Get("pvc/"+claim) != nil {
			data = append(data, "PersistentVolumeClaim/"+Shop+"/"+claim)
		}
	}
	installation.Remove(w.Env, w.Current.Root, w.Current.image)
	users := []string{"Secret", "ServiceAccount", "PersistentVolume", "ConfigMap"} // the samples brought them
	w.Until("nothing but data is left", func() error {
		left := slices.DeleteFunc(w.Everything(), func(object string) bool {
			kind, _, _ := strings.Cut(object, "/")
			return !strings.Contains(object, "datapower") &&
				(!strings.Contains(object, "/"+Shop+"/") || slices.Contains(users, kind))
		})
		if slices.Sort(left); !slices.Equal(left, data) {
			return fmt.Errorf("left are %v, want %v", left, data)
		}
		return nil
	})
}

// CleanUp removes the test's own objects of [Site.InstallAndUpgrade], so that another test can follow.
func (w *Site) CleanUp() {
	w.Kubectl("delete", "namespace/"+Shop)
	smallrequests.Remove(w.Env)
}
