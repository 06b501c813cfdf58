// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// world is a namespace with the real reconciler. It imitates the StatefulSet controller and the garbage collector.
type world struct {
	*testing.T
	server   *apiServer
	api      client.Client
	operator reconcile.Reconciler
}

func loadSite(t *testing.T) *config.Config {
	site, err := config.Load("../../watches.yaml", func(string) string { return "" })
	require.NoError(t, err)
	return site
}

func newWorld(t *testing.T, site *config.Config) *world {
	server := newAPIServer(t)
	w := &world{T: t, server: server, api: server.Client, operator: startOperator(t, server, site)}
	admin := &corev1.Secret{ObjectMeta: inProd("admin"), Data: map[string][]byte{"password": []byte("of the admin")}}
	require.NoError(t, w.api.Create(t.Context(), admin))
	return w
}

func inProd(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "prod", Name: name, UID: uuid.NewUUID()}
}

// find returns nil for an object that does not exist.
func (w *world) find(kind schema.GroupVersionKind, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	err := w.api.Get(w.Context(), client.ObjectKey{Namespace: "prod", Name: name}, u)
	require.NoError(w, client.IgnoreNotFound(err))
	if err != nil {
		return nil
	}
	return u
}

func (w *world) all(kinds ...schema.GroupVersionKind) (found []*unstructured.Unstructured) {
	for _, kind := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		require.NoError(w, w.api.List(w.Context(), list))
		for i := range list.Items {
			found = append(found, &list.Items[i])
		}
	}
	return found
}

// apply creates or changes a service. lines are added to a minimal spec.
func (w *world) apply(name string, annotations map[string]string, lines ...string) {
	lines = append(lines, "license: {accept: true, use: developers}", "version: 10.6-lts",
		"users: [{name: admin, passwordSecret: admin, accessLevel: privileged}]")
	desired := service(w, strings.Join(lines, "\n"))
	desired.SetName(name)
	desired.SetAnnotations(annotations)
	require.NoError(w, replace(w.Context(), w.api, desired))
}

// condition returns a condition of a service as "status reason: message".
func (w *world) condition(name, conditionType string) string {
	conditions, _, _ := unstructured.NestedSlice(w.find(resourceKind, name).Object, "status", "conditions")
	for _, item := range conditions {
		if c := item.(map[string]any); c["type"] == conditionType {
			return fmt.Sprintf("%s %s: %s", c["status"], c["reason"], c["message"])
		}
	}
	return ""
}

// settle reconciles the services until neither the operator nor Kubernetes writes anything.
func (w *world) settle(names ...string) {
	ctx := logr.NewContext(w.Context(), logr.Discard())
	for range 10 {
		w.server.writes = 0
		for _, name := range names {
			key := client.ObjectKey{Namespace: "prod", Name: name}
			_, err := w.operator.Reconcile(ctx, reconcile.Request{NamespacedName: key})
			require.NoError(w, err)
		}
		if created := w.createClaims(); w.server.writes == 0 && !created {
			return
		}
	}
	w.Fatal("the operator keeps writing")
}

// createClaims imitates the StatefulSet controller, which gives a new claim the labels of the selector.
func (w *world) createClaims() (hasCreated bool) {
	for _, claim := range w.mountedClaims() {
		if w.find(claimKind, claim.Name) == nil {
			require.NoError(w, w.api.Create(w.Context(), claim))
			hasCreated = true
		}
	}
	return hasCreated
}

// mountedClaims returns the claims that the pods of all StatefulSets need.
func (w *world) mountedClaims() (needed []*corev1.PersistentVolumeClaim) {
	sets := &appsv1.StatefulSetList{}
	require.NoError(w, w.api.List(w.Context(), sets))
	for _, set := range sets.Items {
		if set.Status.ObservedGeneration != set.Generation {
			set.Status.ObservedGeneration = set.Generation
			require.NoError(w, w.api.Status().Update(w.Context(), &set))
		}
		for _, template := range set.Spec.VolumeClaimTemplates {
			for ordinal := range *set.Spec.Replicas {
				claim := &corev1.PersistentVolumeClaim{Spec: template.Spec}
				claim.ObjectMeta = inProd(fmt.Sprintf("%s-%s-%d", template.Name, set.Name, ordinal))
				claim.Labels = map[string]string{datapower.ServiceLabel: set.Name}
				needed = append(needed, claim)
			}
		}
	}
	return needed
}

// remove deletes a service, and imitates the garbage collector. The operator sees each stage of the deletion.
func (w *world) remove(name string, policy metav1.DeletionPropagation) {
	cr := w.find(resourceKind, name)
	if policy != metav1.DeletePropagationBackground {
		cr.SetFinalizers([]string{"example.test/garbage-collector"})
		require.NoError(w, w.api.Update(w.Context(), cr))
	}
	require.NoError(w, w.api.Delete(w.Context(), cr))
	w.settle(name)
	w.collect(cr.GetUID(), policy == metav1.DeletePropagationOrphan)
	w.settle(name)
	if cr = w.find(resourceKind, name); cr != nil {
		cr.SetFinalizers(nil)
		require.NoError(w, w.api.Update(w.Context(), cr))
	}
}

// collect deletes the objects that have no other owner. The other objects only lose the reference.
func (w *world) collect(owner types.UID, orphans bool) {
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == owner }
	for _, object := range w.all(dependentKinds...) {
		references := object.GetOwnerReferences()
		others := slices.DeleteFunc(slices.Clone(references), isOwner)
		switch {
		case len(others) == len(references):
		case len(others) == 0 && !orphans:
			require.NoError(w, w.api.Delete(w.Context(), object))
		default:
			object.SetOwnerReferences(others)
			require.NoError(w, w.api.Update(w.Context(), object))
		}
	}
}

func hasOwner(object, owner metav1.Object) bool {
	isOwner := func(ref metav1.OwnerReference) bool { return ref.UID == owner.GetUID() }
	return slices.ContainsFunc(object.GetOwnerReferences(), isOwner)
}
