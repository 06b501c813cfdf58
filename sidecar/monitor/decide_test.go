// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"reflect"
	goruntime "runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

var onGateways = slices.Concat(afterInspection, afterReport)

func namesOf(actions []action) (names []string) {
	for _, a := range actions {
		name := goruntime.FuncForPC(reflect.ValueOf(a.run).Pointer()).Name()
		names = append(names, name[strings.LastIndexByte(name, '.')+1:])
	}
	return names
}

func TestTheDebounceAndAPauseHoldBackOnlyWhatCanWait(t *testing.T) {
	everythingIsDue := observation{
		service: &v1beta3.DataPowerService{}, set: &appsv1.StatefulSet{}, rollout: &v1beta1.DataPowerRollout{},
		isOperated: true, isInspected: true, draining: []*peering.Gateway{{}},
		plan: peering.Plan{
			Promote: []peering.Promotion{{}}, Begin: []peering.Reset{{}}, Replace: []*peering.Gateway{{}}, Busy: true,
		},
	}
	for want, change := range map[string]func(*observation){
		"restartUnready failOver drain finishResets beginResets replaceOutsiders awaitPeerings verify rollOut " +
			"conclude identify": func(*observation) {},
		"restartUnready failOver drain finishResets awaitPeerings verify rollOut": func(o *observation) {
			o.untilQuiet = time.Second
		},
		"drain finishResets awaitPeerings verify conclude identify": func(o *observation) { o.isPaused = true },
		"": func(o *observation) { *o = observation{} },
	} {
		o := everythingIsDue
		change(&o)
		assert.Equal(t, want, strings.Join(namesOf(decide(onGateways, &o)), " "))
	}
}

func TestTheArchitecturePageListsTheActionsAsTheyRun(t *testing.T) {
	page, err := os.ReadFile("../../docs/maintainers/architecture.md")
	require.NoError(t, err)
	_, table, _ := strings.Cut(string(page), "| action | effect |")
	table, _, _ = strings.Cut(table, "\n\n")
	rows := strings.Split(table, "\n")[2:]
	require.Len(t, rows, len(onGateways))
	for at, name := range namesOf(onGateways) {
		cells, a := strings.Split(rows[at], "|"), onGateways[at]
		assert.Contains(t, cells[1], name)
		assert.Equal(t, a.waitsFor != nothing, strings.HasPrefix(cells[3], " yes"), name)
		assert.Equal(t, a.duringPause, cells[4] != " stops ", name)
	}
}

func TestNoErrorOfAnActionIsDropped(t *testing.T) {
	gateErr, statusErr := errors.New("the gate is denied"), errors.New("the status is denied")
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0", UID: "pod"}}
	pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
	r, monitor := reconcilerOf(t, &v1beta3.DataPowerService{}, interceptor.Funcs{
		SubResourcePatch: func(
			_ context.Context, _ client.Client, _ string, o client.Object, _ client.Patch,
			_ ...client.SubResourcePatchOption,
		) error {
			if _, isPod := o.(*corev1.Pod); isPod {
				return gateErr
			}
			return statusErr
		},
	}, pod)
	s := &trio{single: single{T: t, r: r, monitor: monitor}}
	s.setPlan(rolloutstate.Plan{State: rolloutstate.Stable, Stable: "gw-0", Desired: "gw-0"})
	q := r.newRequest(monitor)
	done := q.reconcile(t.Context())
	require.ErrorIs(t, done.err, gateErr)
	require.ErrorIs(t, done.err, statusErr)
}

func TestAGatewayThatHangsDelaysNeitherAReadinessGateNorThePendingWork(t *testing.T) {
	s := newTrio(t)
	s.start(0, "gw-1", true)
	var requests, early atomic.Int32
	s.r.Inspector.Options.Proxy = func(*http.Request) (*url.URL, error) {
		monitor := &v1beta2.DataPowerMonitor{}
		assert.NoError(t, s.r.Client.Get(t.Context(), s.key(), monitor))
		if requests.Add(1); gatewaypod.GateClosed(s.pod(0)) || !monitor.Status.WorkPending {
			early.Add(1)
		}
		return nil, nil
	}
	s.reconcile()
	assert.Positive(t, requests.Load())
	assert.Zero(t, early.Load(), "requests to a gateway came first")
}

func TestAnInspectionThatFallsDueDuringAReconcileIsNotLost(t *testing.T) {
	s := newSingle(t, pausedService(), interceptor.Funcs{}, ownPrimary)
	s.reconcile()
	q := s.r.newRequest(s.monitor)
	require.NoError(t, q.observeObjects(t.Context()))
	require.NoError(t, q.observeGateways(t.Context()))
	require.False(t, q.isInspected)
	s.r.Clock.(*clocktesting.FakePassiveClock).SetTime(noon.Add(time.Hour))
	assert.Positive(t, q.report(t.Context(), outcome{}).requeue)
}

func TestAReconcileThatRunsOutOfTimeIsRepeatedAndBlamesNoGateway(t *testing.T) {
	s := newSingle(t, pausedService(), interceptor.Funcs{}, ownPrimary)
	s.reconcile()
	s.r.memories.Delete(client.ObjectKeyFromObject(s.monitor))
	expired, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	q := s.r.newRequest(s.monitor)
	require.ErrorIs(t, q.reconcile(expired).err, context.DeadlineExceeded)
	assert.Equal(t, s.monitor.ResourceVersion, q.monitor.ResourceVersion)
}

func TestARefusedDeletionIsRetriedWithABackoff(t *testing.T) {
	denied := errors.New("denied by a policy")
	s := newSingle(t, &v1beta3.DataPowerService{}, interceptor.Funcs{
		Delete: func(context.Context, client.WithWatch, client.Object, ...client.DeleteOption) error { return denied },
	}, ownPrimary)
	_, err := s.r.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(s.monitor)})
	require.ErrorIs(t, err, denied)
}

func TestAReadyGatewayStaysIfThePlanChangesDuringTheInspection(t *testing.T) {
	s := newTrio(t)
	s.startAll()
	s.start(2, "gw-0", false)
	s.r.Inspector.Options.Proxy = func(*http.Request) (*url.URL, error) {
		set := s.statefulSet()
		held := strings.Replace(set.Annotations[datapower.RolloutPlanAnnotation], "Stable", "Paused", 1)
		patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, datapower.RolloutPlanAnnotation, held)
		return nil, s.r.Client.Patch(t.Context(), set, client.RawPatch(types.MergePatchType, patch))
	}
	s.after(time.Minute)
	assert.NotNil(t, s.pod(2))
}
