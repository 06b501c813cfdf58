// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestStatusNamesEachProblemOnceAndNothingThatIsNormal(t *testing.T) {
	holds := func(kind, reason string) metav1.Condition {
		return metav1.Condition{Type: kind, Status: "True", Reason: reason, Message: "the cause"}
	}
	warning := holds("Warning", "ReconcileWarning")
	type conditions = []metav1.Condition
	for name, c := range map[string]struct {
		conditions conditions
		peering    string // The status and the reason of PeeringHealthy.
		pause      string // The value of the annotation that pauses reconciliation.
		want       []string
		nextStep   string
	}{
		"a healthy service": {
			conditions: conditions{{Type: "Error", Status: "False"}}, peering: "Unknown NotMonitored",
		},
		"a starting service": {
			conditions: conditions{holds("Pending", "StatefulSetNotReady")}, peering: "Unknown PodNotReady",
		},
		"a missing Secret": {
			conditions: conditions{holds("Pending", "ReferenceNotFound")},
			want:       []string{"ReferenceNotFound"}, nextStep: "kubectl edit dp gw -n prod",
		},
		"a rejected change": {
			conditions: conditions{warning, holds("Stalled", "GatewayFailed")},
			want:       []string{"GatewayFailed"}, nextStep: "kubectl datapower rollout undo gw -n prod",
		},
		"a rejected change beside a failed pod": {
			conditions: conditions{holds("Error", "Unschedulable"), condition("Stalled", "GatewayFailed", "why")},
			want:       []string{"Unschedulable", "GatewayFailed"}, nextStep: "kubectl edit dp gw -n prod",
		},
		"a failed request": {
			conditions: conditions{holds("Stalled", "RequestFailed")},
			want:       []string{"RequestFailed"}, nextStep: "kubectl datapower rollout undo gw -n prod",
		},
		"a canary outside of its peering": {
			conditions: conditions{holds("Stalled", "PeeringNotJoined")},
			want:       []string{"PeeringNotJoined"}, nextStep: "kubectl datapower rollout undo gw -n prod",
		},
		"an incompatible peering": {
			conditions: conditions{holds("Stalled", "PeeringIncompatible")},
			want:       []string{"PeeringIncompatible"}, nextStep: "kubectl datapower rollout undo gw -n prod",
		},
		"a pod that is not ready": {
			conditions: conditions{holds("Error", "PodNotReady")}, peering: "Unknown PodNotReady",
			want: []string{"PodNotReady"}, nextStep: "kubectl datapower logs gw -n prod",
		},
		"a pod that does not start": {
			conditions: conditions{holds("Error", "PodNotStarting")}, want: []string{"PodNotStarting"},
			nextStep: "kubectl describe pods -l datapower.ibm.com/service=gw -n prod",
		},
		"a reason of a newer operator": {
			conditions: conditions{holds("Error", "New")}, want: []string{"New"}, nextStep: "kubectl describe dp gw",
		},
		"a pause, and peering without access": {
			conditions: conditions{warning, holds("Reconciling", "Paused")}, peering: "False CredentialsRefused",
			want: []string{"Paused", "CredentialsRefused"}, nextStep: "kubectl datapower rollout resume gw -n prod",
		},
		"a pause, and a lost revision": {
			conditions: conditions{
				{Type: "Warning", Status: "True", Message: "a revision in use has lost"},
				holds("Reconciling", "Paused"),
			},
			want: []string{"Paused", "Warning"},
		},
		"a volume without a StorageClass": {
			conditions: conditions{{
				Type: "Error", Status: "True", Reason: "Unschedulable",
				Message: "pod has unbound immediate PersistentVolumeClaims",
			}},
			want: []string{"Unschedulable"}, nextStep: "describe pvc -l datapower.ibm.com/service=gw -n prod",
		},
		"paused reconciliation": {
			conditions: conditions{{Type: "Warning", Status: "True", Message: "Reconciliation is paused indefinitely"}},
			pause:      "true",
			want:       []string{"Warning"}, nextStep: "kubectl annotate dp gw -n prod datapower.ibm.com/pause-",
		},
		"paused reconciliation in other words": {
			conditions: conditions{warning}, pause: "true",
			want: []string{"Warning"}, nextStep: "kubectl annotate dp gw -n prod datapower.ibm.com/pause-",
		},
		"the words of a pause without the annotation": {
			conditions: conditions{{Type: "Warning", Status: "True", Message: "Reconciliation is paused indefinitely"}},
			want:       []string{"Warning"}, nextStep: "kubectl describe dp",
		},
		"only a warning": {conditions: conditions{warning}, want: []string{"Warning"}, nextStep: "kubectl describe dp"},
	} {
		t.Run(name, func(t *testing.T) {
			s := Screen{Service: ServiceView{Namespace: "prod", Name: "gw", Conditions: c.conditions}}
			s.Object = Service()
			s.Object.Annotations = map[string]string{datapower.PauseAnnotation: cmp.Or(c.pause, "false")}
			if status, reason, isSet := strings.Cut(c.peering, " "); isSet {
				s.Peering.Conditions = conditions{
					{Type: "PeeringHealthy", Status: metav1.ConditionStatus(status), Reason: reason,
						Message: "no access"},
				}
			}
			var reasons []string
			problems, _ := diagnose(s)
			for i, problem := range problems {
				if reasons = append(reasons, problem.Reason); i == 0 {
					assert.Contains(t, problem.NextStep, c.nextStep)
				}
			}
			assert.Equal(t, c.want, reasons)
		})
	}
}

