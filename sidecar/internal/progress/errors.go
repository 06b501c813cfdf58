// SPDX-License-Identifier: Apache-2.0

package progress

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

const (
	// writeTimeout limits the report of an error, which may be that the reconcile has run out of time.
	writeTimeout = 10 * time.Second
	// refresh is the wait for the reconcile that restores Reconciling or Stalled after an error has ended.
	refresh = 100 * time.Millisecond
)

// ErrorWriter is the only writer of the condition Error, which a resource has while its reconciles keep failing.
type ErrorWriter struct {
	// Client writes, and Live reads from the API server.
	Client client.Client
	Live   client.Reader
	Errors *repeated.Errors
	Now    time.Time
}

// Write sets or removes the condition Error, and sends no request if the condition is right. conditions must point into
// object, which Write may overwrite. The result is the time until the next reconcile, or 0 if none is needed.
func (w ErrorWriter) Write(
	ctx context.Context, object client.Object, conditions *[]metav1.Condition,
) (time.Duration, error) {
	if !w.isOutdated(*conditions) {
		return w.Errors.Remaining(), nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
	defer cancel()
	*conditions = nil
	if err := w.Live.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
		return 0, client.IgnoreNotFound(err)
	}
	before, _ := object.DeepCopyObject().(client.Object)
	if !w.Show(conditions, object.GetGeneration()) {
		return w.Errors.Remaining(), nil // The cache is behind.
	}
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	err := w.Client.Status().Patch(ctx, object, patch, client.FieldOwner(datapower.SidecarStatusFieldManager))
	if err != nil {
		return 0, fmt.Errorf("write the condition Error of %s: %w", object.GetName(), err)
	}
	if w.Errors.Ended() {
		return refresh, nil
	}
	return w.Errors.Remaining(), nil
}

// Show is [ErrorWriter.Write] for a caller that writes the status by itself. It reports whether anything changed.
func (w ErrorWriter) Show(conditions *[]metav1.Condition, generation int64) bool {
	if !w.isOutdated(*conditions) {
		return false
	}
	if message := w.Errors.Message(); message == "" {
		meta.RemoveStatusCondition(conditions, datapower.ConditionError)
	} else {
		meta.SetStatusCondition(conditions, metav1.Condition{
			Type: datapower.ConditionError, Status: metav1.ConditionTrue,
			Reason: datapower.ReasonClusterError, Message: message,
			ObservedGeneration: generation, LastTransitionTime: metav1.NewTime(w.Now).Rfc3339Copy(),
		})
	}
	State{}.Apply(conditions, generation, w.Now)
	return true
}

func (w ErrorWriter) isOutdated(conditions []metav1.Condition) bool {
	shown := meta.FindStatusCondition(conditions, datapower.ConditionError)
	if message := w.Errors.Message(); message != "" {
		return shown == nil || shown.Message != message
	}
	return shown != nil && w.Errors.Ended()
}
