// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestOnlyAMissingServiceStallsAnAPIAndOnlyAfterTheGracePeriod(t *testing.T) {
	now := time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)
	was := func(progress, reason string, age time.Duration) func(*Input) {
		return func(in *Input) {
			in.Conditions = append(in.Conditions, metav1.Condition{
				Type: progress, Status: "True", Reason: reason, LastTransitionTime: metav1.NewTime(now.Add(-age)),
			})
		}
	}
	noService := func(in *Input) { in.Service, in.ReadyEndpoint = nil, false }
	noEndpoint := func(in *Input) { in.ReadyEndpoint = false }
	noAddress := func(in *Input) { in.Entrypoint.Front.Status.LoadBalancer.Ingress = nil }
	type changes = []func(*Input)
	for name, test := range map[string]struct {
		changes changes
		want    string
		wait    time.Duration
	}{
		"just missing": {changes{noService}, "Reconciling ServiceNotFound", 90 * time.Second},
		"deleted without its endpoints": {
			changes{func(in *Input) { in.Service = nil }}, "Reconciling ServiceNotFound", 90 * time.Second,
		},
		"missing for a minute": {
			changes{noService, was("Reconciling", "ServiceNotFound", time.Minute)},
			"Reconciling ServiceNotFound", 30 * time.Second,
		},
		"missing for 90 seconds": {
			changes{noService, was("Reconciling", "ServiceNotFound", 90*time.Second)}, "Stalled ServiceNotFound", 0,
		},
		"missing, and there is no address either": {
			changes{noService, noAddress, was("Reconciling", "ServiceNotFound", time.Hour)},
			"Stalled ServiceNotFound", 0,
		},
		"still missing": {changes{noService, was("Stalled", "ServiceNotFound", 0)}, "Stalled ServiceNotFound", 0},
		"missing after a day without endpoints": {
			changes{noService, was("Reconciling", oda.ReasonNotReady, 24*time.Hour)},
			"Reconciling ServiceNotFound", 90 * time.Second,
		},
		"scaled to zero": {
			changes{noEndpoint, was("Reconciling", oda.ReasonNotReady, 24*time.Hour)},
			"Reconciling " + oda.ReasonNotReady, 0,
		},
		"created, and starting": {
			changes{noEndpoint, was("Stalled", "ServiceNotFound", time.Hour)}, "Reconciling " + oda.ReasonNotReady, 0,
		},
	} {
		t.Run(name, func(t *testing.T) {
			input := in(t, catalog(), test.changes...)
			input.Now = now
			progress := Progress(input, Compute(input).Conditions)
			require.Len(t, progress, 1)
			assert.Equal(t, test.want, progress[0].Type+" "+progress[0].Reason)
			assert.Equal(t, test.wait, UntilStalled(input))
		})
	}
}
