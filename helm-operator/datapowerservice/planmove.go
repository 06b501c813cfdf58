// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// prepareMove returns nil unless the service awaits its move. It sets f.Foreign, and lets the run see the origin and
// the objects that the operator will see after the hand-over.
func (r previewRun) prepareMove(ctx context.Context, f *forecast.Facts, isMove bool) (*move.Move, error) {
	cluster := r.stager.Live
	key := client.ObjectKeyFromObject(r.cr)
	set := &appsv1.StatefulSet{}
	if err := cluster.Get(ctx, key, set); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the StatefulSet: %w", err)
	}
	if hasAllPods := foreign.IsOurs(set) && set.Status.Replicas >= rolloutstate.ReplicasOf(set); hasAllPods {
		return nil, nil
	}
	origin, err := foreign.CachedOrigin(ctx, cluster, f.Service)
	if err != nil {
		return nil, err
	}
	old, err := foreign.Find(ctx, cluster, key, ptr.Deref(f.Service.Spec.Replicas, v1beta3.DefaultReplicas))
	mayNotGetPods := apierrors.IsForbidden(err) && old.Set == nil // The role of a pipeline only lists pods.
	if err != nil && !mayNotGetPods {
		return nil, err
	}
	origin.Gateways = old
	r.origin = &origin
	userAsksForMove := isMove && origin.Standing() != foreign.Ours && !origin.HasOwnSet
	if !origin.NeedsMigrate() && !userAsksForMove {
		return nil, nil
	}
	origin.IsHandedOver = true
	f.Foreign = old
	moving, err := move.Prepare(ctx, cluster, f.Service, old)
	if err != nil {
		return nil, err
	}
	after := moving.After()
	r.stager.Cached = after
	r.stager.Live = after
	r.cluster = references.NewReader(after, after)
	return moving, nil
}

func (r previewRun) compareMove(ctx context.Context, moving *move.Move, f forecast.Facts) (*move.Result, error) {
	next, err := f.Successor()
	if err != nil {
		return nil, err
	}
	next.Inputs = r.cluster
	next.Catalogue = r.source.config.Catalogue
	next.Now = time.Now()
	result, err := moving.Compare(ctx, next)
	return &result, err
}
