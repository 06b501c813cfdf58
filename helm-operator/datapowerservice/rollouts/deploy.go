// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// Deployment is the result of the chart, and what the chart's values were made from.
type Deployment struct {
	// Service has the effective spec.
	Service  *v1beta3.DataPowerService
	Rendered []*unstructured.Unstructured
	// Assembly describes the files that the rendered pod template names.
	Assembly assembly.Result
	// Recorded, unless nil, is a revision of [Stager.Recorded]. It replaces the rendered pod template and Assembly.
	Recorded *rolloutrecord.Revision
	// IsMonitored is true if the monitor of the service watches gateway peering.
	IsMonitored bool
	// IsRepair is true if the objects were rendered from earlier values. The desired revision then stays.
	IsRepair bool
}

// isCurrent reports whether the objects were rendered from the present spec and inputs.
func (d Deployment) isCurrent() bool { return d.Recorded == nil && !d.IsRepair }

// Staged has the objects for the present stage of a rollout, and what they were decided from.
type Staged struct {
	Objects     []*unstructured.Unstructured
	Record      rolloutrecord.Record
	Observation rolloutrecord.Observation
	// Set is the live StatefulSet, or nil.
	Set *appsv1.StatefulSet
}

// Stage returns the objects to apply, and the record that [Stager.Save] must write before the StatefulSet is written.
func (s *Stager) Stage(ctx context.Context, in kind.Staging, d Deployment) (Staged, error) {
	in.IsCurrent = d.isCurrent()
	return s.stage(ctx, in, d)
}

// Predict returns what [Stager.Stage] would decide. It takes no place, and the result must not be saved.
func (s *Stager) Predict(ctx context.Context, in kind.Staging, d Deployment) (Staged, error) {
	in.IsCurrent = false
	return s.stage(ctx, in, d)
}

// stage reads, decides and renders the present stage of the rollout. It writes nothing.
func (s *Stager) stage(ctx context.Context, in kind.Staging, d Deployment) (Staged, error) {
	if workloadIn(d.Rendered, in.Resource.GetName()) < 0 { // An administrator's copy of the chart may use another name.
		return Staged{Objects: d.Rendered}, nil
	}
	in.IsRefused = !d.isCurrent()
	if err := s.Load(ctx, in); err != nil { // The key of a new service did not exist at the first attempt.
		return Staged{}, err
	}
	if err := s.refuseHeldBack(ctx, in, d); err != nil {
		return Staged{}, err
	}
	set, err := s.newestSet(ctx, in)
	if err != nil {
		return Staged{}, err
	}
	record, observed, err := s.observe(ctx, in, set)
	if err != nil {
		return Staged{}, err
	}
	observed.Writes = writesOf(in)
	var change *rolloutrecord.Change
	if !d.IsRepair || record.StatefulSet == nil {
		change, err = s.changeOf(ctx, in, d, record, observed)
		if err != nil {
			return Staged{}, err
		}
		observed.Replicas = desiredReplicas(change.StatefulSet, set, in.Ignored)
	}

	record, plan, err := s.decide(ctx, in, record, observed, change)
	if err != nil {
		return Staged{}, err
	}

	objects, err := support.Apply(*record.Arranged, d.Service, d.Rendered, in.Render)
	if err != nil {
		return Staged{}, err
	}
	workload, err := s.statefulSetFor(ctx, in, record, plan, set)
	if err != nil {
		return Staged{}, err
	}
	if set == nil {
		if err := keepScale(workload, observed.Pods, in.Ignored); err != nil {
			return Staged{}, err
		}
	}
	objects[workloadIn(objects, in.Resource.GetName())] = workload
	return Staged{Objects: objects, Record: record, Observation: observed, Set: set}, nil
}

// writesOf says which objects a deployment can write.
func writesOf(in kind.Staging) rolloutrecord.Writes {
	service := apply.Ref{GroupKind: schema.GroupKind{Kind: "Service"}, Name: in.Resource.GetName()}
	namesPorts := func(ref apply.Ref) bool { return strings.HasSuffix(ref.Group, "networking.k8s.io") }
	switch {
	case slices.Contains(in.LeftOut, service):
		return rolloutrecord.AllButService
	case slices.ContainsFunc(in.LeftOut, namesPorts):
		return rolloutrecord.AllButRoutes
	}
	return rolloutrecord.AllObjects
}
