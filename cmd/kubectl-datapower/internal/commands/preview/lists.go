// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"fmt"
	"reflect"
	"strings"
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// sharedLists sends a list request once for all services of a namespace, unless the request is for one service.
type sharedLists struct {
	client.Client
	// lists has the results of [listOnce].
	lists sync.Map
}

// List implements [client.Reader]. The items are shared, and must not be changed.
func (s *sharedLists) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	if isForOneService(options) {
		return s.Client.List(ctx, into, options...)
	}
	list, err := listOnce(ctx, s.Client, &s.lists, into, options)
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(list).Elem())
	return err
}

func isForOneService(options []client.ListOption) bool {
	asked := new(client.ListOptions).ApplyOptions(options).AsListOptions()
	return strings.Contains(asked.LabelSelector, datapower.ServiceLabel+"=")
}

// listOnce returns a list of the same type as like, which stays empty.
func listOnce(
	ctx context.Context, from client.Reader, lists *sync.Map, like client.ObjectList, options []client.ListOption,
) (client.ObjectList, error) {
	asked := new(client.ListOptions).ApplyOptions(options)
	kind := like.GetObjectKind().GroupVersionKind()
	key := fmt.Sprintf("%T %v %s %s", like, kind, asked.Namespace, asked.AsListOptions().LabelSelector)
	return once(lists, key, func() (client.ObjectList, error) {
		list, _ := like.DeepCopyObject().(client.ObjectList)
		return list, from.List(ctx, list, options...)
	})
}

// once returns the result of the first call for a key. Several workers can use the map at the same time.
func once[Result any](results *sync.Map, key string, compute func() (Result, error)) (Result, error) {
	stored, _ := results.LoadOrStore(key, sync.OnceValues(compute))
	return stored.(func() (Result, error))() //nolint:forcetypeassert // Each map has one type of result.
}
