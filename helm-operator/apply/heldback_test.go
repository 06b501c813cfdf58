// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestARuleHoldsBackOnlyAChangeOfItsOwnField(t *testing.T) {
	object := func(fields string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte("{kind: Ingress, "+fields+"}"), u))
		return u
	}
	rules := Ignored{
		{Kind: "Ingress", Paths: []string{"/spec/rules"}}, {Kind: "*", Paths: []string{"/spec/tls/*/secretName"}},
		{Kind: "Service", Paths: []string{"/spec"}},
	}
	const enforced = "metadata: {annotations: {" + EnforcedFieldsAnnotation + ": /spec/rules}}, "
	before := object("spec: {rules: [a], tls: [{secretName: a}]}")
	for after, want := range map[string][]string{
		"spec: {rules: [a], tls: [{secretName: a}], class: b}": {},
		"spec: {rules: [b], tls: [{secretName: a}]}":           {"/spec/rules"},
		"spec: {rules: [b], tls: [{secretName: b}]}":           {"/spec/rules", "/spec/tls/*/secretName"},
		"spec: {}":                      {},
		enforced + "spec: {rules: [b]}": {},
	} {
		assert.Equal(t, want, rules.HeldBack(before, object(after)), after)
	}
}