func TestTheNextStepAfterAFailedSiteChangeNamesTheChartValues(t *testing.T) {
	failure := ProblemView{Reason: datapower.ReasonUnschedulable}
	for place, namesValues := range map[string]bool{"Updating": true, "Waiting": false, "": false} {
		screen := Screen{Object: &v1beta3.DataPowerService{Status: v1beta3.DataPowerServiceStatus{SiteChange: place}}}
		assert.Equal(t, namesValues, strings.Contains(stepFor(screen, failure, true), "chart values"), place)
	}
}

func TestAnOutageThatAnEditHasCausedOffersUndoFirst(t *testing.T) {
	for _, c := range []struct {
		available metav1.ConditionStatus
		canUndo   bool
		want      string
	}{{"False", true, "^[^;]*rollout undo gw -n prod; Add a node"}, {"False", false, "^Add"}, {"True", true, "^Add"}} {
		service := serviceWith(metav1.Condition{Type: datapower.ConditionAvailable, Status: c.available})
		service.Status.Change = &v1beta3.Change{CanUndo: c.canUndo}
		screen := Screen{
			Object: service, Service: ServiceView{Namespace: "prod", Name: "gw", Conditions: service.Status.Conditions},
		}
		assert.Regexp(t, c.want, stepFor(screen, ProblemView{Reason: datapower.ReasonUnschedulable}, true), c)
	}
}

func TestUndoIsNotOfferedFirstWhileAGatewayOfAnOlderRevisionIsDown(t *testing.T) {
	service := serviceWith(metav1.Condition{Type: datapower.ConditionAvailable, Status: "False"})
	service.Status.Change = &v1beta3.Change{CanUndo: true}
	for older, offersUndo := range map[PodView]bool{
		{Revision: "old"}: false, {Revision: "new"}: true,
		{Revision: "old", Ready: true}: true, // The Service selects only the new revision.
	} {
		screen := Screen{
			Object: service, Service: ServiceView{Conditions: service.Status.Conditions},
			Revision: "new", Pods: []PodView{older, {Revision: "new"}},
		}
		step := stepFor(screen, ProblemView{Reason: datapower.ReasonUnschedulable}, true)
		assert.Equal(t, offersUndo, strings.Contains(step, "rollout undo"), older)
	}
}

