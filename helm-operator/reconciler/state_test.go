package reconciler

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestAnObservationGivesOneState(t *testing.T) {
	problem := errors.New("a problem")
	for name, test := range map[string]struct {
		change   func(*observation)
		expected state
	}{
		"nothing has changed":        {func(*observation) {}, stateUpToDate},
		"a new resource":             {func(o *observation) { *o = observation{present: o.present} }, stateInstall},
		"other inputs":               {func(o *observation) { o.present.Inputs = "new" }, stateUpgrade},
		"a release without a digest": {func(o *observation) { o.deployed = digest("", "") }, stateUpgrade},
		"an edited object":           {func(o *observation) { o.present.Objects = "edited" }, stateRepair},
		"an interrupted deployment":  {func(o *observation) { o.mustDeploy = true }, stateRepair},
		"a refused change": {
			func(o *observation) { o.present.Inputs, o.backoff = "new", time.Second }, stateBackingOff,
		},
		"an invalid input":      {func(o *observation) { o.unusable = problem }, stateUnusable},
		"a kind is not listed":  {func(o *observation) { o.unprepared = problem }, stateWaiting},
		"hibernation":           {func(o *observation) { o.hibernates = true }, stateHibernate},
		"a paused hibernation":  {func(o *observation) { o.hibernates, o.paused = true, true }, statePaused},
		"the record is missing": {func(o *observation) { o.hibernates, o.failure = true, problem }, stateUnknown},
	} {
		o := observation{present: digest("inputs", "objects"), deployed: digest("inputs", "objects"), hasRelease: true}
		test.change(&o)
		assert.Equal(t, test.expected, decide(o), name)
	}
}

type validating struct {
	kind.Plain
	validate func(*unstructured.Unstructured) error
}

func (k validating) Validate(cr *unstructured.Unstructured) error { return k.validate(cr) }

func TestAValidResourceIsValidatedAgainWhenItChanges(t *testing.T) {
	q, _ := newRequest()
	errInvalid, calls := errors.New("invalid"), 0
	q.kind = validating{validate: func(cr *unstructured.Unstructured) error {
		if calls++; cr.Object["spec"] == "bad" || cr.GetAnnotations()["bad"] != "" {
			return errInvalid
		}
		return nil
	}}
	require.NoError(t, errors.Join(q.validate(), q.validate()))
	assert.Equal(t, 1, calls)

	q.cr.Object["spec"] = "bad"
	for range 2 {
		require.ErrorIs(t, q.validate(), errInvalid)
	}
	delete(q.cr.Object, "spec")
	q.cr.SetAnnotations(map[string]string{"bad": "yes"})
	require.ErrorIs(t, q.validate(), errInvalid)
}
