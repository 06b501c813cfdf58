// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

var (
	monitorKind = v1beta2.GroupVersion.WithKind("DataPowerMonitor").GroupKind()
	fieldPath   = regexp.MustCompile(`\b(spec|metadata)(\.[\w\[\]]+)+`)
)

// pathIn returns the first field that a message names.
func pathIn(message string) string { return fieldPath.FindString(message) }

// admit checks a service as the API server and the webhooks check a new one. The first result is nil for an invalid
// service, and the second for a service that cannot be decoded.
func (l *Linter) admit(object manifest.Object) (*unstructured.Unstructured, *v1beta3.DataPowerService) {
	first := len(l.findings)
	typed := map[string]any{
		"v1beta1": &v1beta1.DataPowerService{}, "v1beta2": &v1beta2.DataPowerService{}, "v1beta3": &v1beta3.DataPowerService{},
	}[object.GroupVersionKind().Version]
	if typed == nil {
		l.Error(object.Field("apiVersion"), RuleAdmission, "this API version does not exist: use "+v1beta3.GroupVersion.String())
		return nil, nil
	}
	if !l.decode(object, typed) {
		return nil, nil
	}
	if path, number := firstFraction("spec", object.Object["spec"]); path != "" {
		l.Error(object.Field(path), RuleAdmission, fmt.Sprintf(
			"%s: the API server refuses a fraction: write %s instead of %v",
			path, resource.NewMilliQuantity(int64(math.Round(number*1000)), resource.DecimalSI), number))
		return nil, nil
	}
	written := object.DeepCopy()
	// import leaves this decision to a person. The rest is checked as if it were made.
	if accepted, stated, _ := unstructured.NestedBool(written.Object, "spec", "license", "accept"); stated && !accepted {
		l.warn(object.Field("spec.license.accept"), RuleLicense,
			"the API server rejects the service until you accept the licence: read it, then set spec.license.accept to true")
		_ = unstructured.SetNestedField(written.Object, true, "spec", "license", "accept") // the field exists
	}
	current, service, err := l.stored(written)
	if err != nil {
		l.Error(object.Field(pathIn(err.Error())), RuleAdmission, err.Error())
		return nil, nil
	}
	var problems field.ErrorList
	var warnings []string
	if object.GroupVersionKind() == chart.Kind {
		bySchema, _ := validation.Stored(service, l.chart.Catalogue)
		problems, warnings = validation.Service(service, nil, l.chart.Catalogue)
		problems = append(problems, bySchema...)
		if effective, err := l.chart.Decode(current); err == nil { // Otherwise the later checks report the error.
			unfit, _ := validation.Exposure(effective, nil)
			unfit = slices.Concat(unfit, validation.Mounts(effective, nil), validation.CryptoMode(effective, nil))
			storedSpec, _ := current.Object["spec"].(map[string]any)
			effectiveSpec, _ := l.chart.EffectiveSpec(storedSpec) // Decode would have failed.
			config.NameChartValues(unfit, storedSpec, effectiveSpec)
			problems = append(problems, unfit...)
		}
	} else {
		problems, warnings = validation.OlderService(written, nil, l.chart.Catalogue)
	}
	l.report(object, problems, warnings)
	l.reportIgnoredNulls(object, current)
	if slices.ContainsFunc(l.findings[first:], func(f Finding) bool { return f.Severity == finding.Error }) {
		return nil, service
	}
	return current, service
}

// reportIgnoredNulls warns of each null in the spec that leaves a chart value of the site in force.
func (l *Linter) reportIgnoredNulls(object manifest.Object, stored *unstructured.Unstructured) {
	written, _ := object.Object["spec"].(map[string]any)
	storedSpec, _ := stored.Object["spec"].(map[string]any)
	effective, _ := l.chart.EffectiveSpec(storedSpec) // The later checks report an error.
	for _, path := range l.chart.SiteValues.IgnoredNulls(written, effective) {
		key := strings.Join(path, ".")
		l.warn(object.Field("spec."+key), RuleDiscardedSetting, fmt.Sprintf(
			"the null in spec.%[1]s has no effect, so the chart value %[1]s applies: "+
				"set another value, or ask your administrator to remove the chart value", key))
	}
}

