package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
)

// gw is the custom resource that owns the objects of these tests.
var gw = Owner{
	GroupVersionKind: schema.GroupVersionKind{Group: "example.test", Version: "v1", Kind: "Demo"},
	Namespace:        "prod", Name: "gw", UID: "uid-gw",
}

func TestRenderedObjectsGetTheLabelAndReferenceOfTheirOwner(t *testing.T) {
	cr := object(t, "{apiVersion: example.test/v1, kind: Demo, metadata: {namespace: prod, name: gw, uid: uid-gw}}")
	u := object(t, `metadata: {name: x, labels: {app: gw}, ownerReferences: [{apiVersion: v1, kind: Node, name: a-node, uid: uid-node}]}`)
	OwnerOf(cr).Label(u)
	assert.Equal(t, map[string]string{
		"app": "gw", "helm.sdk.operatorframework.io/owner-uid": "uid-gw",
		"helm.sdk.operatorframework.io/name-hash": "2d711642", // Stored objects have this hash, so it must not change.
	}, u.GetLabels())
	assert.Equal(t, []metav1.OwnerReference{
		{APIVersion: "v1", Kind: "Node", Name: "a-node", UID: "uid-node"},
		{APIVersion: "example.test/v1", Kind: "Demo", Name: "gw", UID: "uid-gw", Controller: ptr.To(true), BlockOwnerDeletion: ptr.To(true)},
	}, u.GetOwnerReferences(), "what the chart rendered stays")
	assert.True(t, gw.Owns(u))
}

// controlledBy is the reference of a controller of kind Demo.
func controlledBy(name string, uid types.UID) *metav1.OwnerReference {
	return &metav1.OwnerReference{APIVersion: "example.test/v2", Kind: "Demo", Name: name, UID: uid, Controller: ptr.To(true)}
}

func TestOnlyObjectsOfTheOwnerAreWrittenAndDeleted(t *testing.T) {
	ofAnotherGroup, ofAnotherKind := controlledBy("gw", "uid-other"), controlledBy("gw", "uid-other")
	ofAnotherGroup.APIVersion, ofAnotherKind.Kind = "another.test/v1", "Other"
	tests := map[string]struct {
		controller *metav1.OwnerReference
		label      string
		manager    string // applied the object
		refused    error  // to write it
		owned      bool   // it may be deleted
	}{
		"the owner controls it":                                {controller: controlledBy("gw", "uid-gw"), label: "uid-gw", owned: true},
		"the owner controls it, without the label":             {controller: controlledBy("gw", "uid-gw")},
		"the owner controls it, with another's label":          {controller: controlledBy("gw", "uid-gw"), label: "uid-other"},
		"only the label is left":                               {label: "uid-gw"},
		"it lost its owner, as after --cascade=orphan":         {label: "uid-deleted"},
		"it lost owner and label":                              {manager: FieldManager},
		"a user made it":                                       {refused: ErrForeign},
		"another manager applied it":                           {manager: "kubectl", refused: ErrForeign},
		"another resource controls it":                         {controller: controlledBy("other", "uid-other"), label: "uid-other", manager: FieldManager, refused: ErrForeign},
		"another resource controls it, with the owner's label": {controller: controlledBy("other", "uid-other"), label: "uid-gw", refused: ErrForeign},
		"a deleted resource of the same name controls it":      {controller: controlledBy("gw", "uid-deleted"), label: "uid-deleted", refused: ErrFormerOwner},
		"a namesake of another kind controls it":               {controller: ofAnotherKind, refused: ErrForeign},
		"a namesake of another group controls it":              {controller: ofAnotherGroup, refused: ErrForeign},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			live := &unstructured.Unstructured{Object: map[string]any{"kind": "ConfigMap"}}
			live.SetName("a")
			if test.controller != nil {
				live.SetOwnerReferences([]metav1.OwnerReference{*test.controller})
			}
			if test.label != "" {
				live.SetLabels(map[string]string{OwnerUIDLabel: test.label})
			}
			if test.manager != "" {
				live.SetManagedFields([]metav1.ManagedFieldsEntry{{Manager: test.manager, Operation: metav1.ManagedFieldsOperationApply}})
			}
			assert.Equal(t, test.owned, gw.Owns(live))
			err := gw.MayWrite(live)
			if test.refused == nil {
				assert.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, test.refused)
			assert.ErrorContains(t, err, "ConfigMap a")
		})
	}
}

func TestACopyUnderAnotherNameBelongsToTheUser(t *testing.T) {
	for title, owners := range map[string][]metav1.OwnerReference{
		"with the owner reference": {gw.Reference()},
		"of a deleted owner":       {*controlledBy("gw", "uid-deleted")},
		"without an owner":         nil,
	} {
		u := object(t, "{kind: Service, metadata: {name: gw}}")
		gw.Label(u)
		u.SetOwnerReferences(owners)
		assert.NotErrorIs(t, gw.MayWrite(u), ErrForeign, "a restored object %s", title)
		u.SetName("gw-outside")
		assert.ErrorIs(t, gw.MayWrite(u), ErrForeign, title)
		assert.False(t, gw.Owns(u), title)
	}
}

func TestTheRefusalSaysWhatToDo(t *testing.T) {
	live := object(t, "{kind: ConfigMap, metadata: {name: a}}")
	assert.ErrorContains(t, gw.MayWrite(live), "delete or rename it")
	live.SetOwnerReferences([]metav1.OwnerReference{*controlledBy("other", "uid-other")})
	assert.ErrorContains(t, gw.MayWrite(live), "its owner is Demo other")
}

func TestUnlabelRemovesOnlyWhatLabelHasAdded(t *testing.T) {
	const manifest = `metadata: {name: x, labels: {app: gw}, annotations: {note: x},
  ownerReferences: [{apiVersion: v1, kind: Node, name: a-node, uid: uid-node}]}`
	u := object(t, manifest)
	gw.Label(u)
	assert.Equal(t, map[string]string{"note": "x", "helm.sh/resource-policy": "keep"}, u.GetAnnotations())
	gw.Unlabel(u)
	assert.Equal(t, object(t, manifest), u)
}
