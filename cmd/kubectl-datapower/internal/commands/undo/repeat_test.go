// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestARepeatedReturnToThePreviousRevisionChangesNothing(t *testing.T) {
	for name, edits := range map[string][]string{"a ConfigMap": nil, "a ConfigMap and the spec": {edit}} {
		u := NewShop(t).Deploy(edits...).Promote().Terminal(newTerminal)
		for run := range 3 {
			require.NoError(t, u.Run(toPrevious...), name)
			assert.Equal(t, run > 0, strings.Contains(u.Out.String(), "so nothing was changed"), name)
			assert.Equal(t, SpecWith(t), ServiceOf(t, u).Spec, name)
			assert.Equal(t, ShopCommands(1), shopOf(t, u), name)
		}
		require.NoError(t, u.Run("rollout", "undo", "gw", "--yes"), "a plain undo cancels the return")
		assert.Equal(t, ShopCommands(2), shopOf(t, u), name)
	}
}

func TestARepetitionFinishesAnInterruptedReturn(t *testing.T) {
	u := NewShop(t).Deploy(edit).Promote().Terminal(newTerminal)
	restored := &corev1.ConfigMap{
		Name: "shop", Namespace: "prod", Data: map[string]string{"shop.cfg": ShopCommands(1)},
	}
	require.NoError(t, u.Objects.Update(t.Context(), restored))
	require.NoError(t, u.Run(toPrevious...))
	assert.Equal(t, SpecWith(t), ServiceOf(t, u).Spec)
	assert.Equal(t, ShopCommands(1), shopOf(t, u))
}

func TestAnEditOfAConfigMapThatThePreviousRevisionLacksIsNoBegunReturn(t *testing.T) {
	u := NewShop(t, "domains: []").Deploy().Promote().EditConfigMap().Terminal(newTerminal)
	require.NoError(t, u.Run(toPrevious...))
	assert.Equal(t, SpecWith(t), ServiceOf(t, u).Spec)
	assert.Equal(t, ShopCommands(2), shopOf(t, u))
}

// withNeighbour returns a cluster in which a second service uses the edited ConfigMap.
func withNeighbour(t *testing.T) *Terminal {
	t.Helper()
	neighbour := &v1beta3.DataPowerService{Name: "neighbour", Namespace: "prod", Spec: SpecWith(t)}
	return NewShop(t).Deploy(edit).Promote().Terminal(newTerminal, neighbour)
}

func TestAnUndoChangesAnotherServiceOnlyWithThePrintedCommand(t *testing.T) {
	u := withNeighbour(t)
	err := u.Run(toPrevious...)
	require.ErrorIs(t, err, errShared)
	require.ErrorContains(t, err, "neighbour uses ConfigMap shop")
	assert.Equal(t, SpecWith(t, edit), ServiceOf(t, u).Spec)
	assert.Equal(t, ShopCommands(2), shopOf(t, u))

	_, printed, _ := strings.Cut(err.Error(), "kubectl datapower ")
	require.NoError(t, u.Run(strings.Fields(strings.Replace(printed, "-n prod", "", 1))...))
	assert.Contains(t, u.Problem.String(), "also changes other services: neighbour")
	assert.Equal(t, ShopCommands(1), shopOf(t, u))
}

func TestAnUndoMayCreateADeletedConfigMapOfAnotherService(t *testing.T) {
	u := withNeighbour(t)
	require.NoError(t, u.Objects.Delete(t.Context(), &corev1.ConfigMap{Name: "shop", Namespace: "prod"}))
	require.NoError(t, u.Run("rollout", "undo", "gw", "--yes"))
	assert.Equal(t, ShopCommands(2), shopOf(t, u))
}

func TestOnlyAMissingPermissionSkipsTheSearchForOtherServices(t *testing.T) {
	forbidden := apierrors.NewForbidden(schema.GroupResource{}, "", assert.AnError)
	for failure, port := range map[error]int{forbidden: 1, assert.AnError: 2} {
		u := withNeighbour(t)
		objects, canWatch := u.Objects.(client.WithWatch)
		require.True(t, canWatch)
		u.Objects = interceptor.NewClient(objects, interceptor.Funcs{List: func(
			ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption,
		) error {
			if _, isOfServices := list.(*v1beta3.DataPowerServiceList); isOfServices {
				return failure
			}
			return c.List(ctx, list, options...)
		}})
		goesOn := u.Run(toPrevious...) == nil
		assert.Equal(t, ShopCommands(port), shopOf(t, u))
		assert.Equal(t, goesOn, strings.Contains(u.Problem.String(), "Not checked: whether other services use"))
	}
}
