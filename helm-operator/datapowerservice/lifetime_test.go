// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

const (
	shopDomain     = "domains: [{name: shop, settings: {passphrase: {generate: true}}}]"
	shopPassphrase = "gw-shop-passphrase"
	logsClaim      = "storage-data-logs-gw-0"
)

var (
	pause       = map[string]string{datapower.PauseAnnotation: "true"}
	hibernation = map[string]string{datapower.HibernateAnnotation: "true"}
)

func volume(path string, deletes bool) string {
	return fmt.Sprintf("storage: [{type: persistent, size: 1Gi, path: %s, deleteClaim: %t}]", path, deletes)
}

// deploy applies a service, and waits until the operator has nothing more to do.
func (w *world) deploy(name string, annotations map[string]string, lines ...string) {
	w.apply(name, annotations, lines...)
	w.settle(name)
}

func (w *world) names(kinds ...string) (names []string) {
	for _, kind := range kinds {
		for _, object := range w.all(corev1.SchemeGroupVersion.WithKind(kind)) {
			names = append(names, object.GetName())
		}
	}
	return names
}

// leftAfterDeletion deletes the service gw, and returns the claims and Secrets that stay, except for the user's Secret.
func (w *world) leftAfterDeletion() []string {
	w.remove("gw", metav1.DeletePropagationBackground)
	left := w.names(secretKind.Kind, claimKind.Kind)
	require.Equal(w, "admin", left[0])
	return left[1:]
}

func (w *world) copyOf(original *unstructured.Unstructured, name string) {
	copied := original.DeepCopy()
	copied.SetName(name)
	copied.SetUID(uuid.NewUUID())
	copied.SetResourceVersion("")
	require.NoError(w, w.api.Create(w.Context(), copied))
}

func TestRemovingDeleteClaimKeepsTheDataInEveryState(t *testing.T) {
	site := loadSite(t)
	for title, test := range map[string]struct {
		annotations map[string]string
		mistake     string
	}{
		"deployed": {}, "paused": {annotations: pause}, "hibernating": {annotations: hibernation},
		"undecodable": {mistake: undecodable}, "without an input": {mistake: lacksInput},
	} {
		for _, storage := range []string{volume("/data/logs", false), "storage: []"} {
			t.Run(title+" with "+storage, func(t *testing.T) {
				w := newWorld(t, site)
				w.deploy("gw", nil, shopDomain, volume("/data/logs", true))
				w.deploy("gw", test.annotations, test.mistake, shopDomain, volume("/data/logs", true))
				w.deploy("gw", test.annotations, test.mistake, shopDomain, storage)
				assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion())
			})
		}
	}
}

func TestAnInactiveServiceAddsNoOwnerAndThenSendsNoRequest(t *testing.T) {
	site := loadSite(t)
	for _, annotations := range []map[string]string{pause, hibernation} {
		w := newWorld(t, site)
		w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
		w.deploy("gw", nil, shopDomain, volume("/data/logs", false), "replicas: 0")
		w.deploy("gw", annotations, shopDomain, volume("/data/logs", false), "replicas: 0")
		w.deploy("gw", annotations, shopDomain, volume("/data/logs", true), "replicas: 0")
		w.server.requests = 0
		w.settle("gw")
		assert.Zero(t, w.server.requests, annotations)
		assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion(), annotations)
	}
}

func TestAServiceWithoutStorageKeepsThePassphraseOfAnOlderClaim(t *testing.T) {
	site := loadSite(t)
	for title, labels := range map[string]map[string]string{
		"by its label": {datapower.ServiceLabel: "gw"}, "by its name": nil,
	} {
		w := newWorld(t, site)
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: inProd(logsClaim)}
		claim.Labels = labels
		require.NoError(t, w.api.Create(t.Context(), claim))
		w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
		require.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion(), title)
		w.deploy("gw", nil, shopDomain)
		assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion(), title)
	}
}

func TestASecretThatHasLeftTheSpecLivesAsLongAsTheClaims(t *testing.T) {
	site := loadSite(t)
	for deletes, want := range map[bool][]string{true: {}, false: {shopPassphrase, logsClaim}} {
		w := newWorld(t, site)
		w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
		w.leftAfterDeletion() // The next service inherits the Secret.
		w.deploy("gw", nil, shopDomain, volume("/data/logs", !deletes))
		w.deploy("gw", nil, volume("/data/logs", !deletes))
		w.deploy("gw", nil, volume("/data/logs", deletes))
		assert.Equal(t, want, w.leftAfterDeletion(), "deleteClaim: %t", deletes)
	}
}

func TestAServiceTakesNoSecretThatItHasNotGeneratedOrThatTheUserNames(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, "domains: [{name: former, settings: {passphrase: {generate: true}}}]", volume("/own", false))
	w.leftAfterDeletion()
	w.deploy("gw", nil, shopDomain, volume("/own", false))
	w.copyOf(w.find(secretKind, shopPassphrase), "gw-old-passphrase")
	const pinned = "domains: [{name: shop, settings: {passphrase: {secret: gw-shop-passphrase}}}]"
	w.deploy("gw", nil, pinned, volume("/own", true))
	assert.Equal(t, []string{"gw-former-passphrase", "gw-old-passphrase", shopPassphrase}, w.leftAfterDeletion())
}

