package reconciler

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// writeUntil writes four new objects, and returns the steps up to the one that fails.
func writeUntil(t *testing.T, failing string) (steps []string, err error) {
	t.Helper()
	step := func(name string) error {
		if steps = append(steps, name); name == failing {
			return apierrors.NewBadRequest("refused")
		}
		return nil
	}
	objects, err := render.Parse("{apiVersion: apps/v1, kind: StatefulSet}\n---\n{apiVersion: batch/v1, kind: Job}\n" +
		"---\n{apiVersion: v1, kind: Service}\n---\n{apiVersion: example.test/v1, kind: Demo}")
	require.NoError(t, err)
	w := &writer{controller: &watch.Controller{}, cr: &unstructured.Unstructured{}, inventory: inventory.New()}
	for _, u := range objects {
		w.controller.Watch.Kinds = append(w.controller.Watch.Kinds, u.GroupVersionKind())
	}
	w.client = fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Patch: func(
		_ context.Context, _ client.WithWatch, o client.Object, _ client.Patch, opts ...client.PatchOption,
	) error {
		kind := o.GetObjectKind().GroupVersionKind().Kind
		if slices.Contains(opts, client.PatchOption(client.DryRunAll)) {
			return step("check " + kind)
		}
		return step("write " + kind)
	}}).Build()
	record := func(context.Context) error { return step("record") }
	_, err = w.write(t.Context(), batch{objects: objects, isFirstInstall: true, record: record})
	return steps, err
}

func TestAWorkloadIsCheckedThenRecordedThenWritten(t *testing.T) {
	checks := []string{"check StatefulSet", "check Job", "check Service", "check Demo"}
	all := append(slices.Clone(checks), "write Service", "write Demo", "record", "write StatefulSet", "write Job")
	steps, err := writeUntil(t, "")
	require.NoError(t, err)
	assert.Equal(t, all, steps)

	for at, failing := range all {
		steps, err := writeUntil(t, failing)
		_, isRefusal := errors.AsType[*apierrors.StatusError](err)
		assert.True(t, isRefusal, failing)
		assert.Equal(t, all[:max(at+1, len(checks))], steps, "all checks run, and nothing else follows a failure")
	}
}
