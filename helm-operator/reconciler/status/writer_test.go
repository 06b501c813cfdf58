package status_test

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// resource is Demo prod/gw with the given status.
func resource(fields map[string]any) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"a": "b"}}}
	if fields != nil {
		u.Object["status"] = fields
	}
	u.SetGroupVersionKind(schema.GroupVersionKind{Group: "example.test", Version: "v1", Kind: "Demo"})
	u.SetNamespace("prod")
	u.SetName("gw")
	u.SetUID("uid-1")
	u.SetGeneration(7)
	return u
}

// server is an API server whose CustomResourceDefinition may lack the status subresource, as those of other projects do.
type server struct {
	client.Client
	t *testing.T
	// patches are "status" or "whole".
	patches []string
	// refuse is the response to the next patch.
	refuse func() error
}

func newServer(t *testing.T, subresource bool, cr *unstructured.Unstructured) *server {
	t.Helper()
	s := &server{t: t}
	receive := func(patch string) error {
		s.patches = append(s.patches, patch)
		refuse := s.refuse
		if s.refuse = nil; refuse != nil {
			return refuse()
		}
		return nil
	}
	builder := fake.NewClientBuilder().WithScheme(runtime.NewScheme()).WithObjects(cr)
	if subresource {
		builder = builder.WithStatusSubresource(resource(nil))
	}
	s.Client = builder.WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
			if err := receive("whole"); err != nil {
				return err
			}
			return c.Patch(ctx, obj, patch, opts...)
		},
		SubResourcePatch: func(ctx context.Context, c client.Client, name string, obj client.Object, patch client.Patch, opts ...client.SubResourcePatchOption) error {
			if !subresource {
				return apierrors.NewNotFound(schema.GroupResource{}, "")
			}
			if err := receive(name); err != nil {
				return err
			}
			return c.SubResource(name).Patch(ctx, obj, patch, opts...)
		},
	}).Build()
	return s
}

func (s *server) live() *unstructured.Unstructured {
	s.t.Helper()
	u := resource(nil)
	require.NoError(s.t, s.Get(s.t.Context(), client.ObjectKeyFromObject(u), u))
	return u
}

// stored is the current status without times.
func (s *server) stored() string {
	s.t.Helper()
	fields := s.live().Object["status"].(map[string]any)
	for _, c := range fields["conditions"].([]any) {
		delete(c.(map[string]any), "lastTransitionTime")
	}
	data, err := json.Marshal(fields)
	require.NoError(s.t, err)
	return string(data)
}

func deployed(message string) status.Status {
	s := status.Status{ObservedGeneration: 7}
	s.Set(7, datapower.ConditionDeployed, metav1.ConditionTrue, "UpToDate", message)
	s.Set(7, datapower.ConditionInitialized, metav1.ConditionTrue, "Accepted", "")
	return s
}

// others is a status with fields and conditions of other writers.
func others() map[string]any {
	return map[string]any{"apiStatus": map[string]any{"url": "https://x"}, "old": "x", "conditions": []any{
		map[string]any{"type": "Deployed", "status": "False"}, map[string]any{"type": "Routed", "status": "True", "extra": "kept"},
		map[string]any{"type": "Pending", "status": "True"},
	}}
}

func TestTheOperatorChangesOnlyItsShareOfAStatus(t *testing.T) {
	s := newServer(t, true, resource(others()))
	w := status.NewWriter(s, "Ready", "Pending")
	own := deployed("")
	own.Fields = map[string]any{"phase": "Running", "old": nil}
	own.DeployedRelease = &status.DeployedRelease{Name: "gw", Revision: 3, Chart: "demo-1.0.0"}
	version, err := w.Write(t.Context(), s.live(), own)
	require.NoError(t, err)
	assert.Equal(t, s.live().GetResourceVersion(), version)
	assert.JSONEq(t, `{"apiStatus":{"url":"https://x"},"phase":"Running","observedGeneration":7,
	  "deployedRelease":{"name":"gw","revision":3,"chart":"demo-1.0.0"},"conditions":[
	  {"type":"Routed","status":"True","extra":"kept"},
	  {"type":"Initialized","status":"True","reason":"Accepted","message":"","observedGeneration":7},
	  {"type":"Deployed","status":"True","reason":"UpToDate","message":"","observedGeneration":7}]}`, s.stored())

	read := w.Read(s.live())
	assert.Equal(t, own.DeployedRelease, read.DeployedRelease)
	assert.Len(t, read.Conditions, 2)
	again, err := w.Write(t.Context(), s.live(), read)
	require.NoError(t, err)
	assert.Equal(t, version, again)
	assert.Equal(t, []string{"status"}, s.patches, "a new process writes nothing")

	read.DeployedRelease = nil
	_, err = w.Write(t.Context(), s.live(), read)
	require.NoError(t, err)
	assert.NotContains(t, s.stored(), "deployedRelease")
}

