// Package guard blocks the services that the admission webhook would reject, with the webhook's own functions. The
// webhook may not be registered, and a service may be older than a rule.
package guard

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// Guard validates services.
type Guard struct {
	defaults defaults.Defaults
	config   *config.Service
}

// New returns a guard with the defaults and the catalogue of DataPowerService.
func New(service *config.Service) (*Guard, error) {
	defaults, err := defaults.FromValues(service.Values)
	return &Guard{defaults: defaults, config: service}, err
}

// Validate returns a *kind.BlockedError for an invalid service. Messages contain field paths, never values.
func (g *Guard) Validate(cr *unstructured.Unstructured) error {
	var problems []string
	for _, problem := range g.problems(cr) {
		problems = append(problems, problem.Error())
	}
	if len(problems) > 0 {
		return &kind.BlockedError{Reason: datapower.ReasonInvalid, Message: strings.Join(problems, "; ")}
	}
	return nil
}

// ValidateRecorded checks spec.expose.ports in the chart values of a record, because a tenant may not write routes.
// The chart's schema checks the other fields, so that a newer rule stops no operation.
func (g *Guard) ValidateRecorded(recorded map[string]any) error {
	cr := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"expose": recorded["expose"]}}}
	cr.SetGroupVersionKind(v1beta3.GroupVersion.WithKind("DataPowerService"))
	isElsewhere := func(problem *field.Error) bool { return !strings.HasPrefix(problem.Field, "spec.expose.ports") }
	return slices.DeleteFunc(g.problems(cr), isElsewhere).ToAggregate()
}

// problems returns the validation errors of the effective spec. The step Values reports decoding errors.
func (g *Guard) problems(cr *unstructured.Unstructured) field.ErrorList {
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
	if _, isOwn, _ := unstructured.NestedFieldNoCopy(stored, "updateStrategy", "maxSurge"); !isOwn {
		// A chart value applies only to the services that allow it, so it makes no service invalid.
		unstructured.RemoveNestedField(filled.Object, "spec", "updateStrategy", "maxSurge")
	}
	if err := defaults.Object(filled.Object, g.defaults); err != nil {
		return nil
	}
	svc := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(filled.Object, svc); err != nil {
		return nil
	}
	found, _ := validation.Stored(svc, g.config.Catalogue)
	found = append(found, validation.Mounts(svc, nil)...)
	unfit, _ := validation.Exposure(svc, nil)
	found = append(found, unfit...)
	config.NameChartValues(found, stored, spec)
	return found
}
