// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

const (
	configFolder = "/opt/ibm/datapower/drouter/config"
	twoDomains   = "domains: [{name: shop, settings: {passphrase: {generate: true}}}, " +
		"{name: bank, settings: {passphrase: {generate: true}}, passwordMap: [{alias: db, generate: true}]}]"
)

// restoreClaim creates a claim of the service gw without a label.
func (w *world) restoreClaim(path, ordinal string) *corev1.PersistentVolumeClaim {
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: inProd(datapower.VolumeName(path) + "-gw-" + ordinal)}
	claim.Finalizers = []string{"kubernetes.io/pvc-protection"}
	require.NoError(w, w.api.Create(w.Context(), claim))
	return claim
}

// restorePassphrase creates a Secret. The services of these tests have the zero time as their time of creation.
func (w *world) restorePassphrase(name string, at metav1.Time) {
	secret := &corev1.Secret{ObjectMeta: inProd(name), Data: map[string][]byte{"passphrase": []byte("former")}}
	secret.CreationTimestamp = at
	require.NoError(w, w.api.Create(w.Context(), secret))
}

func TestANewServiceWaitsOnlyForThePassphraseOfAnExistingConfigVolume(t *testing.T) {
	site := loadSite(t)
	for title, c := range map[string]struct {
		path, spec, ordinal, survivor string
		isClaimDeleted, waits         bool
	}{
		"the volume has config:":        {path: configFolder, spec: shopDomain, ordinal: "0", waits: true},
		"a later gateway has the claim": {path: configFolder, spec: shopDomain, ordinal: "2", waits: true},
		"the volume has a parent": {path: "/opt/ibm/datapower/drouter", spec: shopDomain, ordinal: "0",
			waits: true},
		"the volume has the domain": {path: configFolder + "/shop", spec: shopDomain, ordinal: "0", waits: true},
		"another service's passphrase": {
			path: configFolder, spec: shopDomain, ordinal: "0", survivor: "gw-a-shop-passphrase", waits: true,
		},
		"the volume has another domain": {path: configFolder + "/sh", spec: shopDomain, ordinal: "0"},
		"the volume has other files":    {path: "/opt/ibm/datapower/drouter/local", spec: shopDomain, ordinal: "0"},
		"there is no such claim":        {path: configFolder, spec: shopDomain, ordinal: "old"},
		"the claim is being deleted":    {path: configFolder, spec: shopDomain, ordinal: "0", isClaimDeleted: true},
		"one of two passphrases exists": {path: configFolder, spec: twoDomains, ordinal: "0", survivor: shopPassphrase,
			waits: true},
		"the passphrase exists": {path: configFolder, spec: shopDomain, ordinal: "0", survivor: shopPassphrase},
		"the missing one is on no volume": {path: configFolder + "/shop", spec: twoDomains, ordinal: "0",
			survivor: shopPassphrase},
		"the domain was renamed": {path: configFolder, spec: shopDomain, ordinal: "0",
			survivor: "gw-a-passphrase", waits: true},
		"no passphrase is generated": {
			path: configFolder, ordinal: "0",
			spec: "peering: [{name: a, domain: a}]\ndomains: [{name: a, passwordMap: [{alias: db, generate: true}]}]",
		},
	} {
		t.Run(title, func(t *testing.T) {
			w := newWorld(t, site)
			if claim := w.restoreClaim(c.path, c.ordinal); c.isClaimDeleted {
				require.NoError(t, w.api.Delete(t.Context(), claim))
			}
			if c.survivor != "" {
				w.restorePassphrase(c.survivor, metav1.Time{})
			}
			w.deploy("gw", nil, c.spec, volume(c.path, false))
			deployed := w.condition("gw", "Deployed")
			assert.Equal(t, c.waits, strings.HasPrefix(deployed, "False GeneratedSecretLost"), deployed)
			assert.Equal(t, c.waits, w.find(setKind, "gw") == nil, deployed)
		})
	}
}

func TestAServiceThatWaitsForItsPassphrasesLeavesRoomForTheWholeRestore(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.restoreClaim(configFolder, "0")
	w.deploy("gw", nil, twoDomains, volume(configFolder, false))
	w.restorePassphrase(shopPassphrase, metav1.Now())
	w.settle("gw")
	require.Equal(t, []string{"admin", shopPassphrase}, w.names("Secret"), "the restore would skip a new Secret")
	w.restorePassphrase("gw-bank-passphrase", metav1.Now())
	w.settle("gw")
	assert.NotNil(t, w.find(setKind, "gw"))
}

func TestNoTimeEndsTheWaitForTheSecondPassphrase(t *testing.T) {
	site := loadSite(t)
	for _, age := range []time.Duration{time.Second, time.Minute, 24 * time.Hour} {
		w := newWorld(t, site)
		w.restoreClaim(configFolder, "0")
		w.restorePassphrase(shopPassphrase, metav1.NewTime(time.Now().Add(-age)))
		w.deploy("gw", nil, twoDomains, volume(configFolder, false))
		assert.Nil(t, w.find(setKind, "gw"), age)
		assert.Regexp(t, "^True GeneratedSecretLost.*regenerate-secrets=gw-bank-passphrase$",
			w.condition("gw", "Irreconcilable"), age)
	}
}

func TestThePrintedAnnotationStartsAServiceWithNewPassphrases(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.restoreClaim(configFolder, "0")
	w.deploy("gw", nil, twoDomains, volume(configFolder, false))
	message, annotation, _ := strings.Cut(w.condition("gw", "Deployed"), "kubectl annotate --overwrite -n prod dp/gw ")
	assert.Contains(t, message, "PVC storage-opt-ibm-datapower-drouter-config-gw-0")
	assert.Contains(t, message, "Restore the Secret from a backup")
	key, value, _ := strings.Cut(annotation, "=")
	w.deploy("gw", map[string]string{key: value}, twoDomains, volume(configFolder, false))
	assert.NotNil(t, w.find(setKind, "gw"))
}
