// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// This file completes the rollout records of release 0.0.4, whose revisions lack the settings of their peerings. A
// revision that was recovered from running pods lacks these settings too.

// readPeerings returns [rolloutrecord.Observation.Peerings]. The Secrets of each incomplete revision are read once.
func (s *Stager) readPeerings(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record,
) (map[string][]membership.Settings, error) {
	byHash := map[string][]membership.Settings{}
	for _, known := range record.Revisions() {
		if !rolloutrecord.LacksPeerings(known) {
			continue
		}
		key, err := assembly.SealKey(ctx, in.Resource, in.Cluster)
		if err != nil || key == "" {
			return nil, err
		}
		parts, err := s.partsOf(ctx, in.Resource, known)
		if err != nil {
			return nil, err
		}
		peerings, err := gatewayconfig.ReadPeerings(ctx, parts, assembly.Hasher(key))
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err != nil {
			log.FromContext(ctx).V(1).Info("The peerings of a revision are unknown", "revision", known.Name)
		}
		known.Peerings = append([]membership.Settings{}, peerings...) // Unlike nil, an empty list is not read again.
		byHash[known.Hash] = withFirmware(known).Peerings
	}
	return byHash, nil
}

// partsOf returns the data of the Secrets that the gateways of a revision start from. It leaves out lost Secrets.
func (s *Stager) partsOf(ctx context.Context, cr client.Object, r rolloutrecord.Revision) (map[string][]byte, error) {
	template, err := r.PodTemplate()
	if err != nil {
		return nil, err
	}
	volumes := slices.DeleteFunc(template.Spec.Volumes, func(v corev1.Volume) bool { return v.Name != revision.Volume })
	parts := map[string][]byte{}
	for _, ref := range revision.NamedBy(nil, &corev1.PodSpec{Volumes: volumes}) {
		if ref.Kind != revision.Secret || !revision.IsName(cr.GetName(), ref.Name) {
			continue
		}
		secret := &corev1.Secret{}
		err := s.Live.Get(ctx, client.ObjectKey{Namespace: cr.GetNamespace(), Name: ref.Name}, secret)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
		maps.Copy(parts, secret.Data)
	}
	return parts, nil
}
