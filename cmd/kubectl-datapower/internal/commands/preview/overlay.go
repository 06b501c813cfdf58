// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// overlay reads objects as the cluster would have them after the files were applied.
type overlay struct {
	files []*unstructured.Unstructured
	// cluster is nil for a preview without a cluster.
	cluster client.Client
}

// Get implements [client.Reader].
func (o overlay) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind, err := apiutil.GVKForObject(into, scheme.Scheme)
	if err != nil {
		return err
	}
	file, inFiles := o.filesOf(kind.GroupKind(), key.Namespace)[key.Name]
	switch {
	case !inFiles && o.cluster == nil, key.Name == "":
		return apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, key.Name)
	case !inFiles:
		return o.cluster.Get(ctx, key, into)
	}
	stored, err := asStored(file)
	if err != nil {
		return err
	}
	raw, err := json.Marshal(stored.Object)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, into)
}

// List implements [client.Reader] for one namespace. Only an unstructured list has the objects of the files.
func (o overlay) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	list, isUnstructured := into.(*unstructured.UnstructuredList)
	if !isUnstructured && o.cluster != nil {
		return o.cluster.List(ctx, into, options...)
	} else if !isUnstructured {
		return fmt.Errorf("list %T: %w", into, errors.ErrUnsupported)
	}
	files := o.filesOf(list.GroupVersionKind().GroupKind(), new(client.ListOptions).ApplyOptions(options).Namespace)
	if o.cluster != nil {
		if err := o.cluster.List(ctx, list, options...); err != nil {
			return err
		}
	}
	for name, file := range files { // The cluster's items may be shared, so they are copied.
		isReplaced := func(u unstructured.Unstructured) bool { return u.GetName() == name }
		list.Items = append(slices.DeleteFunc(slices.Clone(list.Items), isReplaced), *file)
	}
	return nil
}

// filesOf returns objects of the files by name. It leaves out objects that SOPS has encrypted.
func (o overlay) filesOf(kind schema.GroupKind, namespace string) map[string]*unstructured.Unstructured {
	found := map[string]*unstructured.Unstructured{}
	for _, u := range o.files {
		isInNamespace := u.GetNamespace() == namespace || u.GetNamespace() == ""
		if u.GroupVersionKind().GroupKind() == kind && isInNamespace && !isEncrypted(u) {
			found[u.GetName()] = u
		}
	}
	return found
}

// asStored returns an object of the files with those changes of the API server that the charts depend on.
func asStored(file *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	object := file.DeepCopy()
	switch file.GetKind() {
	case v1beta3.KindSecret, v1beta3.KindConfigMap:
		return object, normalizeData(object)
	case "Service":
		defaultTargetPorts(object)
	}
	return object, nil
}

func normalizeData(object *unstructured.Unstructured) error {
	data, err := manifest.Data(object)
	if object.GetKind() == v1beta3.KindSecret {
		object.Object["data"] = data // with stringData
	}
	binary, _ := object.Object["binaryData"].(map[string]any)
	for name := range binary {
		binary[name] = data[name] // kustomize wraps base64, which would change the hash
	}
	return err
}

func defaultTargetPorts(service *unstructured.Unstructured) {
	spec, _ := service.Object["spec"].(map[string]any)
	ports, _ := spec["ports"].([]any)
	for _, item := range ports {
		if port, isMap := item.(map[string]any); isMap && port["targetPort"] == nil {
			port["targetPort"] = port["port"]
		}
	}
}
