package values_test

import (
	"context"
	"errors"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// everything has all optional interfaces of a source.
type everything struct {
	values.None
	values.KindRequirer
	values.Notifier
	values.ChangeObserver
	values.Watcher
	values.Preparer
	values.Reviser
	values.Hibernator
	values.Reporter
}

func (everything) Store() values.Store {
	return struct {
		values.Store
		values.Restorer
		values.EventSource
	}{}
}

func (everything) Stager() values.Stager { return stager{} }

type stager struct{ values.Stager }

var errAdvance = errors.New("the record was not written")

func (stager) Advance(context.Context, values.Staging) (*unstructured.Unstructured, error) {
	return &unstructured.Unstructured{}, errAdvance
}

func emptyHooks(hooks values.Hooks) (names []string) {
	for field, value := range reflect.ValueOf(hooks).Fields() {
		if value.IsNil() {
			names = append(names, field.Name)
		}
	}
	return names
}

func TestEachOptionalInterfaceBecomesAHook(t *testing.T) {
	hooks := values.HooksOf(everything{})
	assert.Equal(t, []string{"ReferencedKinds", "Validate", "ValidateRecorded",
		"Complete", "Fallbacks", "Labeler"}, emptyHooks(hooks))

	isRecorded, recordErr := hooks.Rollout.IsRecorded(t.Context(), values.Staging{DeployedInputs: "any"})
	require.NoError(t, recordErr)
	assert.True(t, isRecorded)
	step, err := hooks.Rollout.NextStep(t.Context(), values.Staging{})
	require.ErrorIs(t, err, errAdvance)
	assert.NotNil(t, step.Workload)
}

func TestAChartWithoutASourceHasOnlyTheRequiredHooks(t *testing.T) {
	hooks := values.HooksOf(nil)
	assert.NotSubset(t, emptyHooks(hooks), []string{"Values"})
	assert.Len(t, emptyHooks(hooks), reflect.TypeOf(hooks).NumField()-3)
}
