package validation

import (
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// serviceName matches valid names of a DataPowerService, which are also names of a Kubernetes Service.
var serviceName = regexp.MustCompile(`^[a-z][-a-z0-9]*$`)

func (f *findings) name(name string) {
	path := field.NewPath("metadata", "name")
	if len(name) > datapower.MaxServiceNameLength {
		f.invalid(path, fmt.Sprintf("metadata.name must have at most %d characters, because names of pods and "+
			"labels are built from it: choose a shorter name", datapower.MaxServiceNameLength))
	}
	if name != "" && !serviceName.MatchString(name) {
		f.invalid(path, "metadata.name must start with a letter and contain only lower-case letters, digits and "+
			"'-', because a Service is named after it: choose another name")
	}
}

// annotations validates the operator's annotations that the request changes.
func (f *findings) annotations(svc, old *v1beta3.DataPowerService) {
	if old == nil || !conversion.Incomplete(old) {
		f.complete(svc)
	}
	path := field.NewPath("metadata", "annotations")
	changed := func(key string) bool {
		was, wasSet := orEmpty(old).Annotations[key]
		return !wasSet || was != svc.Annotations[key]
	}
	asked := operating.Of(svc.Annotations)
	if asked.Pause.Invalid && changed(datapower.PauseAnnotation) {
		f.invalid(path.Key(datapower.PauseAnnotation), `must be "true" or a duration of at least 1m, for example "2h"`)
	}
	for _, key := range asked.Misspelled {
		if changed(key) {
			f.warn(path.Key(key), `should be "true" or "false"; this value has no effect`)
		}
	}
}

// complete rejects a service whose spec lacks data that an older version could not express. The webhook of that version
// is not called for subresources, nor when server-side apply converts there and back.
func (f *findings) complete(svc *v1beta3.DataPowerService) {
	if conversion.Incomplete(svc) {
		f.forbidden(incompletePath,
			"the object lost fields when it was written with an older API version: complete its spec, "+
				"then remove this annotation")
	}
}

var incompletePath = field.NewPath("metadata", "annotations").Key(conversion.IncompleteAnnotation)
