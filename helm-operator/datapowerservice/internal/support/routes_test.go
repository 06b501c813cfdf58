// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

func TestARouteStaysWhileTheClientsOfTheStableRevisionNeedIt(t *testing.T) {
	routeTo := func(kind string, port int) *unstructured.Unstructured {
		u := object(t, kind, fmt.Sprintf("spec: {rules: [{backendRefs: [{name: gw, port: %d}]}]}", port))
		u.SetAPIVersion("gateway.networking.k8s.io/v1")
		return u
	}
	type objects = []*unstructured.Unstructured
	stable := newRevision(t, rolloutstate.Use{Name: "gw-1", Ready: 2}, listening(8080, 8443), support.Needs{},
		service(t, 8080, 8443), routeTo("HTTPRoute", 2))
	for name, c := range map[string]struct {
		open     []int32
		rendered objects
		want     []string
	}{
		"the port is removed with its listener": {
			[]int32{8080}, objects{service(t, 8080)}, []string{"HTTPRoute", "Service"},
		},
		"the port is only no longer exposed": {
			[]int32{8080, 8443}, objects{service(t, 8080)}, []string{"Service"},
		},
		"only the route is removed": {
			[]int32{8080, 8443}, objects{service(t, 8080, 8443)}, []string{"Service"},
		},
		"the listener begins to terminate TLS": {
			[]int32{8080, 8443}, objects{service(t, 8080, 8443), routeTo("TLSRoute", 2)},
			[]string{"HTTPRoute", "Service", "TLSRoute"},
		},
	} {
		desired := newRevision(t, rolloutstate.Use{Name: "gw-2"}, listening(c.open...), stable.needs, c.rendered...)
		assert.Equal(t, c.want, slices.Sorted(maps.Keys(arranged(t, desired, stable))), name)
		assert.Len(t, arranged(t, desired), len(c.rendered), "%s, and the old gateways are gone", name)
	}
}
