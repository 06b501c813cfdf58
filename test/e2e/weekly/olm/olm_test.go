//go:build e2e

package olm_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// journey is that of the operator through the Operator Lifecycle Manager.
type journey struct {
	*byolm.Site
	// first is the version that the test installs: the newest release, or this version if the checkout lacks it.
	first string
	// next is the next patch version, to which the test upgrades last. It is made of this version's sources.
	next string
	// sources has the folder of each version.
	sources map[string]string
}

func newJourney(t *testing.T) *journey {
	site := byolm.New(t)
	current, err := utilversion.ParseSemantic(site.Version)
	require.NoError(t, err, "the chart's appVersion")
	w := &journey{Site: site, first: site.Version, next: current.WithPatch(current.Patch() + 1).String()}
	w.sources = map[string]string{w.Version: w.Repository, w.next: w.Repository}
	if folder := os.Getenv("E2E_PREVIOUS"); folder != "" {
		releases := env.Releases(t)
		w.first = releases[len(releases)-1].Version
		w.sources[w.first] = folder
		// The release's scripts use the tools that are already built.
		require.NoError(t, os.Symlink(filepath.Join(w.Repository, "bin"), filepath.Join(folder, "bin")))
	}
	return w
}

func TestTheOperatorInTheLifecycleManager(t *testing.T) {
	w := newJourney(t)
	require.Nil(t, w.Get(byolm.Definitions[0]),
		"the cluster has the operator's definitions already: uninstall the operator first")
	smallrequests.Install(w.Env)
	var has byolm.Images
	w.Phase("images", func() { has = w.provide() })
	w.Phase("OLM is installed", func() { w.InstallLifecycleManager(has) })
	w.Phase(w.first+" by a Subscription, for its own namespace", func() {
		w.Subscribe(byolm.Gateways, has.Catalogues[w.first])
		w.Runs(byolm.Gateways, w.first)
	})
	w.Phase("a DataPowerService becomes Running", func() { w.Serve(has.Gateway) })
	before := w.Identities()
	w.Phase("a tenant stores a service without a licence ID", w.storeWithoutLicence)
	if w.first != w.Version {
		w.Phase(w.Version+" by the channel", func() { w.upgrade(has, w.first, w.Version) })
	}
	w.Phase(w.next+" by the channel", func() { w.upgrade(has, w.Version, w.next) })
	w.Phase("the examples of the bundle apply", func() { w.examples(w.next) })
	w.Phase("uninstalled, the gateways run on", func() {
		unregistered := w.deletions()
		w.Unsubscribe(byolm.Gateways, w.next)
		// The other kinds have no webhooks.
		w.Eventually("it was seen that the webhooks went", func() bool { return len(unregistered()) == 2 })
	})
	w.Phase(w.next+" for all namespaces takes them over", func() {
		w.Subscribe(byolm.Everywhere, has.Catalogues[w.next])
		w.Runs(byolm.Everywhere, w.next)
		w.Until("the new operator's webhooks are reached", func() error {
			_, err := w.At(byolm.Gateways).TryKubectl("", "scale", "dp/gateway", "--replicas=3")
			return err
		})
		w.Running(3)
		after := w.Identities()
		maps.DeleteFunc(after, func(name, _ string) bool { return before[name] == "" })
		assert.Equal(w, before, after, "gateways are not restarted")
	})
	w.Phase("installed again after its namespace was deleted", func() { w.reinstall(has, w.next) })
	w.Phase("chart values change the registry", func() { w.chartValues(byolm.Everywhere, has.Gateway) })
	w.Phase("uninstalled with its services, nothing is left", func() {
		w.At(byolm.Gateways).Delete("dp/gateway", "dp/"+withoutLicence)
		w.Eventually("the gateways are gone", func() bool { return len(w.Identities()) == 0 })
		w.Unsubscribe(byolm.Everywhere, w.next)
		w.Delete(byolm.Definitions...)
		w.Delete("namespace/" + byolm.Everywhere)
		w.Until("nothing of the operator is left", w.leftovers)
	})
	w.Phase("OLM and the objects of the test are removed", func() {
		w.Kubectl("delete", "namespace", byolm.Gateways)
		w.RemoveLifecycleManager(has)
		smallrequests.Remove(w.Env)
	})
}

// provide loads all images. Those of the operator are built as by make bundle-image, and are not pushed.
func (w *journey) provide() byolm.Images {
	w.Helper()
	found := w.ProvideOLM()
	for version, sources := range w.sources {
		folder := filepath.Join(w.Scratch, version)
		w.Run("", "env", "REGISTRY=localhost", "IMAGE_ARCH="+runtime.GOARCH,
			filepath.Join(sources, "hack", "images.sh"), version, folder, "--by-digest")
		w.Load(filepath.Join(folder, "datapower-operator.tar"), byolm.ByDigest)
		w.Load(filepath.Join(folder, "datapower-operator-bundle.tar"), byolm.ByDigest)
		found.Catalogues[version] = w.Load(filepath.Join(folder, "datapower-operator-catalog.tar"), byolm.ByDigest)
	}
	return found
}

