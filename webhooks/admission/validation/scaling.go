package validation

import (
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// Methods of autoscaling.
const (
	horizontal = "HPA"
	vertical   = "VPA"
)

// Modes of updates.
const (
	manual    = "manual"
	automatic = "automatic"
)

func (f *findings) scaling(spec *v1beta3.DataPowerServiceSpec) {
	f.updateStrategy(spec.UpdateStrategy, specPath.Child("updateStrategy"))
	f.surge(spec, specPath.Child("updateStrategy", "maxSurge"))
	scaling, path := spec.PodAutoScaling, specPath.Child("podAutoScaling")
	if scaling == nil {
		return
	}
	if scaling.HPA != nil {
		f.hpa(scaling, path.Child("hpa"))
	}
	if scaling.VPA != nil {
		f.vpa(spec, path.Child("vpa"))
	}
}

func (f *findings) hpa(scaling *v1beta3.PodAutoScaling, path *field.Path) {
	cpu, memory := scaling.HPA.TargetCPUUtilizationPercentage, scaling.HPA.TargetMemoryUtilizationPercentage
	switch {
	case scaling.Method != horizontal:
		f.warn(path, "has no effect: method is not HPA")
	case (cpu != nil || memory != nil) && orEmpty(cpu) == 0 && orEmpty(memory) == 0:
		f.invalid(path, "must have a target above 0 for CPU or memory: 0 disables a target")
	}
}

func (f *findings) vpa(spec *v1beta3.DataPowerServiceSpec, path *field.Path) {
	requests := orEmpty(orEmpty(spec.Resources).Requests)
	f.notBelow(path.Child("maxAllowedCPU"), spec.PodAutoScaling.VPA.MaxAllowedCPU, requests.CPU, "requests.cpu")
	f.notBelow(path.Child("maxAllowedMemory"), spec.PodAutoScaling.VPA.MaxAllowedMemory, requests.Memory, "requests.memory")
	switch {
	case spec.PodAutoScaling.Method != vertical:
		f.warn(path, "has no effect: method is not VPA")
	case spec.PodAutoScaling.VPA.ScalesNothing():
		f.warn(path, "scales nothing: set maxAllowedCPU, maxAllowedMemory or both")
	}
}

func (f *findings) notBelow(path *field.Path, most, request *resource.Quantity, name string) {
	if most != nil && !most.IsZero() && (most.Sign() < 0 || request != nil && most.Cmp(*request) < 0) {
		f.invalid(path, "must not be below resources."+name+", which is the lower bound: raise it")
	}
}

func (f *findings) updateStrategy(strategy *v1beta3.UpdateStrategy, path *field.Path) {
	if strategy == nil {
		return
	}
	if strategy.Mode == automatic && strategy.Partition != nil {
		f.warn(path.Child("partition"), "has no effect: mode is automatic")
	}
	if strategy.Mode == manual && strategy.RolloutHistoryLimit != nil {
		f.warn(path.Child("rolloutHistoryLimit"), "has no effect: mode is manual")
	}
}

func (f *findings) surge(spec *v1beta3.DataPowerServiceSpec, path *field.Path) {
	if !rolloutstate.AsksForSurge(spec) {
		return
	}
	for _, conflict := range rolloutstate.SurgeConflicts(spec) {
		f.forbidden(path, "cannot be combined with "+conflict+": set maxSurge to 0")
	}
}
