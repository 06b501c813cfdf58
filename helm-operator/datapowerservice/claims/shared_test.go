// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

func isNew() (foreign.Standing, error) { return foreign.New, nil }

// storing returns a service with one persistent volume.
func storing(name, path string) *unstructured.Unstructured {
	return resource(func(cr *unstructured.Unstructured) {
		cr.SetName(name)
		cr.SetUID(types.UID("uid-" + name))
		cr.Object["spec"] = map[string]any{"storage": []any{map[string]any{"type": "persistent", "path": path}}}
	})
}

// No StatefulSet and no record ever appears here, as in a cache that lags.
func TestOfNewServicesWithTheSameClaimsExactlyOneGoesOn(t *testing.T) {
	for range 20 {
		rivals := []*unstructured.Unstructured{storing("c", "/x/a/b"), storing("b-c", "/x/a"), storing("a-b-c", "/x")}
		e := newEnv(t, nil, rivals[0], rivals[1], rivals[2])
		var admitted atomic.Int32
		var workers sync.WaitGroup
		for _, cr := range rivals {
			workers.Go(func() {
				first := e.Check(t.Context(), cr, isNew)
				assert.Equal(t, first, e.Check(t.Context(), cr, isNew), "the decision lasts")
				if first == nil {
					admitted.Add(1)
				}
			})
		}
		workers.Wait()
		require.EqualValues(t, 1, admitted.Load())
	}
}

func TestOnlyEqualNamesOfClaimsHoldAService(t *testing.T) {
	services := []*unstructured.Unstructured{storing("a", "/data"), storing("logs-a", "/data"), storing("b", "/data")}
	e := newEnv(t, nil, services[0], services[1], services[2])
	for _, cr := range services {
		assert.NoError(t, e.Check(t.Context(), cr, isNew), cr.GetName())
	}
}
