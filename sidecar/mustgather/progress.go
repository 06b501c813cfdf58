// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// setProgress derives the conditions Reconciling and Stalled from the rest of the status.
func setProgress(m *v1beta1.DataPowerMustGather, now time.Time) {
	// A restored status can have the archive of the spec, but another generation.
	if collected(m) && m.Status.ObservedGeneration != 0 {
		m.Status.ObservedGeneration = m.Generation
	}
	if m.Status.ObservedGeneration == m.Generation {
		progressOf(m, now).Apply(&m.Status.Conditions, m.Generation, now)
	}
}

// progressOf returns the state for kstatus. A DataPowerMustGather is up to date once its archive is collected and, if
// the spec asks for that, uploaded.
func progressOf(m *v1beta1.DataPowerMustGather, now time.Time) progress.State {
	condition := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionCollected)
	upload := m.Status.UploadStatus
	switch {
	case condition == nil:
	case condition.Reason == datapower.ReasonServiceNotFound:
		return progress.WithoutService(m, condition.Message, now)
	case condition.Status == metav1.ConditionFalse:
		return progress.Stalled(condition.Reason, condition.Message)
	case condition.Status == metav1.ConditionUnknown:
		return progress.Reconciling(condition.Reason, condition.Message)
	case upload != nil && upload.Error != "":
		return progress.Stalled(datapower.ReasonUploadFailed, upload.Error)
	case uploadDue(m) != nil:
		return progress.Reconciling(datapower.ReasonUploading, "the operator is uploading the archive")
	}
	return progress.State{}
}

// serviceNotFound returns the message for a spec.serviceName that names no service.
func serviceNotFound(name string) string {
	return fmt.Sprintf("there is no DataPowerService %q in this namespace: create it, or correct spec.serviceName",
		name)
}
