//go:build slow

// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/ibm"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

var (
	moveSeed  = flag.Uint64("move-seed", 1, "the seed of the drawn moves")
	moveCount = flag.Int("moves", 50, "the number of drawn moves")
)

// running has the firmware that IBM's operator may run for a channel. The first version is that of our catalogue.
var running = map[string][]string{
	"10.6-lts": {"10.6.0.11", "10.6.0.3", "10.6.0.12"}, "10.6-cd": {"10.6.6.0"}, "10.0-lts": {"10.0.1.19", "10.0.1.8"},
	"10.0-cd": {"10.0.4.0sr1"}, "10.0.0": {"10.0.4.0sr1"},
}

var editions = map[string]string{"production": "prod", "nonproduction": "nonprod", "developers": "deved"}

// drawnMove is a published service with further traits.
type drawnMove struct {
	*env.Env
	random   *rand.Rand
	manifest *unstructured.Unstructured
	traits   ibm.Traits
	// named are the texts that the command must print before the move.
	named []string
	// commands are those of the domain shop.
	commands string
}

func (d *drawnMove) oneIn(n int) bool { return d.random.IntN(n) == 0 }

func (d *drawnMove) spec() map[string]any {
	spec, _ := d.manifest.Object["spec"].(map[string]any)
	return spec
}

// add sets a field of the spec, or appends to a list.
func (d *drawnMove) add(field, text string) {
	var value any
	require.NoError(d, yaml.Unmarshal([]byte(text), &value))
	if items, isList := value.([]any); isList {
		present, _ := d.spec()[field].([]any)
		value = append(present, items...)
	}
	d.spec()[field] = value
}

func (d *drawnMove) drawFirmware() {
	asked, _ := d.spec()["version"].(string)
	versions := running[asked]
	if versions == nil {
		versions = []string{asked}
	}
	d.traits.Version = versions[d.random.IntN(len(versions))]
	use, _, _ := unstructured.NestedString(d.spec(), "license", "use")
	repository := "cp.icr.io/cp/datapower/datapower-" + editions[use]
	if d.oneIn(5) {
		repository = "mirror.example.com:5000/datapower"
	}
	d.traits.Image = repository + ":" + d.traits.Version
	if d.oneIn(3) {
		d.traits.Image = repository + "@sha256:" + strings.Repeat("a", 64)
	}
}

func (d *drawnMove) drawStorage() {
	if d.spec()["storage"] != nil {
		return
	}
	for _, path := range []string{"/opt/ibm/datapower/drouter/config", "/data/"} {
		if d.oneIn(2) {
			d.add("storage", "[{type: persistent, size: 1Gi, path: "+path+"}]")
		}
	}
	if d.oneIn(6) {
		d.add("storage", "[{type: ephemeral, size: 1Gi, class: scratch, path: /scratch}]")
		d.named = append(d.named, `class "scratch"`)
	}
}

func (d *drawnMove) drawFiles() {
	name := d.manifest.GetName()
	for _, trait := range []struct{ commands, named string }{
		{"action check\n# VALUE REMOVED: parameter\n  parameter apiKey \"\"\nexit\n", "lacks a secret value"},
		{"ntp " + name + "-0." + ibm.Subdomain(name) + "\n", "uses the DNS name of a pod"},
	} {
		if d.oneIn(4) {
			d.commands += trait.commands
			d.named = append(d.named, trait.named)
		}
	}
}

// drawNewerFields adds the fields that only v1beta3 has.
func (d *drawnMove) drawNewerFields() {
	if d.oneIn(2) {
		d.add("domains", "[{name: vault, settings: {passphrase: {generate: true}}, "+
			"passwordMap: [{alias: db, generate: true}, {alias: Order-Queue, generate: true}]}]")
		d.traits.SecretKey = []string{"value", "password"}[d.random.IntN(2)]
	}
	if d.oneIn(5) {
		d.add("podAutoScaling",
			"{method: HPA, hpa: {minReplicas: 1, maxReplicas: 4, targetCPUUtilizationPercentage: 80}}")
		d.named = append(d.named, "-scaler would scale")
	}
	if d.oneIn(6) {
		d.add("readOnlyRootFilesystem", "true")
		d.named = append(d.named, "read-only root")
	}
}

