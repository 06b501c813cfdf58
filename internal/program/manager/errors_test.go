// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

func TestAControllerWithoutAResourceWarnsOfAnErrorThatRepeats(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		recorder, denied := events.NewFakeRecorder(9), errors.New("denied")
		fail := func(context.Context, reconcile.Request) (reconcile.Result, error) { return reconcile.Result{}, denied }
		reconciler := warnOfErrors(recorder, "operator", "webhook-configurations", fail)
		for range 3 {
			assert.Empty(t, recorder.Events)
			_, err := reconciler(t.Context(), reconcile.Request{})
			require.ErrorIs(t, err, denied)
			time.Sleep(repeated.Delay)
		}
		assert.Equal(t, "Warning ClusterError denied", <-recorder.Events)
	})
}
