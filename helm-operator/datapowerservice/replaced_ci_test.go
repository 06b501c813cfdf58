//go:build slow

package datapowerservice_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestAReplacedObjectThatCannotBeRebuiltIsRemovedAndReported(t *testing.T) {
	situations := map[string]func(*namespace, client.Object){
		"at once":         func(*namespace, client.Object) {},
		"after a restart": func(n *namespace, _ client.Object) { n.restart() },
		"while an input is missing": func(n *namespace, _ client.Object) {
			n.remove(&corev1.Secret{ObjectMeta: named("admin")})
		},
		"after its loss was reported": func(n *namespace, object client.Object) {
			n.remove(object)
			require.NoError(n, n.reconcile())
		},
	}
	for situation, prepare := range situations {
		for name, change := range replacements {
			t.Run(situation+" "+name, func(t *testing.T) {
				n, outdated := halfUpdated(t)
				for _, ref := range outdated {
					object := n.find(ref)
					prepare(n, object)
					n.putOther(object, change)
					if err := n.reconcile(); err != nil {
						require.ErrorAs(t, err, new(*kind.BlockedError))
					}
					assert.Nil(t, n.find(ref))
					assert.Contains(t, fmt.Sprint(n.warnings), ref.String())
					assert.Contains(t, fmt.Sprint(n.events), ref.String())
				}
			})
		}
	}
}