// dropNulls removes the fields without a value, as the API server does.
func dropNulls(value any) {
	switch value := value.(type) {
	case map[string]any:
		maps.DeleteFunc(value, func(_ string, field any) bool {
			dropNulls(field)
			return field == nil
		})
	case []any:
		for _, item := range value {
			dropNulls(item)
		}
	}
}

// stored adds the defaults to written, and returns the service as the operator gets it: as v1beta3.
func (l *Linter) stored(written *unstructured.Unstructured) (*unstructured.Unstructured, *v1beta3.DataPowerService, error) {
	values, err := defaults.FromValues(l.chart.Values)
	if err != nil {
		return nil, nil, err
	}
	dropNulls(written.Object)
	raw, err := written.MarshalJSON()
	if err == nil {
		raw, err = defaults.JSON(raw, nil, values)
	}
	if err == nil {
		err = written.UnmarshalJSON(raw)
	}
	if err != nil {
		return nil, nil, err
	}
	current, err := l.chart.Convert(written)
	if err != nil {
		return nil, nil, err
	}
	service := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(current.Object, service); err != nil {
		return nil, nil, err
	}
	return current, service, nil
}

func (l *Linter) admitMonitor(object manifest.Object) {
	if monitor := (&v1beta2.DataPowerMonitor{}); l.decode(object, monitor) {
		written := object.DeepCopy()
		dropNulls(written.Object)
		problems, warnings := validation.Monitor(monitor, nil, false)
		l.report(object, append(problems, validation.Written(written)...), warnings)
	}
}

// admitAPI checks an API as the API server and the operator do. It returns nil for an invalid API.
func (l *Linter) admitAPI(object manifest.Object) *unstructured.Unstructured {
	api := object.DeepCopy()
	dropNulls(api.Object)
	if problems := validation.Written(api); len(problems) > 0 {
		l.report(object, problems, nil)
		return nil
	}
	if why := exposedapi.WhyClosed(api, l.chart.APIs[api.GetKind()]); why != "" {
		l.warn(object.Field("spec"), RuleAdmission, why)
	}
	return api
}

func (l *Linter) report(object manifest.Object, problems field.ErrorList, warnings []string) {
	for _, problem := range problems {
		l.Error(object.Field(problem.Field), RuleAdmission, problem.Error())
	}
	for _, warning := range warnings {
		l.warn(object.Field(pathIn(warning)), RuleAdmission, warning)
	}
}

// decode reports unknown fields, as kubectl apply does. It returns false if a value has the wrong type.
func (l *Linter) decode(object manifest.Object, into any) bool {
	raw, err := object.MarshalJSON()
	var unknown []error
	if err == nil {
		unknown, err = kjson.UnmarshalStrict(raw, into)
	}
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		// The path also has the names of embedded Go types.
		steps := slices.DeleteFunc(strings.Split(wrong.Field, "."), func(step string) bool { return step < "a" })
		path := strings.Join(steps, ".")
		if indexed, found := pathOfKind(object.Object, steps, wrong.Value); found {
			path = strings.TrimPrefix(indexed, ".")
		}
		l.Error(object.Field(path), RuleAdmission, path+" must be of type "+wrong.Type.Kind().String()+": check quotes and indentation")
	} else if err != nil {
		l.Error(object.Field("spec"), RuleAdmission, err.Error())
	}
	for _, problem := range unknown {
		if at, ok := errors.AsType[kjson.FieldError](problem); ok && !strings.HasPrefix(at.FieldPath(), "status.") {
			l.Error(object.Field(at.FieldPath()), RuleAdmission, problem.Error()+": "+adviceOnUnknown(at.FieldPath()))
		}
	}
	return err == nil
}

// adviceOnUnknown knows the fields that users copy from pods and from other operators.
func adviceOnUnknown(path string) string {
	switch list, _, _ := strings.Cut(path, "["); list {
	case "spec.extraContainers", "spec.sidecars":
		return "a sidecar is an entry of spec.extraInitContainers with restartPolicy: Always"
	case "spec.extraInitContainers", "spec.extraVolumes", "spec.extraVolumeMounts":
		return "only some fields of a pod are supported; see kubectl explain dp." + list
	}
	return "check its spelling and indentation"
}
