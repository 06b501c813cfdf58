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
// would reject a service that relies on them.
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
	return nil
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
	fillService(v1beta3.GroupVersion.Version, spec, d, false)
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
