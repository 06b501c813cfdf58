// SPDX-License-Identifier: Apache-2.0

package status

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestEachScreenReadsAsItShould(t *testing.T) {
	for file, args := range map[string][]string{
		"status.txt":   {"status", "gw"},
		"status.json":  {"status", "gw", "-o", "json"},
		"peering.txt":  {"peering", "gw"},
		"peering.json": {"peering", "gw", "-o", "json"},
	} {
		t.Run(file, func(t *testing.T) {
			u := newTerminal(t, Fleet()...)
			require.NoError(t, u.Run(args...))
			Golden(t, file, u.Out.String())
		})
	}
}

func TestAServiceThatHasNothingYetHasAScreenToo(t *testing.T) {
	u := newTerminal(t, &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}})
	require.NoError(t, u.Run("status", "gw"))
	Golden(t, "status-new.txt", u.Out.String())
}

func TestControlSequencesOfMessagesDoNotReachTheTerminal(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	require.NoError(t, u.Run("status", "gw"))
	assert.NotContains(t, u.Out.String(), "\x1b")
}

func TestAHealthyServiceFitsTheScreenAndShowsNoFault(t *testing.T) {
	s := Service()
	s.Status.Change = &v1beta3.Change{Cause: strings.Repeat("ConfigMap scripts (hello.js), ", 4) + "spec.env"}
	monitor := Monitor(false)
	monitor.Status.Conditions = nil
	first := Pod("gw-0", "192.168.100.100", corev1.ConditionTrue)
	first.Spec.NodeName = "ip-192-168-100-1.eu-central-1.compute.internal"
	second := Pod("gw-1", "192.168.100.101", corev1.ConditionTrue)
	second.Spec.NodeName = "gke-production-default-pool-8f2c1d3e-x7k2"
	u := newTerminal(t, s, monitor, first, second, Event("e", "Pod", "gw-0", "Startup probe failed", time.Hour))
	require.NoError(t, u.Run("status", "gw"))
	assert.Contains(t, u.Out.String(), first.Spec.NodeName, "A pipe gets the whole name.")

	screen, err := Read(t.Context(), cli.Clients{Objects: u.Objects, Namespace: "prod"}, "gw")
	require.NoError(t, err)
	terminal := Window{Builder: &strings.Builder{}, Width: 80}
	Write(terminal, screen, Now)
	Golden(t, "status-healthy.txt", terminal.String())
	_, tables, _ := strings.Cut(terminal.String(), "\nPOD")
	assert.LessOrEqual(t, widthOf(tables), 80)
}

func TestOnlyAServiceThatDoesNotServeIsCalledPending(t *testing.T) {
	s := Service()
	s.Status.Phase = datapower.PhasePending
	for ready, want := range map[corev1.ConditionStatus]string{"True": "gw: 1 of 2", "False": "gw: Pending, 0 of 2"} {
		u := newTerminal(t, s.DeepCopy(), Pod("gw-0", "", ready))
		require.NoError(t, u.Run("status", "gw"))
		assert.Contains(t, u.Out.String(), want)
		require.NoError(t, u.Run("status", "gw", "-o", "json"))
		assert.Contains(t, u.Out.String(), `"phase": "Pending"`)
	}
}

func TestAListBeginsWithTheWorstProblem(t *testing.T) {
	down := Service()
	down.Namespace = "test"
	down.Status.Conditions = []metav1.Condition{{Type: "Available", Status: "False", Reason: "Outage", Message: "why"}}
	starting := Service()
	starting.Name = "a"
	u := newTerminal(t, append(Fleet(), down, starting)...)
	require.NoError(t, u.Run("status", "-A"))
	Golden(t, "list.txt", u.Out.String())

	require.NoError(t, u.Run("status", "-o", "json"))
	var list List
	require.NoError(t, json.Unmarshal(u.Out.Bytes(), &list))
	require.Len(t, list.Services, 2)
	assert.Equal(t, "gw", list.Services[0].Service.Name)
	assert.True(t, list.Services[0].Serving)
}

func TestAGoodRolloutShowsNoWarningOfAnEarlierChange(t *testing.T) {
	u := newTerminal(t, Running(2, "False"), Pod("gw-1", "", corev1.ConditionFalse),
		Event("a", "DataPowerService", "gw", "an earlier rejection", time.Minute),
		Event("b", "Pod", "gw-1", "an earlier canary", 2*time.Hour),
		Event("c", "Pod", "gw-1", "pulling the image", time.Second))
	require.NoError(t, u.Run("status", "gw"))
	assert.NotContains(t, u.Out.String(), "earlier")
	assert.Contains(t, u.Out.String(), "pulling the image")
}
