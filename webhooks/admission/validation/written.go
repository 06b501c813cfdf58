package validation

import (
	"maps"
	"slices"

	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/config/crd"
)

// writtenSchemas has the schemas of [Written] by kind and apiVersion.
var writtenSchemas = map[string]map[string]func() (*schema, error){
	"DataPowerMonitor": {
		"datapower.ibm.com/v1beta2": lazySchema(crd.Bases, "bases/datapower.ibm.com_datapowermonitors.yaml", "v1beta2"),
	},
	oda.KindExposedAPI: {
		oda.Group + "/v1":      lazySchema(crd.ODA, apiCRDFile, "v1"),
		oda.Group + "/v1beta4": lazySchema(crd.ODA, apiCRDFile, "v1beta4"),
		oda.Group + "/v1beta3": lazySchema(crd.ODA, apiCRDFile, "v1beta3"),
	},
}

const apiCRDFile = "oda/bases/oda.tmforum.org_exposedapis.yaml"

// Written validates a DataPowerMonitor or an ExposedAPI that no API server has checked, with the rules of its CRD. It
// ignores other kinds.
func Written(object *unstructured.Unstructured) field.ErrorList {
	versions, isKnown := writtenSchemas[object.GetKind()]
	if !isKnown {
		return nil
	}
	read, isServed := versions[object.GetAPIVersion()]
	if !isServed {
		served := slices.Sorted(maps.Keys(versions))
		return field.ErrorList{field.NotSupported(field.NewPath("apiVersion"), object.GetAPIVersion(), served)}
	}
	f := &findings{}
	for _, problem := range apivalidation.NameIsDNSSubdomain(object.GetName(), false) {
		f.errors = append(f.errors, field.Invalid(field.NewPath("metadata", "name"), object.GetName(), problem))
	}
	fields := maps.Clone(object.Object)
	delete(fields, "status") // The API server ignores the status in a file.
	f.bySchema(read, fields, nil)
	return f.errors
}