func TestNoOutageIsShownWhileAGatewayGetsTraffic(t *testing.T) {
	service := serviceWith(metav1.Condition{
		Type: datapower.ConditionAvailable, Status: "False", Reason: datapower.ReasonOutage, Message: "0 are ready",
	})
	for hasTraffic, count := range map[bool]int{true: 0, false: 1} {
		problems, _ := diagnose(Screen{
			Object: service, Service: ServiceView{Conditions: service.Status.Conditions},
			Pods: []PodView{{Traffic: hasTraffic}},
		})
		assert.Len(t, problems, count)
	}
}

func TestARejectedFirstInstallationIsNeverOfferedAnUndo(t *testing.T) {
	catalogue, err := reasons.Load()
	require.NoError(t, err)
	screen := Screen{Object: Service()}
	screen.plan.Verdict.FirstInstallation = true
	for reason := range catalogue.Service {
		step := stepFor(screen, ProblemView{Reason: reason}, true)
		assert.NotEmpty(t, step, reason)
		assert.NotContains(t, step, "rollout undo", reason)
	}
}

func TestNoNextStepAdvisesAnUndoThatWouldBeRefused(t *testing.T) {
	catalogue, err := reasons.Load()
	require.NoError(t, err)
	for wayBack, want := range map[rolloutstate.WayBack]string{
		rolloutstate.BySecrets: "restore the earlier content of Secret tls", rolloutstate.BySite: "chart values",
		rolloutstate.BySecretsOrSite: "Secrets or the chart values", rolloutstate.NoWayBack: "Correct",
		rolloutstate.AfterReturn: "Correct",
	} {
		screen := Screen{Object: Service(), plan: rolloutstate.Plan{WayBack: wayBack, Cause: "Secret tls"}}
		assert.Contains(t, stepFor(screen, ProblemView{Reason: datapower.ReasonRequestFailed}, true), want)
		for reason := range catalogue.Service {
			assert.NotContains(t, stepFor(screen, ProblemView{Reason: reason}, true), "rollout undo", reason)
		}
	}
}

func TestAFailedSiteChangeAdvisesTheRevertOnlyOnce(t *testing.T) {
	screen := Screen{Object: Service(), plan: rolloutstate.Plan{WayBack: rolloutstate.BySite}}
	screen.Object.Status.SiteChange = string(rolloutstate.PlaceHeld)
	step := stepFor(screen, ProblemView{Reason: datapower.ReasonRequestFailed}, true)
	assert.Equal(t, 1, strings.Count(step, "chart values"), step)
	assert.NotContains(t, step, "rollout undo")
}

func TestTheNextStepNamesTheCommandThatTakesTheChangeBack(t *testing.T) {
	for want, plan := range map[string]rolloutstate.Plan{
		"rollout undo gw -n prod;":                        {},
		"rollout undo gw -n prod --to-revision=previous;": {WayBack: rolloutstate.ByPrevious},
		"kubectl delete secret gw-peering-auth -n prod;":  {BlockingSecrets: []string{"gw-peering-auth", "other"}},
	} {
		screen := Screen{Object: Service(), Service: ServiceView{Name: "gw", Namespace: "prod"}, plan: plan}
		assert.Contains(t, stepFor(screen, ProblemView{Reason: datapower.ReasonPeeringIncompatible}, true), want)
	}
}

func TestOnlyAServiceWithRequestsCanBeTested(t *testing.T) {
	screen := Screen{Object: Service()}
	screen.Object.Spec.RolloutGate = &v1beta3.RolloutGate{}
	assert.False(t, screen.canBeTested())
	ofSite := Screen{Object: Service(), plan: rolloutstate.Plan{Policy: rolloutstate.Policy{Requests: "digest"}}}
	assert.True(t, ofSite.canBeTested())
	screen.Object.Spec.RolloutGate.Requests = []v1beta3.GateRequest{{Name: "hello"}}
	assert.True(t, screen.canBeTested())
}
