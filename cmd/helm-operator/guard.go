package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/lru"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// reasonInvalid is the condition reason for a resource that the admission webhook would reject.
const reasonInvalid = "Invalid"

// guard blocks resources that the admission webhook would reject, with the webhook's own functions. The webhook may not
// be registered, and the resource may be older than a rule.
type guard struct {
	values.Source
	defaults defaults.Defaults
	config   *config.Service
	// checked has digests of the latest valid resources. One change of a spec causes several reconciles.
	checked *lru.Cache
}

// maxChecked covers the resources that are in flight.
const maxChecked = 1024

// newGuard returns a guard for next with the defaults and the catalogue of DataPowerService.
func newGuard(next values.Source, service *config.Service) (*guard, error) {
	defaults, err := defaults.FromValues(service.Values)
	if err != nil {
		return nil, err
	}
	return &guard{Source: next, defaults: defaults, config: service, checked: lru.New(maxChecked)}, nil
}

// Values implements values.Source. Messages contain field paths, never values.
func (g *guard) Values(ctx context.Context, cr *unstructured.Unstructured, cluster values.Cluster) (map[string]any, error) {
	inputs, err := json.Marshal([]any{cr.GetName(), cr.GetAnnotations(), cr.Object["spec"]})
	if err != nil {
		return nil, fmt.Errorf("encode the resource: %w", err)
	}
	key := sha256.Sum256(inputs)
	if _, valid := g.checked.Get(key); !valid {
		if problems := g.problems(cr); len(problems) > 0 {
			return nil, &values.BlockedError{Reason: reasonInvalid, Message: strings.Join(problems, "; ")}
		}
		g.checked.Add(key, nil)
	}
	return g.Source.Values(ctx, cr, cluster)
}

// problems returns the validation errors of the effective spec. The next source reports resources that do not decode.
func (g *guard) problems(cr *unstructured.Unstructured) []string {
	stored, _ := cr.Object["spec"].(map[string]any)
	spec, err := g.config.EffectiveSpec(stored)
	if err != nil {
		return nil
	}
	// The chart values may have an empty map for a field whose content the API requires, such as "odTracing: {}".
	maps.DeleteFunc(spec, func(name string, value any) bool {
		fields, isMap := value.(map[string]any)
		return isMap && len(fields) == 0 && stored[name] == nil
	})
	filled := cr.DeepCopy()
	filled.Object["spec"] = runtime.DeepCopyJSON(spec)
	if err := defaults.Object(filled.Object, g.defaults); err != nil {
		return nil
	}
	svc := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(filled.Object, svc); err != nil {
		return nil
	}
	found, _ := validation.Stored(svc, g.config.Catalogue)
	var problems []string
	for _, problem := range found {
		problems = append(problems, problem.Error())
	}
	return problems
}
