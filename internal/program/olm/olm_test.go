package olm

import (
	"context"
	"errors"
	"testing"

	"github.com/operator-framework/operator-lib/conditions"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
)

// shared is the condition of an OperatorCondition.
type shared struct {
	current  *metav1.Condition
	requests int
	fail     error
}

func (s *shared) Get(context.Context) (*metav1.Condition, error) {
	if s.requests++; s.current == nil {
		return nil, errors.New("conditionType Upgradeable not found")
	}
	return s.current, nil
}

func (s *shared) Set(_ context.Context, status metav1.ConditionStatus, options ...conditions.Option) error {
	if s.requests++; s.fail != nil {
		return s.fail
	}
	s.current = &metav1.Condition{Status: status}
	for _, option := range options {
		option(s.current)
	}
	return nil
}

func (s *shared) reason(name string) *Upgradeable {
	return &Upgradeable{condition: s, reason: name, message: "wait", busy: sets.New[string]()}
}

func TestEachReasonHoldsUpgradesUntilItEnds(t *testing.T) {
	condition := &shared{}
	migration, rollout := condition.reason("Migration"), condition.reason("Rollout")
	for _, step := range []struct {
		what   string
		who    *Upgradeable
		object string
		busy   bool
		want   string
	}{
		{"nothing to do", migration, "crd", false, "True Idle"},
		{"the first begins", migration, "crd", true, "False Migration"},
		{"the second begins", rollout, "a", true, "False Migration"},
		{"an idle object of the second", rollout, "b", false, "False Migration"},
		{"the first ends", migration, "crd", false, "True Idle"},
		{"the second goes on", rollout, "a", true, "False Rollout"},
		{"the first stays idle", migration, "crd", false, "False Rollout"},
		{"another object of the second begins", rollout, "b", true, "False Rollout"},
		{"one of two ends", rollout, "a", false, "False Rollout"},
		{"both have ended", rollout, "b", false, "True Idle"},
	} {
		require.NoError(t, step.who.Report(t.Context(), step.object, step.busy), step.what)
		require.NotNil(t, condition.current, step.what)
		assert.Equal(t, step.want, string(condition.current.Status)+" "+condition.current.Reason, step.what)
	}
	condition.requests = 0
	require.NoError(t, rollout.Report(t.Context(), "a", false))
	assert.Zero(t, condition.requests, "idle objects cost nothing")
}

func TestWhatACrashLeftIsEndedByTheNextProcess(t *testing.T) {
	condition := &shared{current: &metav1.Condition{Status: metav1.ConditionFalse, Reason: "Rollout"}}
	require.NoError(t, condition.reason("Migration").Report(t.Context(), "crd", false))
	assert.Equal(t, metav1.ConditionFalse, condition.current.Status)
	require.NoError(t, condition.reason("Rollout").Report(t.Context(), "a", false))
	assert.Equal(t, metav1.ConditionTrue, condition.current.Status)
}

func TestAFailedReportIsRepeated(t *testing.T) {
	condition := &shared{fail: errors.New("no connection")}
	u := condition.reason("Rollout")
	require.ErrorIs(t, u.Report(t.Context(), "a", false), condition.fail)
	condition.fail = nil
	require.NoError(t, u.Report(t.Context(), "a", false))
	assert.Equal(t, metav1.ConditionTrue, condition.current.Status)
	assert.NoError(t, (*Upgradeable)(nil).Report(t.Context(), "a", true), "without OLM")
}
