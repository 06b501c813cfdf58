// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func TestARouteThatGatewayAPIForbidsIsRefusedByName(t *testing.T) {
	t.Parallel()
	const parent = "parentRefs: [{name: a}], "
	for fields, want := range map[string]string{
		parent + `hostnames: ["*.example.com", 1.example], annotations: {a/b: c}`: "",
		parent + `hostnames: [a.example, 192.0.2.1]`:                              "hostnames[1]",
		parent + `annotations: {a b: c}`:                                          "annotations[a b]",

		`parentRefs: [{name: a, sectionName: b}, {name: a, sectionName: c}]`:             "",
		`parentRefs: [{name: a}, {name: a, namespace: b}, {name: a, kind: ListenerSet}]`: "",
		`parentRefs: [{name: infra/a}]`:                                                  "parentRefs[0].name",
		`parentRefs: [{name: a}, {name: a, kind: Gateway}]`:                              "parentRefs[1]",
		`parentRefs: [{name: a, sectionName: b}, {name: a}]`:                             "parentRefs[1]",
		`parentRefs: [{name: a, sectionName: b}, {name: a, sectionName: b}]`:             "parentRefs[1]",
		`parentRefs: [{name: a, port: 80}, {name: a, port: 443}]`:                        "parentRefs[1]",
	} {
		spec := "expose: {ports: [{name: web, port: 80, route: {" + fields + "}}]}"
		errors, _ := validation.Service(service(t, spec), nil, smallCatalogue{})
		if want == "" {
			assert.Empty(t, errors, fields)
		} else if assert.Len(t, errors, 1, fields) {
			assert.Equal(t, "spec.expose.ports[0].route."+want, errors[0].Field)
		}
	}
}
