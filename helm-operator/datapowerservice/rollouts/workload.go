// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// statefulSetFor returns the StatefulSet to apply. The UID makes the write fail if the observed StatefulSet was deleted
// in the meantime, because a new StatefulSet needs another plan.
func (s *Stager) statefulSetFor(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, plan rolloutstate.Plan,
	observed *appsv1.StatefulSet,
) (*unstructured.Unstructured, error) {
	set, err := rolloutrecord.StatefulSetFor(record, plan)
	if err != nil {
		return nil, err
	}
	enforcePlan(set, plan, observed, in.Ignored)
	if observed != nil {
		set.SetUID(observed.UID)
	}
	if err := s.suspendRules(ctx, in, set, record, plan, observed); err != nil {
		return nil, err
	}
	return set, nil
}

// keepScale gives a new StatefulSet of an autoscaled service enough replicas for the pods of its predecessor.
// Kubernetes would otherwise scale it to one. The next write hands the field over to the autoscaler. The same number
// applies if an ignore-drift rule leaves the replicas to others.
func keepScale(set *unstructured.Unstructured, pods []rolloutstate.Pod, ignored apply.Ignored) error {
	if len(pods) == 0 {
		return nil
	}
	var replicas int64
	for _, pod := range pods { // A lost pod must not scale a running one away.
		replicas = max(replicas, int64(pod.Ordinal())+1)
	}
	if _, isRendered, _ := unstructured.NestedFieldNoCopy(set.Object, "spec", "replicas"); isRendered {
		predecessor := map[string]any{"spec": map[string]any{"replicas": replicas}}
		replicas = ignored.ReplicasAfter(set, &unstructured.Unstructured{Object: predecessor})
	}
	return unstructured.SetNestedField(set.Object, replicas, "spec", "replicas")
}

// revisionIn returns the revision with the pod template of a rendered StatefulSet.
func revisionIn(set *unstructured.Unstructured) (rolloutrecord.Revision, error) {
	template, _, _ := unstructured.NestedFieldNoCopy(set.Object, "spec", "template")
	encoded, err := json.Marshal(template)
	if err != nil {
		return rolloutrecord.Revision{}, fmt.Errorf("encode the rendered pod template: %w", err)
	}
	return rolloutrecord.NewRevision(encoded), nil
}

func workloadIn(rendered []*unstructured.Unstructured, service string) int {
	return slices.IndexFunc(rendered, func(u *unstructured.Unstructured) bool {
		return u.GroupVersionKind().GroupKind() == statefulSetKind && u.GetName() == service
	})
}