// A write of the whole resource increments the generation. Writing that generation would cause an endless loop.
func TestWithoutTheSubresourceTheStatusIsWrittenWithTheResourceAndHasNoGeneration(t *testing.T) {
	s := newServer(t, false, resource(nil))
	w := status.NewWriter(s)
	for _, generation := range []int64{7, 8} {
		own := deployed("")
		own.ObservedGeneration = generation
		own.Set(generation, datapower.ConditionDeployed, metav1.ConditionTrue, "UpToDate", "")
		_, err := w.Write(t.Context(), s.live(), own)
		require.NoError(t, err)
	}
	assert.Equal(t, []string{"whole"}, s.patches)
	assert.JSONEq(t, `{"conditions":[{"type":"Initialized","status":"True","reason":"Accepted","message":""},
	  {"type":"Deployed","status":"True","reason":"UpToDate","message":""}]}`, s.stored())
}

func TestAConcurrentWriteIsMergedAndADeletedResourceNeedsNone(t *testing.T) {
	conflict := apierrors.NewConflict(schema.GroupResource{}, "gw", errors.New("changed"))
	for name, test := range map[string]struct {
		meanwhile func(s *server, cr *unstructured.Unstructured) error
		written   bool
	}{
		"another writer": {func(s *server, cr *unstructured.Unstructured) error {
			cr.Object["status"] = others()
			return s.Status().Update(t.Context(), cr)
		}, true},
		"a deletion": {func(s *server, cr *unstructured.Unstructured) error { return s.Delete(t.Context(), cr) }, false},
		"a successor of the same name": {func(s *server, cr *unstructured.Unstructured) error {
			next := resource(nil)
			next.SetUID("uid-2")
			return errors.Join(s.Delete(t.Context(), cr), s.Create(t.Context(), next))
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t, true, resource(nil))
			cr := s.live()
			s.refuse = func() error {
				require.NoError(t, test.meanwhile(s, cr.DeepCopy()))
				return conflict
			}
			version, err := status.NewWriter(s).Write(t.Context(), cr, deployed(""))
			require.NoError(t, err)
			assert.Equal(t, test.written, version != "")
			if test.written {
				assert.Contains(t, s.stored(), `"extra":"kept"`)
				assert.Contains(t, s.stored(), "UpToDate")
			}
		})
	}
}

func TestOtherFailuresOfTheWriteAreReported(t *testing.T) {
	s := newServer(t, true, resource(nil))
	s.refuse = func() error {
		return apierrors.NewForbidden(schema.GroupResource{Resource: "demos"}, "gw", errors.New("no right"))
	}
	_, err := status.NewWriter(s).Write(t.Context(), s.live(), deployed(""))
	require.ErrorContains(t, err, "write status")
	assert.True(t, apierrors.IsForbidden(err))
}

// Without a schema for the status, tenants and other operators can write anything.
func TestAStatusOfAnotherFormIsReadAsFarAsItGoes(t *testing.T) {
	condition := map[string]any{"type": "Deployed", "status": "True"}
	for title, fields := range map[string]map[string]any{
		"a release that is no object":   {"conditions": []any{condition}, "deployedRelease": "gw"},
		"a generation in words":         {"conditions": []any{condition}, "observedGeneration": "seven"},
		"a condition that is no object": {"conditions": []any{"ready", condition}},
		"a condition with a list":       {"conditions": []any{map[string]any{"type": "Initialized", "message": []any{"a"}}, condition}},
	} {
		got := status.NewWriter(nil).Read(resource(fields))
		assert.Equal(t, status.Status{Conditions: []metav1.Condition{{Type: "Deployed", Status: "True"}}}, got, title)
	}
	assert.Equal(t, status.Status{}, status.NewWriter(nil).Read(resource(map[string]any{"conditions": "none"})))
}

func TestMessagesFitIntoACondition(t *testing.T) {
	message := deployed(strings.Repeat("x", 40000)).Conditions[0].Message
	assert.Len(t, message, 32768)
	assert.True(t, strings.HasSuffix(message, "x..."))
}
