// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
)

func TestRestoredEvidenceGetsAnOwner(t *testing.T) {
	for name, c := range map[string]struct {
		isInHistory, isForeign bool
		// serviceErr is the result of the live read of the service.
		serviceErr error
		want       string
	}{
		"its rollout is in the history": {isInHistory: true, want: "DataPowerRollout"},
		"its rollout has no owner":      {want: "DataPowerService"},
		"a Secret of the user":          {isForeign: true},
		"the service is being orphaned": {serviceErr: errors.New("the service is deleted")},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNamespace(t)
			rollout := &v1beta1.DataPowerRollout{ObjectMeta: named("gw-bad")}
			if c.isInHistory {
				rollout.OwnerReferences = []metav1.OwnerReference{apply.OwnerOf(n.cr).Reference()}
			}
			n.put(rollout)
			secret := &corev1.Secret{ObjectMeta: named(evidence.SecretName("gw"))}
			if c.isForeign {
				n.put(secret)
			} else {
				restored := evidence.Evidence{Revision: rollout.Name}
				require.NoError(t, restored.Write(t.Context(), n.api, n.api, secret.ObjectMeta))
			}

			_, err := n.begin().Prune(t.Context(), func() error { return c.serviceErr }, false)
			require.ErrorIs(t, err, c.serviceErr)

			require.NoError(t, n.api.Get(t.Context(), client.ObjectKeyFromObject(secret), secret))
			var owner string
			if controller := metav1.GetControllerOf(secret); controller != nil {
				owner = controller.Kind
			}
			assert.Equal(t, c.want, owner)
			assert.Equal(t, c.want != "", evidence.IsSecretOf("gw", secret))
		})
	}
}
