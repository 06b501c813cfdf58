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

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/expose"
	"github.com/datapower-operator/datapower-operator/internal/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// fallbacks is the hook Fallbacks. It offers each recorded spec with the present operation fields, such as replicas.
// The same spec with the recorded operation fields comes next, because a present one may be the user's mistake.
func (s services) fallbacks(ctx context.Context, in values.Staging) ([]values.Fallback, error) {
	revisions, err := s.Recorded(ctx, in)
	if err != nil {
		return nil, err
	}
	present, _ := in.Resource.Object["spec"].(map[string]any)
	var fallbacks []values.Fallback
	for _, revision := range revisions {
		var recorded, newest map[string]any
		err := errors.Join(utiljson.Unmarshal(revision.Spec, &recorded),
			utiljson.Unmarshal(s.Record(in.Resource).Desired.Spec, &newest))
		if err != nil {
			return nil, fmt.Errorf("decode the spec in the rollout record: %w", err)
		}
		recorded = fieldclass.WithOperationsOf(recorded, newest)
		if kept := expose.WithPortsOf(newest["expose"], recorded["expose"]); kept != nil {
			recorded["expose"] = kept
		}
		plain := s.fallback(in, revision, recorded)
		if operated := fieldclass.WithOperationsOf(recorded, present); !reflect.DeepEqual(operated, recorded) {
			withOperations := s.fallback(in, revision, operated)
			withOperations.Baseline = plain.Resource
			fallbacks = append(fallbacks, withOperations)
		}
		fallbacks = append(fallbacks, plain)
	}
	return fallbacks, nil
}

func (s services) fallback(in values.Staging, revision rolloutstate.Revision, spec map[string]any) values.Fallback {
	cr := &unstructured.Unstructured{Object: maps.Clone(in.Resource.Object)}
	cr.Object["spec"] = spec
	return values.Fallback{
		Resource: cr,
		Values: func(ctx context.Context) (map[string]any, error) {
			return s.recordedValues(ctx, cr, in.Cluster, revision)
		},
		Stage: func(ctx context.Context, in values.Staging, rendered []*unstructured.Unstructured) (
			[]*unstructured.Unstructured, func(context.Context) error, error,
		) {
			in.Resource = cr
			return s.StageRecorded(ctx, in, rendered, revision)
		},
	}
}

// recordedValues is [Values.Values] without the inputs. The chart renders a pod template with placeholders, which the
// stager replaces. So the hash of the recorded template stands in for the names of its files.
func (s services) recordedValues(
	ctx context.Context, cr *unstructured.Unstructured, cluster values.Cluster, revision rolloutstate.Revision,
) (map[string]any, error) {
	svc, err := s.decode(cr)
	if err != nil {
		return nil, err
	}
	out, err := s.clusterValues(ctx, svc, cluster)
	if err != nil {
		return nil, err
	}
	out["references"] = map[string]any{"configMaps": map[string]any{rolloutstate.RecordName(svc.Name): revision.Hash}}
	if !s.takesRevision() {
		return out, nil
	}
	var names struct {
		Leftovers []string `json:"leftovers,omitempty"`
	}
	if names.Leftovers, err = s.leftovers(ctx, svc); err != nil {
		return nil, err
	}
	out["revision"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(&names)
	return out, err
}
