package reconciler

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/events"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/metrics"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestTheStateOfAReleaseSumsUpItsConditions(t *testing.T) {
	is := func(conditionType string, s metav1.ConditionStatus) metav1.Condition {
		return metav1.Condition{Type: conditionType, Status: s}
	}
	initialized := is(datapower.ConditionInitialized, metav1.ConditionTrue)
	deployed := is(datapower.ConditionDeployed, metav1.ConditionTrue)
	for name, test := range map[string]struct {
		conditions []metav1.Condition
		want       metrics.State
	}{
		"no conditions": {nil, metrics.Pending},
		"accepted":      {[]metav1.Condition{initialized}, metrics.Pending},
		"deployed":      {[]metav1.Condition{initialized, deployed}, metrics.Deployed},
		"a failed upgrade": {[]metav1.Condition{deployed,
			is(datapower.ConditionReleaseFailed, metav1.ConditionTrue)}, metrics.Failed},
		"a failure in the past": {[]metav1.Condition{deployed,
			is(datapower.ConditionReleaseFailed, metav1.ConditionFalse)}, metrics.Deployed},
		"values that are refused": {[]metav1.Condition{deployed,
			is(datapower.ConditionIrreconcilable, metav1.ConditionTrue)}, metrics.Irreconcilable},
		"hibernated": {[]metav1.Condition{{Type: datapower.ConditionDeployed,
			Status: metav1.ConditionFalse, Reason: "Hibernated"}}, metrics.Uninstalled},
		"a kind is not served": {[]metav1.Condition{{Type: datapower.ConditionDeployed,
			Status: metav1.ConditionFalse, Reason: "KindNotServed"}}, metrics.Pending},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, test.want, releaseState(test.conditions)) })
	}
}

// newRequest returns the reconcile of a resource and its event recorder.
func newRequest() (*request, *events.FakeRecorder) {
	recorder := events.NewFakeRecorder(9)
	cr := &unstructured.Unstructured{Object: map[string]any{"kind": "Demo"}}
	cr.SetGeneration(7)
	k := &known{warned: map[string]bool{}}
	return &request{
		Reconciler: &Reconciler{watch: &config.Watch{}}, cr: cr, known: k, reporter: newReporter(recorder, cr, k),
	}, recorder
}

// block reports an error of the inputs as a reconcile does.
func block(t *testing.T, q *request, cause error) (result, error) {
	t.Helper()
	res, err := resultOf(cause)
	q.reporter.setConditions(t.Context(), stateUnusable, res, "")
	return res, err
}

func TestAWarningIsRecordedOnceUntilTheResourceIsDeployed(t *testing.T) {
	q, recorder := newRequest()
	reconcile := func(fault bool) int {
		q.reporter.warnings = map[string]bool{}
		if fault {
			_, err := block(t, q, &kind.BlockedError{Reason: "ReferenceUnusable", Message: "Secret s is empty"})
			require.NoError(t, err)
		} else {
			q.reporter.status.DeployedRelease = &status.DeployedRelease{}
			q.reporter.setConditions(t.Context(), stateUpToDate, result{outcome: applied}, "")
		}
		recorded := len(recorder.Events)
		for range recorded {
			<-recorder.Events
		}
		return recorded
	}
	assert.Equal(t, 1, reconcile(true))
	assert.Equal(t, 0, reconcile(true))
	assert.Equal(t, 0, reconcile(false))
	assert.Equal(t, 1, reconcile(true), "it came back")
}

// The messages contain text from users, for example an annotation of a paused resource, which is never deployed.
func TestWarningsTakeABoundedAmountOfMemory(t *testing.T) {
	q, _ := newRequest()
	q.reporter.recorder = &events.FakeRecorder{}
	for i := range 10_000 {
		q.reporter.warnings = map[string]bool{}
		q.reporter.warn("InvalidAnnotation", strconv.Itoa(i)+strings.Repeat("x", 10_000))
	}
	size := 0
	for text := range q.known.warned {
		size += len(text)
	}
	assert.Less(t, size, 100_000)
}

func TestABlockedResourceSaysWhatItWaitsFor(t *testing.T) {
	for name, test := range map[string]struct {
		block          kind.BlockedError
		irreconcilable metav1.ConditionStatus
		events         int
	}{
		"a fault of the resource":      {kind.BlockedError{}, metav1.ConditionTrue, 1},
		"a reason that ends by itself": {kind.BlockedError{Waits: true}, metav1.ConditionFalse, 0},
	} {
		t.Run(name, func(t *testing.T) {
			q, recorder := newRequest()
			test.block.Reason, test.block.Message = "Because", "of a test"
			res, err := block(t, q, &test.block)
			require.NoError(t, err)
			irreconcilable := meta.FindStatusCondition(q.reporter.status.Conditions, datapower.ConditionIrreconcilable)
			assert.Equal(t, test.irreconcilable, irreconcilable.Status)
			deployed := meta.FindStatusCondition(q.reporter.status.Conditions, datapower.ConditionDeployed)
			assert.Equal(t, "False Because: of a test", string(deployed.Status)+" "+deployed.Reason+": "+deployed.Message)
			assert.EqualValues(t, 7, q.reporter.status.ObservedGeneration)
			assert.Equal(t, test.block.Waits, res.requeue > 0)
			assert.Len(t, recorder.Events, test.events)
		})
	}
	cause := errors.New("no connection")
	q, _ := newRequest()
	before := q.reporter.status.Copy()
	_, err := block(t, q, cause)
	assert.Equal(t, cause, err, "other errors are returned")
	assert.Equal(t, before, q.reporter.status)
}

// A restart of the API server says nothing about a custom resource.
func TestOnlyErrorsThatPersistReachTheStatus(t *testing.T) {
	conflict := apierrors.NewConflict(schema.GroupResource{}, "gw", errors.New("modified"))
	for name, c := range map[string]struct{ action, report error }{
		"an error of the action": {action: errors.New("no connection")},
		"a conflict":             {action: conflict},
		"an error of the report": {report: errors.New("compute the status: no permission")},
	} {
		q, _ := newRequest()
		now := time.Now()
		isShown := func(action, report error) bool { // The action sets no condition, as during a pause.
			now = now.Add(5 * time.Second)
			q.reportError(action, errors.Is(action, kind.ErrBusy), now)
			q.observeReport(report, now)
			return meta.IsStatusConditionTrue(q.reporter.status.Conditions, datapower.ConditionIrreconcilable)
		}
		assert.False(t, isShown(c.action, c.report), name)
		assert.False(t, isShown(c.action, c.report), name)
		isShown(c.action, c.report)
		assert.True(t, isShown(c.action, c.report), name)
		assert.True(t, isShown(kind.ErrBusy, c.report), name)
		isShown(nil, nil)
		assert.False(t, isShown(nil, nil), name)
	}
}
