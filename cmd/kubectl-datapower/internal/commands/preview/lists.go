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
	// lists has a function that returns the list, for each type, kind, namespace and selector.
	lists sync.Map
}

// List implements [client.Reader]. The items are shared, and must not be changed.
func (s *sharedLists) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	asked := new(client.ListOptions).ApplyOptions(options).AsListOptions()
	if strings.Contains(asked.LabelSelector, datapower.ServiceLabel+"=") {
		return s.Client.List(ctx, into, options...)
	}
	namespace := new(client.ListOptions).ApplyOptions(options).Namespace
	key := fmt.Sprintf("%T %v %s %s", into, into.GetObjectKind().GroupVersionKind(), namespace, asked.LabelSelector)
	stored, _ := s.lists.LoadOrStore(key, sync.OnceValues(func() (reflect.Value, error) {
		list, _ := into.DeepCopyObject().(client.ObjectList)
		return reflect.ValueOf(list).Elem(), s.Client.List(ctx, list, options...)
	}))
	list, err := stored.(func() (reflect.Value, error))() //nolint:forcetypeassert // The map has nothing else.
	reflect.ValueOf(into).Elem().Set(list)
	return err
}
