// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

// A user deletes the service as soon as its claims have no owner, and the operator can crash after any write.
func TestAPassphraseLosesItsOwnerBeforeItsClaimDoes(t *testing.T) {
	site := loadSite(t)
	for title, domains := range map[string]string{"in the spec": shopDomain, "removed from the spec": ""} {
		w := newWorld(t, site)
		w.deploy("gw", nil, shopDomain, volume("/data/logs", true))
		w.server.admit = func(object client.Object) error {
			if object.GetName() == logsClaim {
				assert.Empty(t, w.find(secretKind, shopPassphrase).GetOwnerReferences(), title)
			}
			return nil
		}
		w.deploy("gw", nil, domains, volume("/data/logs", false))
		assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion(), title)
	}
}

func TestAServiceRunsAlthoughAPolicyProtectsItsInheritedSecret(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
	w.leftAfterDeletion()
	w.server.admit = func(object client.Object) error {
		if object.GetName() == shopPassphrase {
			return errors.New("denied by a policy")
		}
		return nil
	}
	w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
	assert.True(t, strings.HasPrefix(w.condition("gw", "Deployed"), "True"), w.condition("gw", "Deployed"))
}

func TestACopyOfAGeneratedSecretIsNotTakenOver(t *testing.T) {
	const copied = "new-shop-passphrase"
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, shopDomain, volume("/own", false))
	w.copyOf(w.find(secretKind, shopPassphrase), copied)
	before := w.find(secretKind, copied)
	for _, deletes := range []bool{false, true} {
		w.deploy("new", nil, shopDomain, volume("/own", deletes))
		assert.Equal(t, before, w.find(secretKind, copied), "deleteClaim: %t", deletes)
	}
	w.deploy("new", hibernation, shopDomain, volume("/own", true))
	w.remove("new", metav1.DeletePropagationBackground)
	assert.Equal(t, before, w.find(secretKind, copied))
}

func TestOnlyServicesWithVolumesNeedThePermissionToListClaims(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, shopDomain, volume("/data/logs", false))
	w.leftAfterDeletion()

	w.server.unlisted = claimKind.Kind
	for _, name := range []string{"gw", "plain"} {
		w.deploy(name, nil, shopDomain)
		require.NotNil(t, w.find(setKind, name), w.condition(name, "Deployed"))
		w.deploy(name, pause, shopDomain)
		w.remove(name, metav1.DeletePropagationBackground)
	}
	assert.Equal(t, []string{"admin", shopPassphrase}, w.names(secretKind.Kind), "only the inherited Secret stays")

	w.deploy("gw", nil, volume("/data/logs", false))
	assert.Contains(t, w.condition("gw", "Deployed"), "False KindNotListed: the API server does not list Persistent")
}

func TestRemovingDeleteClaimKeepsTheDataWhileAnotherKindIsNotListed(t *testing.T) {
	w := newWorld(t, loadSite(t))
	w.deploy("gw", nil, shopDomain, volume("/data/logs", true))
	w.server.unlisted = datapowerservice.MonitorKind.Kind
	w.deploy("gw", pause, shopDomain, volume("/data/logs", false))
	assert.Equal(t, []string{shopPassphrase, logsClaim}, w.leftAfterDeletion())
}
