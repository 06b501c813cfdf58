// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

// warnOfErrors records an error that repeats as an event of the operator's Deployment. It is for a controller with one
// worker and without a resource that has a status, such as the installer of the webhooks.
func warnOfErrors(recorder events.EventRecorder, namespace, name string, reconciler reconcile.Func) reconcile.Func {
	operator := &corev1.ObjectReference{
		APIVersion: "apps/v1", Kind: "Deployment", Namespace: namespace, Name: datapower.OperatorName,
	}
	var seen repeated.Errors
	return func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		result, err := reconciler(ctx, request)
		if seen.Observe(err, time.Now()); err != nil && seen.Message() != "" {
			recorder.Eventf(operator, nil, corev1.EventTypeWarning, datapower.ReasonClusterError, name,
				"%s", seen.Message())
		}
		return result, err
	}
}
