package apply

import (
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// immutable reports whether the API server refused to change an immutable field. This error has no reason of its own.
// The second text is that of StatefulSets.
func immutable(err error) bool {
	return apierrors.IsInvalid(err) &&
		(strings.Contains(err.Error(), "immutable") || strings.Contains(err.Error(), "Forbidden: updates to "))
}

// immutableError adds the command that replaces the object. The operator never deletes an object in order to change it.
func (w Writer) immutableError(desired *unstructured.Unstructured, err error) error {
	ref := RefOf(desired)
	gvk := desired.GroupVersionKind()
	resource := strings.ToLower(gvk.Kind)
	if mapping, mappingErr := w.Client.RESTMapper().RESTMapping(gvk.GroupKind(), gvk.Version); mappingErr == nil {
		resource = mapping.Resource.GroupResource().String()
	}
	return fmt.Errorf("apply %s: %w; to recreate the object and keep its pods and volumes, "+
		"run 'kubectl delete %s %s --namespace=%s --cascade=orphan'",
		ref, err, resource, ref.Name, w.Owner.Namespace)
}
