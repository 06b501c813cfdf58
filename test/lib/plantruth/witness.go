// SPDX-License-Identifier: Apache-2.0

package plantruth

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// witness finds the effect of a change by observation. It uses no code of the operator.
type witness struct {
	*env.Env
	before view
	// sawGap is set when the last ready pod or the last ready endpoint has gone.
	sawGap atomic.Bool
	// isBlind is set when a watch has ended.
	isBlind atomic.Bool
}

// view is the state of a namespace.
type view struct {
	pods map[string]types.UID
	// objects has the content of the objects around the pods.
	objects map[string]string
	// addresses are the ports of the client Service, and the hosts of the Ingresses.
	addresses sets.Set[string]
}

// newWitness watches the service gw until ctx ends.
func newWitness(ctx context.Context, e *env.Env) *witness {
	w := &witness{Env: e, before: viewOf(e)}
	w.follow(ctx, &corev1.PodList{})
	w.follow(ctx, &discoveryv1.EndpointSliceList{})
	return w
}

func (w *witness) follow(ctx context.Context, list client.ObjectList) {
	require.NoError(w, w.Kube.List(ctx, list, client.InNamespace(w.Namespace)))
	serving := sets.New[types.UID]()
	items, err := meta.ExtractList(list)
	require.NoError(w, err)
	for _, item := range items {
		if servesClients(item) {
			serving.Insert(item.(client.Object).GetUID())
		}
	}
	since := &client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.GetResourceVersion()}}
	events, err := w.Kube.Watch(ctx, list, client.InNamespace(w.Namespace), since)
	require.NoError(w, err)
	go func() {
		defer w.isBlind.Store(true)
		for event := range events.ResultChan() {
			object, isObject := event.Object.(client.Object)
			switch {
			case !isObject:
				return
			case event.Type != watch.Deleted && servesClients(object):
				serving.Insert(object.GetUID())
			case serving.Equal(sets.New(object.GetUID())):
				w.sawGap.Store(true)
			default:
				serving.Delete(object.GetUID())
			}
		}
	}()
}

func servesClients(object runtime.Object) bool {
	switch object := object.(type) {
	case *corev1.Pod:
		isReady := func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady && c.Status == "True" }
		return object.DeletionTimestamp == nil && slices.ContainsFunc(object.Status.Conditions, isReady)
	case *discoveryv1.EndpointSlice:
		isReady := func(e discoveryv1.Endpoint) bool { return ptr.Deref(e.Conditions.Ready, true) }
		return object.Labels[discoveryv1.LabelServiceName] == "gw" && slices.ContainsFunc(object.Endpoints, isReady)
	}
	return false
}

func podsIn(e *env.Env) []corev1.Pod {
	var pods corev1.PodList
	require.NoError(e, e.Kube.List(e.Context(), &pods, client.InNamespace(e.Namespace)))
	return pods.Items
}

func objectsIn(e *env.Env, apiVersion, kind string) []unstructured.Unstructured {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": apiVersion, "kind": kind + "List"}}
	require.NoError(e, e.Kube.List(e.Context(), list, client.InNamespace(e.Namespace)))
	return list.Items
}

func viewOf(e *env.Env) view {
	v := view{pods: map[string]types.UID{}, objects: map[string]string{}, addresses: sets.New[string]()}
	for _, pod := range podsIn(e) {
		v.pods[pod.Name] = pod.UID
	}
	for kind, apiVersion := range map[string]string{
		"Service": "v1", "StatefulSet": "apps/v1", "Ingress": "networking.k8s.io/v1",
		"NetworkPolicy": "networking.k8s.io/v1", "PodDisruptionBudget": "policy/v1",
	} {
		for _, u := range objectsIn(e, apiVersion, kind) {
			v.objects[kind+" "+u.GetName()] = fmt.Sprint(u.GetLabels(), u.GetAnnotations(), u.Object["spec"])
			if u.GetName() != "gw-headless" {
				v.addresses.Insert(strings.Fields(env.Field(&u, "{.spec.ports[*].port} {.spec.rules[*].host}"))...)
			}
		}
	}
	return v
}

// effect returns what has happened so far: nothing, update, restart or outage.
func (w *witness) effect() string {
	require.False(w, w.isBlind.Load(), "a watch has ended early")
	now := viewOf(w.Env)
	if w.sawGap.Load() || !now.addresses.IsSuperset(w.before.addresses) {
		return "outage"
	}
	for name, uid := range w.before.pods {
		if now.pods[name] != "" && now.pods[name] != uid {
			return "restart"
		}
	}
	if !maps.Equal(now.objects, w.before.objects) {
		return "update"
	}
	return "nothing"
}
