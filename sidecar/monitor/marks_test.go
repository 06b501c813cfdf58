// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

func TestAChangeOfThePrimaryLeavesOneEventEvenIfTheSidecarRestarts(t *testing.T) {
	s, recorder := newTrio(t), events.NewFakeRecorder(100)
	s.r.Recorder = recorder
	s.startAll()
	s.after(time.Minute)
	s.views.Store(views{"0 1* 2", "0 1* 2", "0 1* 2"})
	for range 2 {
		s.r.memories.Delete(s.key())
		s.after(time.Minute)
	}
	close(recorder.Events)
	var changes []string
	for event := range recorder.Events {
		if strings.Contains(event, "Primary") {
			changes = append(changes, event)
		}
	}
	require.Len(t, changes, 1)
	assert.Contains(t, changes[0], "PrimaryChanged pod gw-1 has replaced the primary in pod gw-0")
}

func TestTheMarksEndWithTheMonitoring(t *testing.T) {
	s := newTrio(t)
	s.startAll()
	s.after(time.Minute)
	assert.Equal(t, gatewaypod.Primary, inspection.FactsOf(s.pod(0)).Marks["default/sessions"].Role)
	s.monitor.Spec.MonitorGatewayPeering = new(false)
	require.NoError(t, s.r.Client.Update(t.Context(), s.monitor))
	s.after(time.Minute)
	assert.Empty(t, inspection.FactsOf(s.pod(0)).Marks)
}

// markRefuser refuses each write of a mark.
type markRefuser struct{ client.Writer }

func (m markRefuser) Patch(ctx context.Context, o client.Object, p client.Patch, options ...client.PatchOption) error {
	if data, _ := p.Data(o); strings.Contains(string(data), "marks") {
		return errors.New("denied by a policy")
	}
	return m.Writer.Patch(ctx, o, p, options...)
}

func TestNoPodIsDeletedBeforeTheMarksAreWritten(t *testing.T) {
	s := newTrio(t)
	for ordinal := range 3 {
		s.start(ordinal, "gw-0", false)
	}
	s.setPlan(rolloutstate.Plan{State: rolloutstate.Stable, Stable: "gw-1", Desired: "gw-1"})
	s.r.Inspector.Writer = markRefuser{s.r.Client}
	s.r.memories.Delete(s.key())
	for range 3 {
		_, _ = s.r.Reconcile(t.Context(), ctrl.Request{NamespacedName: s.key()}) // The refusal is an error.
	}
	assert.NotNil(t, s.pod(2))
	s.r.Inspector.Writer = s.r.Client
	s.after(time.Minute)
	assert.Nil(t, s.pod(2))
}
