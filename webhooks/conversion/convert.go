package conversion

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// serviceKind is the kind that this package converts.
const serviceKind = "DataPowerService"

var (
	// ErrUnknownVersion is returned for versions other than datapower.ibm.com/v1beta1, v1beta2 and v1beta3.
	ErrUnknownVersion = errors.New("unknown version")
	// ErrUnknownKind is returned for objects that are not a DataPowerService.
	ErrUnknownKind = errors.New("unknown kind")
)

// Converter converts DataPowerService. The zero value is ready to use.
type Converter struct {
	// CurrentName returns the current name of a renamed channel, and any other spec.version unchanged. It must be a
	// pure function. Nil renames nothing.
	CurrentName func(version string) string
	// LicenseID returns the licence for a spec.version, under its current name, and a spec.license.use, or "" if it is
	// unknown. The result fills v1beta3's spec.license.license, which older versions lack, unless the object had one.
	// It must be a pure function. Nil fills nothing.
	LicenseID func(version, use string) string
	// strict returns an error for data that does not fit, for callers that can reject the object.
	strict bool
}

// ConvertObject converts a DataPowerService, as JSON, to desiredAPIVersion. Spec, status and metadata are optional. A
// result in v1beta3 always decodes into its Go type: values of a wrong type, which a schema without validation lets
// through, are preserved in an annotation. Data that does not fit into the annotations is omitted, and
// IncompleteAnnotation is set. It returns ErrMalformed, ErrUnknownVersion or ErrUnknownKind.
func (c Converter) ConvertObject(raw []byte, desiredAPIVersion string) ([]byte, error) {
	to, err := versionOf(desiredAPIVersion)
	if err != nil {
		return nil, err
	}
	object, err := decode(raw)
	if err != nil {
		return nil, err
	}
	return c.convert(object, to)
}

func decode(raw []byte) (map[string]any, error) {
	var object map[string]any
	if err := utiljson.Unmarshal(raw, &object); err != nil {
		return nil, fmt.Errorf("%w: no JSON object", ErrMalformed)
	}
	return object, nil
}

// convert converts an object and may modify it. The API server sends the items of a list as single objects.
func (c Converter) convert(object map[string]any, to string) ([]byte, error) {
	if object["kind"] != serviceKind {
		return nil, fmt.Errorf("%w: want %s", ErrUnknownKind, serviceKind)
	}
	object, err := c.service(object, to)
	if err != nil {
		return nil, err
	}
	text, err := compact(object)
	return []byte(text), err
}

// service converts one object and may modify it.
func (c Converter) service(object map[string]any, to string) (map[string]any, error) {
	from, err := versionOf(object["apiVersion"])
	if err != nil {
		return nil, named(err, object)
	}
	if from == to {
		return object, nil
	}
	notes, err := readAnnotations(object)
	if err != nil {
		return nil, named(err, object)
	}
	b := body{}
	for _, part := range []string{"spec", "status"} {
		if value, ok := object[part]; ok {
			b[part] = value
		}
		delete(object, part)
	}
	if from != hub {
		if b, err = c.toHub(from, b, notes); err != nil {
			return nil, named(err, object)
		}
	}
	if to != hub {
		if b, err = c.fromHub(to, b, notes); err != nil {
			return nil, named(err, object)
		}
	}
	for part, value := range b {
		object[part] = value
	}
	notes.write(object)
	object["apiVersion"] = datapower.Group + "/" + to
	return object, nil
}

// ToHub converts a DataPowerService of any version to v1beta3, and does not modify it. It returns [ErrTooLarge] for data
// that does not fit into the annotations, because its callers can reject the object.
func (c Converter) ToHub(object map[string]any) (*v1beta3.DataPowerService, error) {
	c.strict = true
	converted, err := c.service(runtime.DeepCopyJSON(object), hub)
	if err != nil {
		return nil, err
	}
	service := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(converted, service); err != nil {
		return nil, fmt.Errorf("decoding a DataPowerService: %w", err)
	}
	return service, nil
}

// versionOf returns the version of an apiVersion in this package's group.
func versionOf(apiVersion any) (string, error) {
	text, _ := apiVersion.(string)
	gv, err := schema.ParseGroupVersion(text)
	if err != nil || gv.Group != datapower.Group || !slices.Contains([]string{beta1, beta2, hub}, gv.Version) {
		return "", fmt.Errorf("%w %q: want %s/%s, %s or %s", ErrUnknownVersion, text, datapower.Group, beta1, beta2, hub)
	}
	return gv.Version, nil
}

// named adds kind, namespace and name of the object to an error.
func named(err error, object map[string]any) error {
	metadata, _ := object["metadata"].(map[string]any)
	namespace, _ := metadata["namespace"].(string)
	name, _ := metadata["name"].(string)
	return fmt.Errorf("%s %s/%s: %w", serviceKind, namespace, name, err)
}
