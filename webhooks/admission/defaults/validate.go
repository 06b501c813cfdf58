package defaults

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// Validate returns [ErrMalformed] if a configuration has defaults that do not fit the API, or with which admission
// would reject a service that relies on them. If only the effective spec of such a service is invalid, the error also
// wraps [config.Mistakes].
func Validate(service *config.Service) error {
	d, err := FromValues(service.Values)
	if err != nil {
		return err
	}
	for _, use := range slices.Sorted(maps.Keys(d.typed.Resources)) {
		if err := admitMinimal(use, d, service.Catalogue); err != nil {
			return fmt.Errorf("%w: a service with license.use %s and these defaults would be rejected: %w", ErrMalformed, use, err)
		}
	}
	if err := admitMonitor(service.MonitorDefaults()); err != nil {
		return fmt.Errorf("%w: a DataPowerMonitor with defaults.monitor would be rejected: %w", ErrMalformed, err)
	}
	if mistakes := mistakesOf(service, d); len(mistakes) > 0 {
		return fmt.Errorf("%w: %w", ErrMalformed, mistakes)
	}
	return nil
}

// mistakesOf validates the chart values that are [unwritten], which only the effective spec of a service has.
func mistakesOf(site *config.Service, d Defaults) config.Mistakes {
	spec := config.MinimalServiceSpec(site.Values)
	delete(spec, "replicas")
	spec["expose"] = map[string]any{ // All chart values of expose apply to this type.
		"type": "LoadBalancer", "ports": []any{map[string]any{"name": "trial", "port": int64(8080)}},
	}
	fillService(v1beta3.GroupVersion.Version, spec, d, hiddenFields{})
	service, err := site.Decode(&unstructured.Unstructured{Object: map[string]any{"spec": spec}})
	if err != nil {
		return nil // Loading the configuration has checked the types of the values.
	}
	service.Name = "trial"
	if strategy := service.Spec.UpdateStrategy; strategy != nil {
		strategy.MaxSurge = nil // The chart value applies only to the services that allow it.
	}
	found, _ := validation.Stored(service, site.Catalogue)
	found = append(found, validation.Mounts(service, nil)...)
	return config.Mistakes(slices.DeleteFunc(found, func(e *field.Error) bool { return !isUnwritten(e.Field) }))
}

// isUnwritten reports whether the field of a validation error belongs to an [unwritten] chart value.
func isUnwritten(name string) bool {
	return slices.ContainsFunc(unwritten, func(path []string) bool {
		return strings.HasPrefix(name, "spec."+strings.Join(path, "."))
	})
}

// admitMonitor validates the spec of the default monitor. An invalid monitor would block every service.
func admitMonitor(spec map[string]any) error {
	if len(spec) == 0 {
		return nil
	}
	written, monitor := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}, &v1beta2.DataPowerMonitor{}
	written.SetGroupVersionKind(v1beta2.GroupVersion.WithKind(monitorKind))
	written.SetName("trial")
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(written.Object, monitor); err != nil {
		return err
	}
	found, _ := validation.Monitor(monitor, nil, false)
	return append(found, validation.Written(written)...).ToAggregate()
}

// admitMinimal defaults and validates a service that takes all it can from the defaults.
func admitMinimal(use string, d Defaults, catalogue *config.Catalogue) error {
	spec := map[string]any{"license": map[string]any{"accept": true, "use": use}, "healthCheck": map[string]any{}}
	fillService(v1beta3.GroupVersion.Version, spec, d, hiddenFields{})
	setDefault(spec, "version", "10.6.0.11")
	service := &v1beta3.DataPowerService{}
	service.Name = "trial"
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(spec, &service.Spec); err != nil {
		return err
	}
	found, _ := validation.Stored(service, catalogue)
	// Each service can supply what is missing, and has a licence of its own.
	return slices.DeleteFunc(found, func(e *field.Error) bool {
		return e.Type == field.ErrorTypeRequired || strings.HasPrefix(e.Field, "spec.license")
	}).ToAggregate()
}
