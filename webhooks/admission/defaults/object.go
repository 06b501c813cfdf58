package defaults

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

// Kinds that have defaults.
const (
	serviceKind = "DataPowerService"
	monitorKind = "DataPowerMonitor"
)

var (
	// ErrUnknownKind is returned for an apiVersion and kind without defaults.
	ErrUnknownKind = errors.New("no defaults for this kind")
	// ErrNoObject is returned for input that is not a JSON object.
	ErrNoObject = errors.New("no JSON object")
)

// JSON sets the defaults of a DataPowerService of any version or of a DataPowerMonitor. old is the stored object of an
// update, empty for a creation. It never removes or replaces a value that a user set. It also merges the entries of a
// domain that is named several times. It returns [ErrNoObject], [ErrUnknownKind] or a [*ConflictError].
func JSON(raw, old []byte, d Defaults) ([]byte, error) {
	object, err := decode(raw)
	if err == nil {
		err = mergeDomains(object)
	}
	if err != nil {
		return nil, err
	}
	if len(old) == 0 {
		err = Object(object, d)
	} else {
		var was map[string]any
		if was, err = decode(old); err == nil {
			err = Update(object, was, d)
		}
	}
	if err != nil {
		return nil, err
	}
	out, err := json.Marshal(object)
	if err != nil {
		return nil, fmt.Errorf("encoding the object with its defaults: %w", err)
	}
	return out, nil
}

func decode(raw []byte) (map[string]any, error) {
	var object map[string]any
	if err := utiljson.Unmarshal(raw, &object); err != nil || object == nil {
		return nil, ErrNoObject
	}
	return object, nil
}

// Object sets the defaults of a DataPowerService of any version or of a DataPowerMonitor, in unstructured form. It
// returns [ErrUnknownKind].
func Object(object map[string]any, d Defaults) error {
	fill, err := filler(object, d)
	if err != nil {
		return err
	}
	if spec, ok := object["spec"].(map[string]any); ok {
		fill(spec)
	}
	return nil
}

// Update is Object for an update of the stored object old. It also recomputes defaults without a field manager when the
// fields that they depend on change. Any other field that the update does not touch stays as it is stored.
func Update(object, old map[string]any, d Defaults) error {
	isUntouched := untouchedFields(object, old)
	if err := keepCopiedValues(object, old, d); err != nil {
		return err
	}
	d.plain = forEditedFields(d.plain, object, old)
	fill, err := filler(object, d)
	if err != nil {
		return err
	}
	keepsLimitUnset := keepsCPULimitUnset(object, old)
	if object["kind"] == serviceKind && object["apiVersion"] == old["apiVersion"] {
		refresh(object, old, fill)
	}
	if spec, ok := object["spec"].(map[string]any); ok {
		fillExcept(spec, isUntouched, fill)
	}
	if keepsLimitUnset {
		unstructured.RemoveNestedField(object, "spec", "resources", "limits", "cpu")
	}
	return nil
}

// neededBySchema are the fields whose removal the CRD refuses, because they are required or immutable. A file that
// leaves such a field to the chart values must still work with kubectl replace.
var neededBySchema = []string{"license", "version", "podManagementPolicy", "storage"}

// forEditedFields returns the chart values that an update may copy into the spec. Otherwise a scaling or a revert
// during a site change would copy a wrong value into the spec, where no correction of the value arrives.
func forEditedFields(plain map[string]map[string]any, object, old map[string]any) map[string]map[string]any {
	kept := map[string]map[string]any{}
	for version, values := range plain {
		kept[version] = map[string]any{}
		for name, value := range values {
			before := at(old, "spec", name)
			after := at(object, "spec", name)
			if !getsChartValue(name, before, after) {
				continue
			}
			if slices.Contains(freeMaps, name) {
				value = withoutRemovedKeys(value, before, after)
			}
			kept[version][name] = value
		}
	}
	return kept
}

// freeMaps are the fields whose keys the user chooses. A key of any other field may be required or have a built-in
// default, so such a key gets its chart value again.
var freeMaps = []string{"annotations", "labels", "nodeSelector"}

// withoutRemovedKeys returns a chart value without the keys that an update from before to after removes.
func withoutRemovedKeys(value, before, after any) any {
	keys, isMap := value.(map[string]any)
	if !isMap {
		return value
	}
	keysBefore, _ := before.(map[string]any)
	keysAfter, _ := after.(map[string]any)
	kept := maps.Clone(keys)
	maps.DeleteFunc(kept, func(key string, _ any) bool { return keysBefore[key] != nil && keysAfter[key] == nil })
	return kept
}

// getsChartValue reports whether a field of the spec gets its chart value in an update from before to after.
func getsChartValue(name string, before, after any) bool {
	switch {
	case name == "replicas": // The scale subresource needs this field.
		return true
	case after != nil:
		return !reflect.DeepEqual(before, after)
	case slices.Contains(alwaysFilled, name): // The built-in default would override the chart value.
		return true
	}
	return before != nil && slices.Contains(neededBySchema, name)
}

// filler returns the function that sets the defaults in the spec of this kind.
func filler(object map[string]any, d Defaults) (func(spec map[string]any), error) {
	text, _ := object["apiVersion"].(string)
	gv, err := schema.ParseGroupVersion(text)
	switch {
	case err != nil || gv.Group != datapower.Group:
	case object["kind"] == serviceKind && specFields[gv.Version] != nil:
		hidden := hiddenFieldsOf(object)
		return func(spec map[string]any) { fillService(gv.Version, spec, d, hidden) }, nil
	case object["kind"] == monitorKind && gv == v1beta2.GroupVersion:
		return fillMonitor, nil
	}
	return nil, fmt.Errorf("%w: %s, %v", ErrUnknownKind, text, object["kind"])
}

// fillMonitor sets the defaults of a DataPowerMonitor, which are those of its schema. Times are in milliseconds.
func fillMonitor(spec map[string]any) {
	setDefault(spec, "lifecycleDebounceMs", int64(v1beta2.DefaultLifecycleDebounceMs))
	setDefault(spec, "peeringRecoveryCheckIntervalMs", int64(v1beta2.DefaultPeeringRecoveryCheckIntervalMs))
	setDefault(spec, "monitorGatewayPeering", v1beta2.DefaultMonitorGatewayPeering)
	if settings, ok := spec["restManagement"].(map[string]any); ok {
		setDefault(settings, "port", int64(v1beta2.DefaultRestManagementPort))
	}
}
