// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// modelAPI is the model's fake client, for one namespace. It keeps typed objects, because controller-runtime's fake
// client encodes each object at each call, and a history has thousands of calls.
type modelAPI struct {
	// Client is nil, so a call that the model does not expect panics.
	client.Client
	// requests serializes Get and Patch, which an inspection calls in parallel with its requests to the gateways.
	requests *sync.Mutex
	objects  map[reflect.Type]map[string]client.Object
	version  int
	// onPodWrite and onPodDeletion are called for the operator's requests.
	onPodWrite    func(*corev1.Pod)
	onPodDeletion func(name string)
}

func (a *modelAPI) ofType(object runtime.Object) map[string]client.Object {
	kind := reflect.TypeOf(object)
	if a.objects[kind] == nil {
		a.objects[kind] = map[string]client.Object{}
	}
	return a.objects[kind]
}

// put stores a copy of an object with a new version.
func (a *modelAPI) put(object client.Object) {
	a.version++
	object.SetResourceVersion(strconv.Itoa(a.version))
	a.ofType(object)[object.GetName()], _ = object.DeepCopyObject().(client.Object)
}

func (a *modelAPI) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	a.requests.Lock()
	defer a.requests.Unlock()
	stored, exists := a.ofType(into)[key.Name]
	if !exists {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(stored.DeepCopyObject()).Elem())
	return nil
}

func (a *modelAPI) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	itemType := reflect.ValueOf(into).Elem().FieldByName("Items").Type().Elem()
	stored := a.objects[reflect.PointerTo(itemType)]
	var items []runtime.Object
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		items = append(items, stored[name].DeepCopyObject())
	}
	return meta.SetList(into, items)
}

func (a *modelAPI) Create(_ context.Context, object client.Object, options ...client.CreateOption) error {
	if len((&client.CreateOptions{}).ApplyOptions(options).DryRun) == 0 {
		a.put(object)
	}
	return nil
}

func (a *modelAPI) Delete(_ context.Context, object client.Object, _ ...client.DeleteOption) error {
	if _, isPod := object.(*corev1.Pod); isPod {
		a.onPodDeletion(object.GetName())
	} else {
		delete(a.ofType(object), object.GetName())
	}
	return nil
}

// Patch applies the patch of a pod. For other kinds, the operator passes the whole result, which Patch stores.
func (a *modelAPI) Patch(_ context.Context, object client.Object, patch client.Patch, _ ...client.PatchOption) error {
	a.requests.Lock()
	defer a.requests.Unlock()
	switch written := object.(type) {
	case *metav1.PartialObjectMetadata:
		pod, err := a.patchPod(written.Name, patch)
		written.ObjectMeta = pod.ObjectMeta
		return err
	case *corev1.Pod:
		pod, err := a.patchPod(written.Name, patch)
		*written = *pod
		return err
	}
	a.put(object)
	return nil
}

func (a *modelAPI) patchPod(name string, patch client.Patch) (*corev1.Pod, error) {
	pod := &corev1.Pod{}
	before, err := json.Marshal(a.ofType(pod)[name])
	if err != nil {
		return pod, err
	}
	changes, err := patch.Data(pod)
	if err != nil {
		return pod, err
	}
	after, err := strategicpatch.StrategicMergePatch(before, changes, pod)
	if err != nil {
		return pod, err
	}
	if err := json.Unmarshal(after, pod); err != nil {
		return pod, err
	}
	a.put(pod)
	a.onPodWrite(pod)
	return pod, nil
}

func (a *modelAPI) Status() client.SubResourceWriter { return modelStatus{api: a} }

type modelStatus struct {
	client.SubResourceWriter
	api *modelAPI
}

func (s modelStatus) Patch(
	ctx context.Context, object client.Object, patch client.Patch, _ ...client.SubResourcePatchOption,
) error {
	return s.api.Patch(ctx, object, patch)
}
