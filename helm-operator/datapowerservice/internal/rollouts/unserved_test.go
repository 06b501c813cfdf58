// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

func TestAKeptRouteWhoseCRDIsGoneIsNotApplied(t *testing.T) {
	objects := func(kinds ...string) (all []*unstructured.Unstructured) {
		for _, kind := range kinds {
			all = append(all, &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": kind}})
		}
		return all
	}
	in := values.Staging{Serves: func(kind schema.GroupVersionKind) bool { return kind.Kind != "TLSRoute" }}
	staged := withoutUnserved(objects("Service", "TLSRoute", "HTTPRoute"), objects("Service"), in)
	assert.Equal(t, objects("Service", "HTTPRoute"), staged)
}
