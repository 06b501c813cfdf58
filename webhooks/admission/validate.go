package admission

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"

	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// errUnreadable is returned for an object that does not decode into its Go type. It names the field, never the value.
var errUnreadable = errors.New("the object does not match the schema of its kind")

// findings are the errors and warnings for an object.
type findings struct {
	errors   field.ErrorList
	warnings []string
}

// validate validates the object of a request. It returns an error if the object cannot be decoded.
func (w *Webhooks) validate(ctx context.Context, kind Kind, request admission.Request) (findings, error) {
	raw, old := request.Object.Raw, request.OldObject.Raw
	if kind.Name == monitorKind {
		return decodeAndValidate(raw, old, func(monitor, old *v1beta2.DataPowerMonitor) (field.ErrorList, []string) {
			// A monitor that the operator creates is owned by its service.
			exists := old == nil && len(monitor.OwnerReferences) == 0 && w.ServiceExists(ctx, request.Namespace, monitor.Name)
			return validation.Monitor(monitor, old, exists)
		})
	}
	switch request.Kind.Version {
	case "v1beta1":
		return validateOlder[v1beta1.DataPowerService](w, raw, old)
	case "v1beta2":
		return validateOlder[v1beta2.DataPowerService](w, raw, old)
	}
	return decodeAndValidate(raw, old, func(svc, was *v1beta3.DataPowerService) (field.ErrorList, []string) {
		errs, warnings := validation.Service(svc, was, w.Catalogue)
		ofEffective := w.validateEffective(svc, was, raw, old)
		return append(errs, ofEffective.errors...), append(warnings, ofEffective.warnings...)
	})
}

// validateEffective validates the mounts, the exposure and the crypto mode, which depend on the chart values. raw and
// old are the JSON of svc and was. was is nil for a creation.
func (w *Webhooks) validateEffective(svc, was *v1beta3.DataPowerService, raw, old []byte) findings {
	effective := w.effective(svc, raw)
	effectiveBefore := w.effective(was, old)
	exposureErrs, warnings := validation.Exposure(effective, effectiveBefore)
	errs := slices.Concat(
		validation.Mounts(effective, effectiveBefore), exposureErrs, validation.CryptoMode(effective, effectiveBefore))
	if len(errs) > 0 {
		config.NameChartValues(errs, specOf(svc), specOf(effective))
	}
	return findings{errors: errs, warnings: warnings}
}

func specOf(service *v1beta3.DataPowerService) map[string]any {
	spec, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&service.Spec) // Every spec can be converted.
	return spec
}

// effective returns a service with its effective spec. It reads raw, because only there can an empty string replace a
// chart value. If the chart values do not fit, it returns the stored service, and the helm-operator reports the error.
func (w *Webhooks) effective(stored *v1beta3.DataPowerService, raw []byte) *v1beta3.DataPowerService {
	var object unstructured.Unstructured
	if stored == nil || w.Effective == nil || utiljson.Unmarshal(raw, &object.Object) != nil {
		return stored
	}
	if effective, err := w.Effective(&object); err == nil {
		return effective
	}
	return stored
}

// decodeAndValidate decodes an object and the object that it replaces, which is nil for a creation, and validates them.
// Unknown fields become warnings. It ignores a stored object that does not decode, so that users can replace it.
func decodeAndValidate[T any](raw, old []byte, validate func(object, old *T) (field.ErrorList, []string)) (findings, error) {
	object := new(T)
	unknown, err := decode(raw, object)
	if err != nil {
		return findings{}, err
	}
	var replaced *T
	if len(old) > 0 {
		was := new(T)
		if _, err := decode(old, was); err == nil {
			replaced = was
		}
	}
	errs, warnings := validate(object, replaced)
	return findings{errors: errs, warnings: append(unknownFields(unknown), warnings...)}, nil
}

// decode reads an object. unknown are the errors of strict decoding.
func decode(raw []byte, into any) (unknown []error, err error) {
	if !bytes.HasPrefix(bytes.TrimLeft(raw, " \t\r\n"), []byte("{")) {
		return nil, fmt.Errorf("%w: it is not a JSON object", errUnreadable)
	}
	unknown, err = kjson.UnmarshalStrict(raw, into)
	var wrongType *json.UnmarshalTypeError
	switch {
	case errors.As(err, &wrongType) && wrongType.Field != "":
		return nil, fmt.Errorf("%w: %s has the wrong type", errUnreadable, wrongType.Field)
	case err != nil:
		// Other errors may contain parts of the object.
		return nil, errUnreadable
	}
	return unknown, nil
}

// unknownPrefix is the prefix of errors about unknown fields in sigs.k8s.io/json; the quoted path follows.
const unknownPrefix = "unknown field "

// maxUnknown bounds the number of warnings about unknown fields.
const maxUnknown = 20

func unknownFields(strict []error) []string {
	var warnings []string
	for _, problem := range strict {
		quoted, isUnknown := strings.CutPrefix(problem.Error(), unknownPrefix)
		path, err := strconv.Unquote(quoted)
		if !isUnknown || err != nil || strings.HasPrefix(path, "status") {
			continue
		}
		if len(warnings) == maxUnknown {
			return append(warnings, "there are more unknown fields")
		}
		warnings = append(warnings, strconv.Quote(path)+" is unknown and has no effect: check its spelling")
	}
	return warnings
}
