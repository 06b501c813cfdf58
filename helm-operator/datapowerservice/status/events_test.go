package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestEventsReportWhatUsersNeedToKnow(t *testing.T) {
	condition := func(conditionType string, status metav1.ConditionStatus, reason, message string) metav1.Condition {
		return metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message}
	}
	ready, notReady := condition("Ready", "True", "", "3/3"), condition("Ready", "False", "", "2/3")
	pending, changing := condition("Pending", "True", "StatefulSetNotReady", ""), condition("Pending", "True", "StatefulSetChanging", "")
	fine, crashing := condition("Error", "False", "NoError", ""), condition("Error", "True", "CrashLoopBackOff", "last exit code 1")
	missing, missingMore := condition("Error", "True", "ReferenceNotFound", "a"), condition("Error", "True", "ReferenceNotFound", "a; b")
	type conditions = []metav1.Condition
	for name, test := range map[string]struct {
		before, after conditions
		want          []kind.Event
	}{
		"a new service is not ready": {nil, conditions{notReady, fine}, nil},
		"it becomes ready": {conditions{notReady}, conditions{ready, fine},
			[]kind.Event{{Type: "Normal", Reason: "Ready", Note: "3/3"}}},
		"it stays ready": {conditions{ready, fine}, conditions{ready, fine}, nil},
		"it loses readiness": {conditions{ready}, conditions{notReady, pending},
			[]kind.Event{{Type: "Warning", Reason: "NotReady", Note: "2/3"}}},
		"a rolling update begins": {conditions{ready}, conditions{notReady, changing},
			[]kind.Event{{Type: "Normal", Reason: "NotReady", Note: "2/3"}}},
		"an error appears": {conditions{fine}, conditions{missing},
			[]kind.Event{{Type: "Warning", Reason: "ReferenceNotFound", Note: "a"}}},
		"an error changes its message": {conditions{missing}, conditions{missingMore}, nil},
		"an error is followed by another": {conditions{missing}, conditions{crashing},
			[]kind.Event{{Type: "Warning", Reason: "CrashLoopBackOff", Note: "last exit code 1"}}},
		"an error is resolved": {conditions{crashing}, conditions{fine},
			[]kind.Event{{Type: "Normal", Reason: "ErrorCleared", Note: "Resolved: last exit code 1"}}},
		"readiness and error change at once": {conditions{ready, fine}, conditions{notReady, crashing}, []kind.Event{
			{Type: "Warning", Reason: "NotReady", Note: "2/3"}, {Type: "Warning", Reason: "CrashLoopBackOff", Note: "last exit code 1"},
		}},
	} {
		assert.Equal(t, test.want, transitions(test.before, test.after, true), name)
	}
}
