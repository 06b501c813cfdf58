package conversion

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// ErrMalformed is returned for input that is not an object of this API: invalid JSON, no apiVersion or kind, or invalid
// metadata.
var ErrMalformed = errors.New("malformed object")

// annotations are those of one object. Values that are not strings are kept, but never occur.
type annotations map[string]any

// readAnnotations returns a copy of an object's annotations.
func readAnnotations(object map[string]any) (annotations, error) {
	switch metadata := object["metadata"].(type) {
	case nil:
		return annotations{}, nil
	case map[string]any:
		switch existing := metadata["annotations"].(type) {
		case nil:
			return annotations{}, nil
		case map[string]any:
			return maps.Clone(existing), nil
		}
		return nil, fmt.Errorf("%w: metadata.annotations is not a map", ErrMalformed)
	}
	return nil, fmt.Errorf("%w: metadata is not an object", ErrMalformed)
}

// write sets the annotations in a copy of the object's metadata. The API server requires metadata in converted objects.
func (a annotations) write(object map[string]any) {
	metadata, _ := object["metadata"].(map[string]any)
	metadata = maps.Clone(metadata)
	if metadata == nil {
		metadata = map[string]any{}
	}
	object["metadata"] = metadata
	if len(a) > 0 {
		metadata["annotations"] = map[string]any(a)
	} else {
		delete(metadata, "annotations")
	}
}

func (a annotations) text(key string) string {
	text, _ := a[key].(string)
	return text
}

// set sets or, with an empty value, removes an annotation.
func (a annotations) set(key, value string) {
	if value == "" {
		delete(a, key)
		return
	}
	a[key] = value
}

// size returns the bytes of all keys and values, which Kubernetes limits.
func (a annotations) size() int {
	size := 0
	for key, value := range a {
		text, _ := value.(string)
		size += len(key) + len(text)
	}
	return size
}

// preserve writes the preserved data into DataAnnotation. version is the version whose data this conversion added. Its
// status is omitted if the data does not fit, because the operator recomputes it. It returns ErrTooLarge if the spec
// does not fit.
func (a annotations) preserve(p preserved, version string) error {
	var size int
	for _, candidate := range []preserved{p, p.withoutStatus(version)} {
		text, err := candidate.text()
		if err != nil {
			return err
		}
		a.set(DataAnnotation, text)
		if size = a.size(); size <= annotationsLimit {
			return nil
		}
	}
	return fmt.Errorf("%w: they would take %d bytes of at most %d; read and write the object as %s, which loses "+
		"nothing, or make its annotations smaller", ErrTooLarge, size, annotationsLimit, "datapower.ibm.com/"+version)
}

// markIncomplete removes data that does not fit, and records that only version has it. It makes room for that record,
// because API servers reject annotations above the limit.
//
// An object that is converted to the hub may be stored, so other annotations stay, and the record is dropped if it does
// not fit. In an older version other annotations are dropped, because webhooks reject writes of an incomplete object.
func (a annotations) markIncomplete(version string, toHub bool) {
	delete(a, DataAnnotation)
	a[IncompleteAnnotation] = version
	if toHub {
		for _, key := range []string{datapower.MonitorSettingsAnnotation, IncompleteAnnotation} {
			if a.size() > annotationsLimit {
				delete(a, key)
			}
		}
		return
	}
	for a.size() > annotationsLimit && len(a) > 1 {
		delete(a, a.largest())
	}
}

// largest returns the key of the longest annotation except IncompleteAnnotation, in a stable order.
func (a annotations) largest() string {
	largest, most := "", -1
	for _, key := range slices.Sorted(maps.Keys(a)) {
		if size := len(key) + len(a.text(key)); key != IncompleteAnnotation && size > most {
			largest, most = key, size
		}
	}
	return largest
}
