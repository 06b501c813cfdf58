// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
)

var errNoStatefulSet = errors.New("the chart renders no StatefulSet with the name of the service")

// isForeign reports whether the gateways are still those of another operator.
func (f Facts) isForeign() bool { return f.Foreign.AwaitMove() }

func (f Facts) isWorkload(u *unstructured.Unstructured) bool { return apply.RefOf(u) == f.workload() }

// adoptingSet returns the StatefulSet that would adopt the pods of another operator. Its replicas are always set.
func (f Facts) adoptingSet() (*appsv1.StatefulSet, error) {
	at := slices.IndexFunc(f.Staged.Objects, f.isWorkload)
	if at < 0 {
		return nil, errNoStatefulSet
	}
	set := &appsv1.StatefulSet{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(f.Staged.Objects[at].Object, set); err != nil {
		return nil, fmt.Errorf("decode the rendered StatefulSet: %w", err)
	}
	if set.Spec.Replicas == nil || f.isAutoscaled() { // The operator sees the old pods only once they have its label.
		set.Spec.Replicas = new(max(f.Staged.Observation.Replicas, f.Foreign.NeededReplicas()))
	}
	return set, nil
}

// isAutoscaled reports whether the chart leaves the number of gateways to an autoscaler.
func (f Facts) isAutoscaled() bool {
	at := slices.IndexFunc(f.Rendered, f.isWorkload)
	if at < 0 {
		return false
	}
	_, hasReplicas, _ := unstructured.NestedFieldNoCopy(f.Rendered[at].Object, "spec", "replicas")
	return !hasReplicas
}

// trialObjects returns the staged objects for the dry runs of a move. The StatefulSet gets another name, because its
// own name is taken until the move.
func (f Facts) trialObjects() []*unstructured.Unstructured {
	objects := slices.Clone(f.Staged.Objects)
	if at := slices.IndexFunc(objects, f.isWorkload); at >= 0 {
		objects[at] = objects[at].DeepCopy()
		objects[at].SetName("move-" + datapower.ShortHash(f.Service.Name))
		objects[at].SetUID("")
	}
	return objects
}

// checkNewPods asks whether the namespace admits the new pods. It treats the move as an update of the old StatefulSet,
// so that a quota counts each old pod only until its replacement.
func (f Facts) checkNewPods(ctx context.Context, cluster client.Client) error {
	set, err := f.adoptingSet()
	if err != nil {
		return err
	}
	old := f.Foreign.Set
	set.ObjectMeta = old.ObjectMeta
	set.Spec.Selector = old.Spec.Selector
	// No pod is admitted before its ServiceAccount exists, and the operator creates ours only during the move.
	set.Spec.Template.Spec.ServiceAccountName = old.Spec.Template.Spec.ServiceAccountName
	return successor.Check(ctx, cluster, cluster, set, &old.Spec.Template.Spec)
}

// Successor returns the gateways that would replace those of another operator. The caller adds what the facts lack.
func (f Facts) Successor() (move.Successor, error) {
	set, err := f.adoptingSet()
	if err != nil {
		return move.Successor{}, err
	}
	set.Spec.Replicas = new(f.gateways())
	return move.Successor{
		Set: *set, Rendered: f.Rendered, Revision: f.Staged.Record.Desired,
		LacksMonitoring: f.DefinesPeering && !f.IsMonitored,
	}, nil
}
