// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// countErrors compares the logs of a soak, and returns the rollout with the new check. The write needs no lock, because
// a count that starts from an outdated check only compares the same time again.
func (v Verifier) countErrors(
	ctx context.Context, o gate.Observation, count gate.ErrorCount,
) (*v1beta1.DataPowerRollout, error) {
	check := count.Check(v.Logs.Read(ctx, count.Pods, count.From))
	rollout, err := owned.Annotate(ctx, v.Client, o.Rollout, gate.ErrorsAnnotation, check)
	if err == nil && check.WhySkipped != "" && count.Before.WhySkipped == "" {
		v.Recorder.Eventf(o.Service, nil, corev1.EventTypeWarning, datapower.ReasonErrorsNotCounted, "Rollout",
			"the soak does not notice the errors of clients, because %s", check.WhySkipped)
	}
	return rollout, err
}
