// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"errors"

	"go.uber.org/zap/zapcore"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// isAboutDeletedNamespace reports whether a field of the log is the API server's refusal to create something in a
// namespace that is being deleted, or that is gone. client-go logs that refusal as an error for each event.
func isAboutDeletedNamespace(field zapcore.Field) bool {
	err, _ := field.Interface.(error)
	refusal, isRefusal := errors.AsType[*apierrors.StatusError](err)
	if !isRefusal {
		return false
	}
	details := refusal.Status().Details
	isGone := apierrors.IsNotFound(refusal) && details != nil && details.Kind == "namespaces"
	return isGone || apierrors.HasStatusCause(refusal, corev1.NamespaceTerminatingCause)
}