// leftovers returns an error with the objects of the cluster that bear a name of the operator.
func (w *journey) leftovers() error {
	// What OLM keeps, and the Leases, which nobody is left to delete (docs/install.md).
	stays := []string{"Operator", "PackageManifest", "Lease"}
	left := slices.DeleteFunc(w.Everything(), func(object string) bool {
		kind, name, _ := strings.Cut(object, "/")
		return slices.Contains(stays, kind) || !strings.Contains(name, "datapower") && !strings.Contains(name, "dpop-")
	})
	if len(left) > 0 {
		return fmt.Errorf("there are %v", left)
	}
	return nil
}

// upgrade gives OLM a catalogue with a newer version. Meanwhile no webhook configuration may go, as the API server
// would let everything pass, and no gateway may be restarted.
func (w *journey) upgrade(has byolm.Images, from, to string) {
	w.Helper()
	s := w.At(byolm.Gateways)
	certificates := func() string {
		return s.Field("secret/"+byolm.Operator, ".metadata.uid") +
			s.Field("secret/"+byolm.Operator+"-ca", ".metadata.uid")
	}
	before, kept := w.Identities(), certificates()
	unregistered, refused := w.deletions(), w.asking()
	w.Catalogue(has.Catalogues[to])
	w.Runs(byolm.Gateways, to)
	s.Gone("csv/" + byolm.CSV(from))
	w.Eventually("the roles of the last version are gone", func() bool {
		return w.Kubectl("get", "clusterroles", "--selector=olm.owner="+byolm.CSV(from), "--output=name") == ""
	})
	w.Runs(byolm.Gateways, to) // still, without them
	assert.Empty(w, unregistered(), "a webhook configuration was gone for a while")
	assert.Empty(w, refused(), "a webhook did not answer for a while")
	assert.Equal(w, kept, certificates(), "the new version keeps the certificates of the old one")
	w.Running(2)
	assert.Equal(w, before, w.Identities(), "gateways are not restarted")

	_, err := s.TryKubectl("", "patch", "dp", "gateway", "--type=merge",
		`--patch={"spec":{"license":{"accept":false}}}`)
	require.ErrorContains(w, err, "license")
	w.Until("v1beta1 can be read", w.readOldestVersion)
}

// deletions watches the validating webhook configurations to the end of the phase. The function that it returns names
// those that were deleted so far.
func (w *journey) deletions() func() []string {
	w.Helper()
	watcher, err := w.Kube.Watch(w.Context(), &admissionv1.ValidatingWebhookConfigurationList{})
	require.NoError(w, err)
	w.Cleanup(watcher.Stop)
	var mutex sync.Mutex
	var names []string
	go func() {
		for event := range watcher.ResultChan() {
			configuration, is := event.Object.(*admissionv1.ValidatingWebhookConfiguration)
			if is && event.Type == watch.Deleted {
				mutex.Lock()
				names = append(names, configuration.Name)
				mutex.Unlock()
			}
		}
	}()
	return func() []string {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.Clone(names)
	}
}

// asking asks the webhooks about a harmless change, again and again to the end of the phase. The function that it
// returns tells what went wrong so far, if it went wrong twice in a row: the proxies of a busy node learn of a pod's
// end late.
func (w *journey) asking() func() []string {
	w.Helper()
	s := w.At(byolm.Gateways)
	ctx, stop := context.WithCancel(w.Context())
	var mutex sync.Mutex
	var gaps []string
	ended := make(chan struct{})
	w.Cleanup(func() { stop(); <-ended })
	go func() {
		defer close(ended)
		for last := error(nil); ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
			_, err := s.TryKubectl("", "annotate", "dp", "gateway", "asked=yes", "--overwrite", "--dry-run=server")
			if err != nil && last != nil {
				mutex.Lock()
				gaps = append(gaps, err.Error())
				mutex.Unlock()
			}
			last = err
		}
	}()
	return func() []string {
		mutex.Lock()
		defer mutex.Unlock()
		return slices.Clone(gaps)
	}
}

// examples applies what catalogues show as examples, waits until the operator has taken notice of them, and deletes
// them.
func (w *journey) examples(version string) {
	w.Helper()
	s := w.At(byolm.Gateways)
	var examples []map[string]any
	annotations := s.Get("csv/" + byolm.CSV(version)).GetAnnotations()
	require.NoError(w, json.Unmarshal([]byte(annotations["alm-examples"]), &examples))
	require.NotEmpty(w, examples)
	w.ApplyIn(byolm.Gateways,
		"{apiVersion: v1, kind: Secret, metadata: {name: admin-credentials}, stringData: {password: change-me-please}}")
	made := []string{"secret/admin-credentials"}
	for _, content := range examples {
		example := &unstructured.Unstructured{Object: content}
		example.SetName("example-" + example.GetName())
		text, err := example.MarshalJSON()
		require.NoError(w, err)
		w.ApplyIn(byolm.Gateways, string(text))
		made = append(made, example.GetKind()+"/"+example.GetName())
	}
	for _, object := range made {
		if kind, name, _ := strings.Cut(object, "/"); kind == "DataPowerService" {
			s.There("statefulset/" + name)
		}
	}
	s.Delete(made...)
	s.Gone(made...)
}