// deploy draws a service, and lets the imitation deploy it.
func (d *drawnMove) deploy() *ibm.Deployment {
	d.add("replicas", fmt.Sprint(1+d.random.IntN(3)))
	d.drawFirmware()
	d.drawStorage()
	d.drawFiles()
	if d.manifest.GetAPIVersion() == v1beta3.GroupVersion.String() {
		d.drawNewerFields()
	}
	d.traits.IsMetered = d.oneIn(2)
	d.Provide(d.manifest)
	d.add("domains", "[{name: shop, dpApp: {config: [shop]}}]")
	d.Apply(rollouttest.ConfigMap("shop", cmp.Or(d.commands, "statistics\n")))
	return ibm.Deploy(d.Env, d.manifest, d.traits)
}

// disturb adds what release 0.7.0 or a user may have done before the move.
func (d *drawnMove) disturb(old *ibm.Deployment) {
	for _, secret := range v1beta3.GeneratedSecrets(old.Service) {
		if d.oneIn(6) {
			d.Apply(fmt.Sprintf("{apiVersion: v1, kind: Secret, stringData: {%s: too-early}, metadata: {name: %s, "+
				"labels: {helm.sdk.operatorframework.io/owner-uid: %s}}}", secret.Key, secret.Name, old.Service.UID))
			d.named = append(d.named, "Secret "+secret.Name+" has another value")
		}
	}
	if d.oneIn(6) {
		d.Kubectl("delete", "statefulset", old.Service.Name, "--cascade=orphan")
	}
}

func TestThePrintedCommandsLeadEachDrawnServiceThroughAMoveThatKeepsEverything(t *testing.T) {
	t.Parallel()
	samples := env.Published(t)
	files := slices.Sorted(maps.Keys(samples))
	for number := range *moveCount {
		file := files[number%len(files)]
		t.Run(fmt.Sprint(number, "-", file), func(t *testing.T) {
			t.Parallel()
			d := &drawnMove{
				Env: shared.In(t, fmt.Sprint("drawn-", number)), manifest: samples[file].DeepCopy(),
				random: rand.New(rand.NewPCG(*moveSeed, uint64(number))),
			}
			d.manifest.SetNamespace(d.Namespace)
			old := d.deploy()
			d.disturb(old)
			d.move(old)
		})
	}
}

func (d *drawnMove) move(old *ibm.Deployment) {
	before, volumes := old.Pods(), old.Volumes()
	transcript := old.Migrate()
	for _, text := range append(d.named, "-allow-all stays", ": complete") {
		assert.Contains(d, transcript, text)
	}
	after := old.Pods()
	require.Len(d, after, len(before))
	for at, pod := range after {
		assert.NotEqual(d, before[at].UID, pod.UID)
		repository, _, _ := strings.Cut(old.Image, "@")
		assert.Contains(d, []string{old.Image, repository + ":" + d.traits.Version}, pod.Spec.Containers[0].Image)
		assert.Equal(d, old.Service.Name, pod.Labels[datapower.ServiceLabel])
	}
	assert.Equal(d, volumes, old.Volumes())
	old.HasItsPasswords()

	// A new service is refused a marker, and an autoscaler starts one pod.
	isRepeatable := !strings.Contains(d.commands, "REMOVED") && old.Service.Spec.PodAutoScaling == nil
	if len(volumes) > 0 && isRepeatable {
		old.Recreate(d.manifest)
		assert.Equal(d, volumes, old.Volumes())
		old.HasItsPasswords()
	}
}
