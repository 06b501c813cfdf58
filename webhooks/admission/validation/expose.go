package validation

import (
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// expose validates what the API server would refuse in the Service and in an Ingress, and what the schema can't express.
func (f *findings) expose(expose *v1beta3.Expose, path *field.Path) {
	if expose == nil {
		return
	}
	f.annotationPairs(expose.Annotations, path.Child("annotations"))
	f.frontDoor(expose, path)
	for i, port := range expose.Ports {
		f.route(port.Route, path.Child("ports").Index(i).Child("route"))
		if port.Ingress != nil {
			at := path.Child("ports").Index(i).Child("ingress")
			f.object(at.Child("tlsSecret"), port.Ingress.TLSSecret, "Secret")
			f.annotationPairs(port.Ingress.Annotations, at.Child("annotations"))
		}
	}
}
