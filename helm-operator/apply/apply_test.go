package apply

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestOnlyErrorsAboutTheObjectAreRefusals(t *testing.T) {
	statefulSets := schema.GroupResource{Group: "apps", Resource: "statefulsets"}
	terminating := apierrors.NewForbidden(statefulSets, "gw", errors.New("the namespace is being terminated"))
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	tests := map[string]struct {
		err  error
		want bool
	}{
		"no error":                          {nil, false},
		"an object of another owner":        {ErrForeign, true},
		"an object outside":                 {ErrOutside, true},
		"an object of a deleted owner":      {ErrFormerOwner, false},
		"invalid content":                   {apierrors.NewInvalid(schema.GroupKind{Kind: "StatefulSet"}, "gw", nil), true},
		"a missing permission":              {apierrors.NewForbidden(statefulSets, "gw", errors.New("no right")), true},
		"a namespace that is being deleted": {terminating, false},
		"a duplicate key":                   {apierrors.NewInternalError(errors.New(`failed to create typed patch object (prod/gw; apps/v1, Kind=StatefulSet): duplicate entries for key [name="A"]`)), true},
		"a node port of another port":       {apierrors.NewInternalError(errors.New("duplicate nodePort")), true},
		"another failure of the server":     {apierrors.NewInternalError(errors.New("etcdserver: no leader")), false},
		"a conflict":                        {apierrors.NewConflict(statefulSets, "gw", errors.New("changed")), false},
		"an expired token":                  {apierrors.NewUnauthorized("expired"), false},
		"too many requests":                 {apierrors.NewTooManyRequests("wait", 1), false},
		"a timeout of the server":           {apierrors.NewTimeoutError("slow", 1), false},
		"a server that does not respond":    {errors.New("connection refused"), false},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, Refused(test.err))
			if test.err != nil {
				assert.Equal(t, test.want, Refused(fmt.Errorf("apply StatefulSet gw: %w", test.err)), "wrapped")
			}
		})
	}
}

func TestChangesAreDescribedForPeople(t *testing.T) {
	change := func(verb Verb, name string, paths ...string) Change {
		return Change{Verb: verb, Ref: Ref{GroupKind: schema.GroupKind{Kind: "ConfigMap"}, Name: name}, Paths: paths}
	}
	tests := map[string]struct {
		changes []Change
		limit   int
		want    string
	}{
		"nothing":                    {nil, 5, ""},
		"each change with its verb":  {[]Change{change(Created, "a"), change(Unchanged, "b"), change(Deleted, "c")}, 5, "created ConfigMap a, deleted ConfigMap c"},
		"the fields":                 {[]Change{change(Changed, "a", "data.x", "data.y")}, 5, "changed ConfigMap a (data.x, data.y)"},
		"not too many fields":        {[]Change{change(Changed, "a", "1", "2", "3", "4", "5", "6", "7")}, 5, "changed ConfigMap a (1, 2, 3, 4, 5, and 2 more)"},
		"not too many objects":       {[]Change{change(Created, "a"), change(Created, "b"), change(Created, "c")}, 2, "created ConfigMap a, created ConfigMap b, and 1 more"},
		"as many objects as allowed": {[]Change{change(Created, "a"), change(Unchanged, "b"), change(Created, "c")}, 2, "created ConfigMap a, created ConfigMap c"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, test.want, Describe(test.changes, test.limit))
		})
	}
}

func TestAnObjectOfAnotherNamespaceIsRefusedWithoutARequest(t *testing.T) {
	w := Writer{Owner: gw} // without a client, a request would panic
	_, err := w.Check(t.Context(), object(t, "{kind: ConfigMap, metadata: {name: a, namespace: kube-system}}"), false)
	require.ErrorIs(t, err, ErrOutside)
	assert.ErrorContains(t, err, "ConfigMap a is in kube-system")
}

// mapped is a client that only knows which resource StatefulSets are.
type mapped struct{ client.Client }

func (mapped) RESTMapper() meta.RESTMapper {
	m := meta.NewDefaultRESTMapper(nil)
	m.Add(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "StatefulSet"}, meta.RESTScopeNamespace)
	return m
}

func TestAChangeOfAnImmutableFieldSaysHowToHaveTheObjectCreatedAnew(t *testing.T) {
	invalid := func(kind string, cause *field.Error) error {
		return apierrors.NewInvalid(schema.GroupKind{Kind: kind}, "gw", field.ErrorList{cause})
	}
	assert.True(t, immutable(invalid("Job", field.Invalid(field.NewPath("spec", "template"), "{}", "field is immutable"))))
	assert.False(t, immutable(invalid("Job", field.Required(field.NewPath("spec", "template"), ""))))
	assert.False(t, immutable(errors.New("field is immutable")), "the API server did not say that")
	assert.False(t, immutable(nil))

	cause := invalid("StatefulSet", field.Forbidden(field.NewPath("spec"), "updates to statefulset spec for fields other than 'replicas' are forbidden"))
	require.True(t, immutable(cause))
	err := Writer{Client: mapped{}, Owner: gw}.immutableError(object(t, "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}}"), cause)
	assert.ErrorContains(t, err, "kubectl delete statefulsets.apps gw --namespace=prod --cascade=orphan")
	assert.True(t, Refused(err), "it is not tried again and again")
}
