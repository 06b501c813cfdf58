// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// IsRetried reports whether the verdict is a rejection that a retry has ended.
func (v Verdict) IsRetried(policy Policy) bool {
	return v.Rejected() && policy.Retry != "" && v.Retry != policy.Retry
}

// AwaitsRetry reports whether the user has asked to repeat the check, and the plan still has the rejection.
func (p Plan) AwaitsRetry(service metav1.Object) bool {
	requested := RequestedRetry(service)
	return p.State == Rejected && p.Policy.Gate != nil && requested != "" && requested != p.Policy.Retry
}

// RequestedRetry identifies the value of the annotation, which may be long. It is empty without a value.
func RequestedRetry(service metav1.Object) string {
	if value := operating.Of(service.GetAnnotations()).RetryRollout; value != "" {
		return datapower.ShortHash(value)
	}
	return ""
}
