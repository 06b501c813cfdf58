// Package crds detects whether another installation, such as that of API Connect, has replaced this operator's
// CustomResourceDefinitions. The API server does not store the fields that such a foreign CRD lacks.
package crds

import (
	"context"
	"fmt"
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
			foreign, err := readForeign(ctx, live, name)
			if err != nil {
				return nil, err
			}
			if d.known == nil {
				d.known = map[string]definition{}
			}
			d.known[name] = definition{generation: generation, foreign: foreign}
		}
		if d.known[name].foreign {
			names = append(names, name)
		}
	}
	return names, nil
}

// readForeign reads a definition with a list, because the operator has no right to get single ones.
func readForeign(ctx context.Context, live client.Reader, name string) (bool, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(definitionKind)
	if err := live.List(ctx, list, client.MatchingFields{metav1.ObjectNameField: name}); err != nil {
		return false, fmt.Errorf("read CustomResourceDefinition %s: %w", name, err)
	}
	return slices.ContainsFunc(list.Items, isForeign), nil
}

// isForeign reports whether the stored version lacks status.observedGeneration, which only this operator's definitions
// have.
func isForeign(crd unstructured.Unstructured) bool {
	versions, _, _ := unstructured.NestedSlice(crd.Object, "spec", "versions")
	for _, item := range versions {
		version, _ := item.(map[string]any)
		if version["storage"] == true {
			_, has, _ := unstructured.NestedFieldNoCopy(version,
				"schema", "openAPIV3Schema", "properties", "status", "properties", "observedGeneration")
			return !has
		}
	}
	return false
}
