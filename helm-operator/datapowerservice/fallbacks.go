// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Fallbacks offers each recorded spec with the present operation fields, such as replicas. The same spec with
// the recorded operation fields comes next, because a present one may be the user's mistake.
func (r *operatorRun) Fallbacks(ctx context.Context, in kind.Staging) ([]kind.Fallback, error) {
	revisions, err := r.stager.Recorded(ctx, in)
	if err != nil {
		return nil, err
	}
	present, _ := r.cr.Object["spec"].(map[string]any)
	var fallbacks []kind.Fallback
	for _, revision := range revisions {
		var recorded, newest map[string]any
		err := errors.Join(utiljson.Unmarshal(revision.Spec, &recorded),
			utiljson.Unmarshal(r.stager.Record().Desired.Spec, &newest))
		if err != nil {
			return nil, fmt.Errorf("decode the spec in the rollout record: %w", err)
		}
		recorded = fieldclass.WithOperationsOf(recorded, newest)
		if kept := expose.WithPortsOf(newest["expose"], recorded["expose"]); kept != nil {
			recorded["expose"] = kept
		}
		plain := r.fallback(revision, recorded)
		if operated := fieldclass.WithOperationsOf(recorded, present); !reflect.DeepEqual(operated, recorded) {
			withOperations := r.fallback(revision, operated)
			withOperations.Baseline = plain.Resource
			fallbacks = append(fallbacks, withOperations)
		}
		fallbacks = append(fallbacks, plain)
	}
	return fallbacks, nil
}

func (r *operatorRun) fallback(revision rolloutrecord.Revision, spec map[string]any) kind.Fallback {
	other := r.kind.newOperatorRun(withSpec(r.cr, spec), r.cluster)
	return kind.Fallback{
		Resource: withSpec(r.cr, renderableSpec(r.source.config, spec, revision)),
		Run:      fallbackRun{operatorRun: other, spec: spec, recorded: revision},
	}
}

// withSpec returns a service with another spec. The result shares all other fields.
func withSpec(cr *unstructured.Unstructured, spec map[string]any) *unstructured.Unstructured {
	fields := maps.Clone(cr.Object)
	fields["spec"] = spec
	return &unstructured.Unstructured{Object: fields}
}

// fallbackRun deploys a recorded revision. Its resource has the spec of the fallback.
type fallbackRun struct {
	*operatorRun
	spec     map[string]any
	recorded rolloutrecord.Revision
}

// Values needs no inputs. The chart renders a pod template with placeholders, which the stager replaces. So the hash of
// the recorded template stands in for the names of its files. The chart recognises a fallback by that reference.
func (r fallbackRun) Values(ctx context.Context) (_ map[string]any, err error) {
	if r.service, err = r.source.decode(r.cr); err != nil {
		return nil, err
	}
	found, err := r.readFacts(ctx)
	if err != nil {
		return nil, err
	}
	if r.values, err = r.clusterValues(ctx, found); err != nil {
		return nil, err
	}
	hashes := map[string]any{revision.RecordName(r.service.Name): r.recorded.Hash}
	r.values["references"] = map[string]any{"configMaps": hashes}
	names := struct {
		Leftovers []string `json:"leftovers,omitempty"`
	}{found.leftovers}
	// The chart does not get these containers, but the pods may have them.
	if len(r.service.Spec.ExtraInitContainers) > 0 {
		names.Leftovers = append(names.Leftovers, "HorizontalPodAutoscaler")
	}
	r.values["revision"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(&names)
	return r.values, err
}

func (r fallbackRun) Stage(
	ctx context.Context, in kind.Staging, rendered kind.Objects,
) (kind.Objects, kind.Commit, error) {
	if err := keepFixedFields(rendered, r.spec, r.stager.Record()); err != nil {
		return nil, nil, err
	}
	in.Resource = r.cr
	deployment := r.deployment(rendered)
	deployment.Recorded = &r.recorded
	return r.stage(ctx, in, deployment)
}

func (r *operatorRun) Repair(context.Context, map[string]any) (kind.Run, error) {
	return repairRun{r}, nil
}

// repairRun stages the objects of the last deployment with the last assembly, because the present inputs are unusable.
type repairRun struct{ *operatorRun }

func (r repairRun) Stage(
	ctx context.Context, in kind.Staging, rendered kind.Objects,
) (_ kind.Objects, _ kind.Commit, err error) {
	if r.service, err = r.source.decode(r.cr); err != nil {
		return nil, nil, err
	}
	monitor, err := r.readMonitor(ctx)
	if err != nil {
		return nil, nil, err
	}
	return r.stage(ctx, in, rollouts.Deployment{
		Service: r.service, Rendered: rendered, Assembly: r.cache.assembly.Last,
		IsMonitored: monitor["peering"] == true, IsRepair: true,
	})
}
