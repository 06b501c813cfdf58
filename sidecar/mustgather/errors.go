// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"context"
	"errors"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// results has the [repeated.Errors] of each resource of a controller.
type results struct{ byName sync.Map }

func (r *results) forget(name types.NamespacedName) { r.byName.Delete(name) }

// finish ends a reconcile that has returned wait and err. It shows an error that repeats in the status of the object.
// w needs no Errors, and conditions must point into object.
func (r *results) finish(
	ctx context.Context, w progress.ErrorWriter, object client.Object, conditions *[]metav1.Condition,
	wait time.Duration, err error,
) (ctrl.Result, error) {
	known, _ := r.byName.LoadOrStore(client.ObjectKeyFromObject(object), &repeated.Errors{})
	w.Errors, _ = known.(*repeated.Errors)
	if !errors.Is(err, errChanged) {
		w.Errors.Observe(err, w.Now)
	}
	recheck, writeErr := w.Write(ctx, object, conditions)
	switch err = errors.Join(err, writeErr); {
	case errors.Is(err, errChanged), apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return ctrl.Result{RequeueAfter: time.Second}, nil // The object has changed, or the cache is behind.
	case err != nil:
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: delay.Soonest(wait, recheck)}, nil
}