func TestAClaimWithAFurtherOwnerKeepsItsPassphrase(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, shopDomain, volume("/data/logs", true))
	claim := w.find(claimKind, logsClaim)
	backup := metav1.OwnerReference{APIVersion: "example.test/v1", Kind: "Backup", Name: "nightly", UID: "backup"}
	claim.SetOwnerReferences(append(claim.GetOwnerReferences(), backup))
	require.NoError(t, w.api.Update(t.Context(), claim))
	w.settle("gw")
	assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion())
}

func TestOnlyANewServiceWaitsForTheClaimOfAnotherService(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, volume("/data/logs", true))
	w.deploy("logs-gw", nil, volume("/data", false))
	assert.Equal(t, "False ClaimOfAnotherService: PVC storage-data-logs-gw-0 belongs to the service gw. "+
		"Create logs-gw again with another path in spec.storage, as docs/guides/persistence.md shows. "+
		"If the PVC has the data of logs-gw, run instead: "+
		"kubectl label --overwrite -n prod pvc/storage-data-logs-gw-0 datapower.ibm.com/service=logs-gw",
		w.condition("logs-gw", "Deployed"))
	assert.Nil(t, w.find(setKind, "logs-gw"))

	claim := w.find(claimKind, logsClaim)
	claim.SetLabels(map[string]string{datapower.ServiceLabel: "logs-gw"})
	require.NoError(t, w.api.Update(t.Context(), claim))
	w.settle("gw", "logs-gw")
	assert.NotNil(t, w.find(setKind, "logs-gw"))

	w.deploy("gw", hibernation, volume("/data/logs", true))
	w.deploy("gw", nil, volume("/data/logs", true))
	assert.NotNil(t, w.find(setKind, "gw"), "the service wakes")
	assert.Contains(t, w.condition("gw", "Warning"), "PVC storage-data-logs-gw-0 belongs to the service logs-gw")
	w.remove("gw", metav1.DeletePropagationBackground)
	assert.NotNil(t, w.find(claimKind, logsClaim))
}

func TestACopyOfARenderedObjectIsNeitherPrunedNorTakenOver(t *testing.T) {
	const expose = "expose: {ports: [{name: web, port: 80, targetPort: 7879}]}"
	w, kind := newWorld(t, loadSite(t)), corev1.SchemeGroupVersion.WithKind("Service")
	w.deploy("gw", nil, expose, volume("/own", false))
	original := w.find(kind, "gw")
	assert.NotContains(t, fmt.Sprint(w.find(setKind, "gw").Object["spec"], original.Object["spec"]), "name-hash")
	w.copyOf(original, "gw-outside")
	original.SetOwnerReferences(nil)
	w.copyOf(original, "orders")
	before := []any{w.find(kind, "gw-outside"), w.find(kind, "orders")}

	w.deploy("gw", nil, expose, volume("/own", false), "replicas: 2")
	w.deploy("gw", hibernation, expose, volume("/own", false))
	w.deploy("orders", nil, expose)
	assert.Contains(t, w.condition("orders", "ReleaseFailed"), "Service orders (it has the labels of another object")
	w.deploy("orders", hibernation, expose)
	assert.Contains(t, w.condition("orders", "Deployed"), "False Hibernated")
	after := []any{w.find(kind, "gw-outside"), w.find(kind, "orders")}
	assert.Equal(t, before, after)
}

func TestTwoServicesOfOneApplyNeverShareAClaim(t *testing.T) {
	site, paths := loadSite(t), map[string]string{"gw": "/data/logs", "logs-gw": "/data"}
	for first, second := range map[string]string{"gw": "logs-gw", "logs-gw": "gw"} {
		w := newWorld(t, site)
		for name, path := range paths { // Without a replica, no claim shows who uses its name.
			w.apply(name, nil, volume(path, true), "replicas: 0")
		}
		w.settle(first, second)
		w.deploy(first, hibernation, volume(paths[first], true), "replicas: 0")
		w.operator = startOperator(t, w.server, site)
		w.settle(second, first)
		assert.Nil(t, w.find(setKind, second))
		assert.Equal(t, fmt.Sprintf("False ClaimOfAnotherService: the service %s uses the same PVCs, such as %s. "+
			"Create %s again with another name, or with another path in spec.storage", first, logsClaim, second),
			w.condition(second, "Deployed"))

		w.remove(first, metav1.DeletePropagationBackground)
		w.settle(second)
		assert.NotNil(t, w.find(setKind, second))
	}
}

func TestACopyOfAGeneratedSecretGetsNoCommonLabels(t *testing.T) {
	site := loadSite(t)
	for _, hasOwner := range []bool{true, false} {
		w := newWorld(t, site)
		w.deploy("gw", nil, shopDomain, volume("/own", hasOwner))
		w.copyOf(w.find(secretKind, shopPassphrase), "saved")
		before := w.find(secretKind, "saved")
		w.deploy("gw", nil, shopDomain, volume("/own", hasOwner), "commonMetadata: {labels: {team: a}}")
		assert.Equal(t, "a", w.find(secretKind, shopPassphrase).GetLabels()["team"])
		assert.Equal(t, before, w.find(secretKind, "saved"))
	}
}
