// SPDX-License-Identifier: Apache-2.0

//go:build slow

package datapower_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/datapower-operator/datapower-operator/api/internal/crdtest"
)

// Older API servers begin the message of a rule on an object with `Invalid value: "object"`, unless the rule has one of
// the two reasons that show no value.
func TestNoRefusalShowsATypeInPlaceOfAValue(t *testing.T) {
	for file := range definitions {
		for _, version := range crdtest.Load(t, file).CRD.Spec.Versions {
			assertRulesShowNoType(t, version.Schema.OpenAPIV3Schema)
		}
	}
}

func assertRulesShowNoType(t *testing.T, schema *apiextensionsv1.JSONSchemaProps) {
	t.Helper()
	withoutValue := []*apiextensionsv1.FieldValueErrorReason{
		new(apiextensionsv1.FieldValueForbidden), new(apiextensionsv1.FieldValueRequired),
	}
	for _, rule := range schema.XValidations {
		if schema.Type == "object" || schema.Type == "array" {
			assert.Contains(t, withoutValue, rule.Reason, rule.Message)
		}
	}
	for _, child := range schema.Properties {
		assertRulesShowNoType(t, &child)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		assertRulesShowNoType(t, schema.Items.Schema)
	}
}
