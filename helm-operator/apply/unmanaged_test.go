package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// fields is an entry of managed fields.
func fields(manager, subresource, set string) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{
		Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "apps/v1", Subresource: subresource,
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(set),
	}
}

const renderedFields = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"main\"}":{".":{},"f:image":{},"f:name":{}}}}}}}`

func TestWhatOnlyPrunedManagersOwnIsUnmanaged(t *testing.T) {
	const proxy = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}}}}}}}`
	tests := map[string]struct {
		entries []metav1.ManagedFieldsEntry
		want    []string
	}{
		"nothing":                              {nil, nil},
		"a field":                              {[]metav1.ManagedFieldsEntry{fields("kubectl-edit", "", `{"f:spec":{"f:paused":{}}}`)}, []string{".spec.paused"}},
		"an item of a list, as one":            {[]metav1.ManagedFieldsEntry{fields("kubectl-patch", "", proxy)}, []string{`.spec.template.spec.containers[name="proxy"]`}},
		"a field of a rendered item":           {[]metav1.ManagedFieldsEntry{fields("kubectl-set", "", `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"main\"}":{"f:tty":{}}}}}}}`)}, []string{`.spec.template.spec.containers[name="main"].tty`}},
		"data":                                 {[]metav1.ManagedFieldsEntry{fields("k9s", "", `{"f:data":{"f:extra":{}}}`)}, []string{".data.extra"}},
		"an addition of a controller":          {[]metav1.ManagedFieldsEntry{fields("istio", "", proxy)}, nil},
		"an addition of a tool and controller": {[]metav1.ManagedFieldsEntry{fields("kubectl-edit", "", proxy), fields("istio", "", proxy)}, nil},
		"a field that is rendered, too":        {[]metav1.ManagedFieldsEntry{fields("kubectl-client-side-apply", "", renderedFields)}, nil},
		"metadata":                             {[]metav1.ManagedFieldsEntry{fields("kubectl-annotate", "", `{"f:metadata":{"f:annotations":{"f:a":{}}}}`)}, nil},
		"the status":                           {[]metav1.ManagedFieldsEntry{fields("kubectl-edit", "status", `{"f:status":{"f:x":{}}}`)}, nil},
		"the scale that kubectl set":           {[]metav1.ManagedFieldsEntry{fields("kubectl", "scale", `{"f:spec":{"f:replicas":{}}}`)}, nil},
		"a rollout restart":                    {[]metav1.ManagedFieldsEntry{fields("kubectl-rollout", "", `{"f:spec":{"f:template":{"f:metadata":{"f:annotations":{"f:r":{}}}}}}`)}, nil},
		"an entry without fields":              {[]metav1.ManagedFieldsEntry{{Manager: "kubectl-edit"}}, nil},
		"what a restore put into the pod template": {[]metav1.ManagedFieldsEntry{fields("velero-server", "",
			`{"f:metadata":{"f:labels":{"f:app.kubernetes.io/managed-by":{}}},`+
				`"f:spec":{"f:replicas":{},"f:template":{"f:spec":{"f:nodeSelector":{}}}}}`),
		}, []string{".spec.template.spec.nodeSelector"}},
		"a field below which a controller has one": {[]metav1.ManagedFieldsEntry{
			fields("kubectl-edit", "", `{"f:spec":{"f:strategy":{".":{},"f:type":{}}}}`),
			fields("controller", "", `{"f:spec":{"f:strategy":{"f:rollingUpdate":{".":{},"f:maxSurge":{}}}}}`),
		}, []string{".spec.strategy.type"}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			u := &unstructured.Unstructured{Object: map[string]any{}}
			u.SetManagedFields(append([]metav1.ManagedFieldsEntry{fields(FieldManager, "", renderedFields)}, test.entries...))
			got, err := unmanagedFields(u, DefaultPrunedManagers)
			require.NoError(t, err)
			var paths []string
			for _, p := range got {
				paths = append(paths, p.String())
			}
			assert.Equal(t, test.want, paths)
		})
	}
}

func TestManagedFieldsThatCannotBeReadAreAnError(t *testing.T) {
	u := &unstructured.Unstructured{Object: map[string]any{}}
	u.SetManagedFields([]metav1.ManagedFieldsEntry{fields("kubectl-edit", "", `{"spec":{}}`)})
	_, err := unmanagedFields(u, DefaultPrunedManagers)
	assert.ErrorContains(t, err, "kubectl-edit")
}

func TestPrunedManagersArePatterns(t *testing.T) {
	for manager, want := range map[string]bool{
		"kubectl": true, "kubectl-edit": true, "kubectl-client-side-apply": true, "helm": true, "k9s": true,
		"kubectl-rollout": false, "kube-controller-manager": false, "istio": false, "helm-controller": false, "": false,
		FieldManager: false, handoverManager: false,
	} {
		assert.Equal(t, want, pruned(manager, DefaultPrunedManagers), manager)
	}
	assert.True(t, pruned("argocd-controller", []string{"argocd*"}))
	assert.False(t, pruned("kubectl", []string{"argocd*"}), "the default patterns are replaced")
}

func TestUnmanagedFieldsAreRemovedFromTheLastItemToTheFirst(t *testing.T) {
	live := object(t, `{kind: Demo, spec: {args: [a, b, c]}, data: {key: x, extra: e, more/with~signs: m}}`)
	live.SetManagedFields([]metav1.ManagedFieldsEntry{
		fields(FieldManager, "", `{"f:data":{"f:key":{}},"f:spec":{"f:args":{"v:\"b\"":{}}}}`),
		fields("kubectl-edit", "", `{"f:data":{"f:extra":{},"f:more/with~signs":{},"f:removed":{}},"f:spec":{"f:args":{"v:\"a\"":{},"v:\"c\"":{}}}}`),
	})
	tests := map[string]struct {
		writer Writer
		want   []string
	}{
		"by default":              {Writer{}, []string{"/spec/args/2", "/spec/args/0", "/data/more~1with~0signs", "/data/extra"}},
		"but ignored fields":      {Writer{Ignored: Ignored{{Kind: "*", Paths: []string{"/data"}}}}, []string{"/spec/args/2", "/spec/args/0"}},
		"but without any pattern": {Writer{PrunedManagers: []string{}}, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := test.writer.unmanaged(live)
			require.NoError(t, err)
			var pointers []string
			for _, f := range got {
				pointers = append(pointers, f.pointer)
			}
			assert.Equal(t, test.want, pointers)
		})
	}
}
