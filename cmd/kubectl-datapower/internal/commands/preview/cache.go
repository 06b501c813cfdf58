// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"reflect"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// serviceCache reads each object and each list of one service once. It also remembers a failure, such as NotFound.
// Drop it after the service's plan, because it holds Secrets, and notices no change.
type serviceCache struct {
	client.Client
	objects, lists sync.Map
}

// Get implements [client.Reader]. One response serves all Go types of an object.
func (c *serviceCache) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind, err := c.GroupVersionKindFor(into)
	if err != nil {
		return err
	}
	live, err := once(&c.objects, fmt.Sprint(kind, key), func() (*unstructured.Unstructured, error) {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(kind)
		return live, c.Client.Get(ctx, key, live)
	})
	if err != nil {
		return err
	}
	if untyped, isUntyped := into.(*unstructured.Unstructured); isUntyped {
		live.DeepCopyInto(untyped)
		return nil
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, into)
}

// List implements [client.Reader]. It leaves the lists of a whole namespace to [sharedLists].
func (c *serviceCache) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	if !isForOneService(options) {
		return c.Client.List(ctx, into, options...)
	}
	list, err := listOnce(ctx, c.Client, &c.lists, into, options)
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(list.DeepCopyObject()).Elem())
	return err
}
