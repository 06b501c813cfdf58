// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// previewRun is a [run] of `kubectl datapower render` or `plan`. It writes nothing.
type previewRun struct{ *run }

// newPreviewRun returns a preview that starts without a cache. Only a plan needs a stager that can read.
func (v Values) newPreviewRun(stager rollouts.Stager, cr *unstructured.Unstructured, from kind.Cluster) previewRun {
	return previewRun{newRun(v, stager, &serviceCache{}, cr, from)}
}

// Preview returns the chart value operator for a service, and stores nothing.
func (v Values) Preview(
	ctx context.Context, cr *unstructured.Unstructured, cluster kind.Cluster,
) (map[string]any, error) {
	return v.newPreviewRun(rollouts.Stager{}, cr, cluster).Values(ctx)
}

// WithoutInputs is [Values.Preview] without the Secrets and ConfigMaps. It names no revision.
func (v Values) WithoutInputs(
	ctx context.Context, cr *unstructured.Unstructured, cluster kind.Cluster,
) (_ map[string]any, err error) {
	r := v.newPreviewRun(rollouts.Stager{}, cr, cluster)
	if r.service, err = v.decode(cr); err != nil {
		return nil, err
	}
	found, err := r.readFacts(ctx)
	if err != nil {
		return nil, err
	}
	return r.clusterValues(ctx, found)
}

// Values needs no key, because a new or paused service has none.
func (r previewRun) Values(ctx context.Context) (map[string]any, error) {
	if err := r.readSpec(ctx); err != nil {
		return nil, err
	}
	in := r.inputs()
	in.Offline = true
	assembled, err := r.assemble(ctx, in, "")
	if err != nil {
		return nil, err
	}
	found, err := r.readFacts(ctx)
	if err != nil {
		return nil, err
	}
	return r.accept(ctx, assembled, found)
}

func (r previewRun) readFacts(ctx context.Context) (facts, error) {
	monitor, err := r.getMonitor(ctx)
	if err != nil {
		return facts{}, err
	}
	found := facts{monitor: r.monitorValues(monitor)}
	paths := claims.PersistentPaths(&r.service.Spec)
	if len(paths) == 0 {
		return found, nil
	}
	record := r.stager.Record()
	listed, err := r.cluster.List(ctx, claimKind, r.service.Namespace)
	if apierrors.IsForbidden(err) { // A preview needs no permission for claims.
		record = r.unsealedRecord(ctx)
	} else if err != nil {
		return found, err
	}
	all := make([]metav1.PartialObjectMetadata, len(listed))
	for i, claim := range listed {
		all[i].ObjectMeta = metav1.ObjectMeta{
			Namespace: claim.GetNamespace(), Name: claim.GetName(), Labels: claim.GetLabels(),
		}
	}
	list := func() ([]metav1.PartialObjectMetadata, error) { return all, nil }
	found.claimNames, err = claims.NamesOf(r.service.Name, paths, record, list)
	found.hasLegacyVolumes = claims.HasLegacyLabel(r.service, found.claimNames, all)
	return found, err
}

// unsealedRecord returns the rollout record without checking its seal. The result is empty if that fails.
func (r previewRun) unsealedRecord(ctx context.Context) rolloutrecord.Record {
	ref := assembly.Reference(revision.ConfigMap, revision.RecordName(r.service.Name))
	if content, _ := r.cluster.Content(ctx, ref, r.service.Namespace); content == nil {
		return rolloutrecord.Record{}
	}
	data, _ := r.cluster.Data(ctx, ref, r.service.Namespace)
	record, _ := rolloutrecord.DecodeRecord(data[rolloutrecord.RecordKey])
	return record
}
