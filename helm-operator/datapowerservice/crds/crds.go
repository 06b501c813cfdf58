// Package crds detects whether another installation, such as that of API Connect, has replaced this operator's
// CustomResourceDefinitions. The API server does not store the fields that such a foreign CRD lacks.
package crds

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var definitionKind = schema.GroupVersionKind{
	Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition",
}

// These are the names of the CRDs that another installation may replace.
const (
	Services = "datapowerservices.datapower.ibm.com"
	Monitors = "datapowermonitors.datapower.ibm.com"
)

// Detector finds foreign CRDs, and reads a CRD only when the CRD has changed. The zero value is ready for use.
type Detector struct {
	mutex sync.Mutex
	known map[string]definition
}

type definition struct {
	generation string
	foreign    bool
	// specFields are the fields of the spec in the stored version. They are nil if the API server keeps any field.
	specFields []string
}

// Lacks returns a function that reports whether a foreign CRD drops a field of the spec. It returns nil unless the last
// call of [Detector.Foreign] has found such a CRD.
func (d *Detector) Lacks(name string) func(field string) bool {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	known := d.known[name]
	if !known.foreign || known.specFields == nil {
		return nil
	}
	return func(field string) bool { return !slices.Contains(known.specFields, field) }
}

// Foreign returns the names of the definitions that are not this operator's.
func (d *Detector) Foreign(ctx context.Context, cached, live client.Reader) ([]string, error) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	var names []string
	for _, name := range []string{Services, Monitors} {
		metadata := &metav1.PartialObjectMetadata{}
		metadata.SetGroupVersionKind(definitionKind)
		switch err := cached.Get(ctx, client.ObjectKey{Name: name}, metadata); {
		case apierrors.IsNotFound(err):
			continue
		case err != nil:
			return nil, fmt.Errorf("read the metadata of CustomResourceDefinition %s: %w", name, err)
		}
		generation := fmt.Sprint(metadata.UID, metadata.Generation)
		if d.known[name].generation != generation {
			read, err := readDefinition(ctx, live, name)
			if err != nil {
				return nil, err
			}
			if d.known == nil {
				d.known = map[string]definition{}
			}
			read.generation = generation
			d.known[name] = read
		}
		if d.known[name].foreign {
			names = append(names, name)
		}
	}
	return names, nil
}

// readDefinition reads a definition with a list, because the operator has no right to get single ones.
func readDefinition(ctx context.Context, live client.Reader, name string) (definition, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(definitionKind)
	if err := live.List(ctx, list, client.MatchingFields{metav1.ObjectNameField: name}); err != nil {
		return definition{}, fmt.Errorf("read CustomResourceDefinition %s: %w", name, err)
	}
	if len(list.Items) == 0 {
		return definition{}, nil
	}
	return definitionOf(list.Items[0]), nil
}

// definitionOf describes the stored version. Only this operator's definitions have status.observedGeneration.
func definitionOf(crd unstructured.Unstructured) (d definition) {
	versions, _, _ := unstructured.NestedSlice(crd.Object, "spec", "versions")
	for _, item := range versions {
		version, _ := item.(map[string]any)
		if version["storage"] != true {
			continue
		}
		fields, _, _ := unstructured.NestedMap(version, "schema", "openAPIV3Schema", "properties")
		_, isOurs, _ := unstructured.NestedFieldNoCopy(fields, "status", "properties", "observedGeneration")
		keepsAny, _, _ := unstructured.NestedBool(fields, "spec", "x-kubernetes-preserve-unknown-fields")
		if d.foreign = !isOurs; d.foreign && !keepsAny {
			spec, _, _ := unstructured.NestedMap(fields, "spec", "properties")
			d.specFields = slices.Collect(maps.Keys(spec))
		}
	}
	return d
}
