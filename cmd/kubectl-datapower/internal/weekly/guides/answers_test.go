// SPDX-License-Identifier: Apache-2.0

//go:build slow

package guides

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/status"
	"github.com/datapower-operator/datapower-operator/sidecar/resourcemetrics"
	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
	"github.com/datapower-operator/datapower-operator/test/lib/shipped"
)

func TestTheRowTheConditionsThePluginAndTheAlertsAgree(t *testing.T) {
	readyByRow := map[string]int32{}
	for _, incident := range incidents {
		t.Run(incident.name, func(t *testing.T) {
			w := incident.happen(t)
			incident.checkStatus(t, w)
			incident.checkScreen(t, w)
			checkRolloutStatus(t, w)
			incident.checkAlerts(t, w)

			row, ready := w.row(), *w.service.Status.ReadyReplicas
			if other, isKnown := readyByRow[row]; isKnown {
				assert.Equal(t, other, ready, "Another incident has the same row.")
			}
			readyByRow[row] = ready
			w.report()
			assert.Equal(t, row, w.row(), "The next reconcile must change nothing.")
			assert.Empty(t, w.events)
		})
	}
}

func (i incident) checkStatus(t *testing.T, w *world) {
	available := meta.FindStatusCondition(w.Conditions(), datapower.ConditionAvailable)
	require.NotNil(t, available)
	assert.Equal(t, i.gateways, w.service.Status.Gateways)
	assert.Equal(t, i.available, available.Reason)
	assert.Equal(t, i.available == serves, available.Status == "True")
	assert.Equal(t, i.available == outage, slices.Contains(w.events, outage))
	count := "replicas ready: " + i.gateways
	if w.service.Status.Step != nil {
		count = "updated " + i.gateways
	}
	assert.Contains(t, w.service.Status.Summary, cmp.Or(i.problem, count))
	if slices.Contains([]string{"Stalled", "Rejected", "Blocked"}, w.service.Status.RolloutState) {
		assert.True(t, w.is(datapower.ConditionStalled))
	}
	assert.False(t, w.is(datapower.ConditionStalled) && w.is(datapower.ConditionReconciling))
}

func (w *world) is(conditionType string) bool {
	return meta.IsStatusConditionTrue(w.Conditions(), conditionType)
}

// plugin runs a command of kubectl datapower.
func (w *world) plugin(args ...string) (string, error) {
	u := &plugintest.Terminal{T: w.t, Root: func(u *plugintest.Terminal) *cobra.Command {
		o := cli.Options{IOStreams: u.Streams(), Clock: plugintest.Clock}
		o.Connect = func() (cli.Clients, error) { return cli.Clients{Objects: w.cluster(), Namespace: "prod"}, nil }
		return cli.Group("kubectl-datapower", "", status.NewCommand(o), rollout.NewCommand(o))
	}}
	err := u.Run(args...)
	return u.Out.String(), err
}

func (i incident) checkScreen(t *testing.T, w *world) {
	screen, err := w.plugin("status", "gw")
	require.NoError(t, err)
	serving, next := "no ("+i.available+")", "Rollout"
	if i.available == serves {
		serving = "yes"
	}
	if i.cure != "" {
		next = fmt.Sprintf("Problem .*%s.*\nNext step .*%s", regexp.QuoteMeta(i.problem), regexp.QuoteMeta(i.cure))
	}
	if i.problem != "" {
		assert.Equal(t, 1, strings.Count(screen, i.problem), screen)
	}
	count := strings.ReplaceAll(i.gateways, "/", " of ")
	top := fmt.Sprintf("^Service .* %s .*\nVersion .*\nServing +%s\n%s", count, regexp.QuoteMeta(serving), next)
	assert.Regexp(t, top, screen)
}

// checkRolloutStatus compares the plugin with the conditions that Flux and Argo CD read.
func checkRolloutStatus(t *testing.T, w *world) {
	screen, err := w.plugin("rollout", "status", "gw")
	isDone := w.is(datapower.ConditionReady) && !w.is(datapower.ConditionStalled)
	assert.Equal(t, isDone, strings.Contains(screen, "prod/gw: complete"), screen)
	// The plugin waits for a node until its timeout, because an autoscaler may add one.
	stall := meta.FindStatusCondition(w.Conditions(), datapower.ConditionStalled)
	if stall != nil && stall.Reason != datapower.ReasonUnschedulable {
		assert.ErrorIs(t, err, rollout.ErrStopped, screen)
	} else {
		assert.NoError(t, err)
	}
}

// checkAlerts expects an outage after one minute, which leaves a minute for the scrape and the evaluation.
func (i incident) checkAlerts(t *testing.T, w *world) {
	collector, registry := resourcemetrics.New(w.cluster(), func() bool { return true }), prometheus.NewRegistry()
	collector.Synced()
	require.NoError(t, registry.Register(collector))
	families, err := registry.Gather()
	require.NoError(t, err)
	const later = 65 * time.Minute
	if i.available == outage {
		shipped.AssertFiring(t, shipped.Firing{time.Minute: {"DataPower" + down}}, families, w.series...)
	}
	firing := shipped.Firing{later: nil}
	for alert := range strings.SplitSeq(i.alerts, ", ") {
		if alert != "" {
			firing[later] = append(firing[later], "DataPower"+alert)
		}
	}
	shipped.AssertFiring(t, firing, families, w.series...)
}
