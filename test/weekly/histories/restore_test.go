// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"strings"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// restoredKinds is what a backup holds, in the order in which Velero restores it. The backup has no pods.
var restoredKinds = []string{
	"v1 PersistentVolumeClaim", "v1 Secret", "v1 ConfigMap", "v1 ServiceAccount",
	"datapower.ibm.com/v1beta2 DataPowerMonitor", "datapower.ibm.com/v1beta1 DataPowerRollout",
	"datapower.ibm.com/v1beta3 DataPowerService", "policy/v1 PodDisruptionBudget", "v1 Service", "apps/v1 StatefulSet",
}

// restoreElsewhere moves the history into a new namespace, as a restore into a new cluster would. The operator does not
// run meanwhile, so the backup is consistent.
func (r *run) restoreElsewhere() {
	r.kill(helmOperator, sidecar)
	var backup []unstructured.Unstructured
	for _, kind := range restoredKinds {
		// With a manual partition, the guide says to leave the StatefulSet out of a restore without pods.
		if kind != "apps/v1 StatefulSet" || !r.history.Shape.Manual() {
			backup = append(backup, r.list(kind)...)
		}
	}
	r.leaveNamespace()
	r.enterNamespace()
	r.checker.Advance(r.world.now())
	r.checker.Restored()
	for _, saved := range backup {
		if saved.GetDeletionTimestamp() == nil {
			// Kubernetes creates a ServiceAccount and a ConfigMap in every namespace.
			require.NoError(r, client.IgnoreAlreadyExists(r.Kube.Create(r.Context(), restored(saved, r.Namespace))))
		}
	}
	r.startOperator()
}

// list returns the objects of a kind such as "v1 Secret".
func (r *run) list(kind string, options ...client.ListOption) []unstructured.Unstructured {
	apiVersion, name, _ := strings.Cut(kind, " ")
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": apiVersion, "kind": name + "List"}}
	require.NoError(r, r.Kube.List(r.Context(), list, append(options, client.InNamespace(r.Namespace))...))
	return list.Items
}

// restored returns an object as Velero restores it: with labels and annotations, and without UID, owners and status.
func restored(saved unstructured.Unstructured, namespace string) *unstructured.Unstructured {
	object := saved.DeepCopy()
	delete(object.Object, "metadata")
	delete(object.Object, "status")
	object.SetNamespace(namespace)
	object.SetName(saved.GetName())
	object.SetLabels(saved.GetLabels())
	object.SetAnnotations(saved.GetAnnotations())
	if object.GetKind() == "PersistentVolumeClaim" {
		unstructured.RemoveNestedField(object.Object, "spec", "volumeName")
		object.SetAnnotations(nil)
	}
	if address, _, _ := unstructured.NestedString(object.Object, "spec", "clusterIP"); address != "None" {
		unstructured.RemoveNestedField(object.Object, "spec", "clusterIP")
		unstructured.RemoveNestedField(object.Object, "spec", "clusterIPs")
	}
	return object
}
