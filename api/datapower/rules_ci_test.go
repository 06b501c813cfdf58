// SPDX-License-Identifier: Apache-2.0

//go:build slow

package datapower_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/datapower-operator/datapower-operator/api/internal/crdtest"
)

func TestRulesOfCreation(t *testing.T) {
	services := loadServices(t)
	for _, spec := range accepted {
		_, errs := services.Create(t, service(t, "v1beta3", spec))
		assert.Empty(t, errs, spec)
	}
	requireAllRefused(t, services, "v1beta3", refused)
}

func requireAllRefused(t *testing.T, services *crdtest.Definition, version string, refusals []refusal) {
	t.Helper()
	for _, test := range refusals {
		t.Run(version+" "+test.spec, func(t *testing.T) {
			_, errs := services.Create(t, service(t, version, test.spec))
			requireRefused(t, errs, test.path, test.message)
		})
	}
}

// TestRulesOfOlderVersions shows that an older version accepts all that it accepted when it was current, and that the
// rules which protect the operator apply to every version.
func TestRulesOfOlderVersions(t *testing.T) {
	services := loadServices(t)
	for version, cpu := range map[string]string{"v1beta1": "8", "v1beta2": `"500m"`} {
		for _, spec := range []string{
			"{}", "resources: {requests: {cpu: " + cpu + ", memory: 1Gi}, limits: {memory: 1Gi}}", `domains: [{name: a}, {name: b, dpApp: {config: [c]}}]`,
		} {
			_, errs := services.Create(t, service(t, version, spec))
			assert.Empty(t, errs, "%s %s", version, spec)
		}
		requireAllRefused(t, services, version, olderRefused)
		errs := services.Update(t, service(t, version, `storage: [{type: persistent, path: /a, size: 5Gi}]`), service(t, version, `{}`))
		requireRefused(t, errs, "spec.storage", "persistent storage must not be removed")
	}
	_, errs := services.Create(t, service(t, "v1beta1", "resources: {requests: {cpu: 3}}"))
	requireRefused(t, errs, "spec.resources.requests.cpu", "should be greater than or equal to 4")
}

func TestRulesOfUpdates(t *testing.T) {
	services := loadServices(t)
	for name, specs := range acceptedUpdates {
		assert.Empty(t, services.Update(t, service(t, "v1beta3", specs[0]), service(t, "v1beta3", specs[1])), name)
	}
	for _, test := range refusedUpdates {
		t.Run(test.was+" to "+test.spec, func(t *testing.T) {
			errs := services.Update(t, service(t, "v1beta3", test.was), service(t, "v1beta3", test.spec))
			requireRefused(t, errs, test.path, test.message)
		})
	}
}

// longestName is the longest name of a service.
var longestName = strings.Repeat("a", 52)

func TestRulesOfTheName(t *testing.T) {
	services := loadServices(t)
	for _, version := range []string{"v1beta1", "v1beta2", "v1beta3"} {
		obj := service(t, version, "{}")
		for _, name := range []string{longestName, "gw-2-x"} {
			obj.SetName(name)
			_, errs := services.Create(t, obj)
			assert.Empty(t, errs, name)
		}
		for name, message := range refusedNames {
			obj.SetName(name)
			_, errs := services.Create(t, obj)
			requireRefused(t, errs, "metadata", message)
		}
	}
	t.Run("an object that exists with a long name can still be changed and lose its finalizer", func(t *testing.T) {
		was := service(t, "v1beta3", "{}")
		was.SetName(longestName + "aaa")
		was.SetFinalizers([]string{"helm.sdk.operatorframework.io/uninstall-release"})
		obj := was.DeepCopy()
		obj.SetFinalizers(nil)
		assert.Empty(t, services.Update(t, was, obj))
	})
}

// TestEveryRuleIsTested finds CEL rules that no test provokes.
func TestEveryRuleIsTested(t *testing.T) {
	var provoked []string
	for _, test := range refused {
		provoked = append(provoked, test.message)
	}
	for _, test := range refusedUpdates {
		provoked = append(provoked, test.message)
	}
	for _, message := range refusedNames {
		provoked = append(provoked, message)
	}
	for _, v := range loadServices(t).CRD.Spec.Versions {
		for _, message := range ruleMessages(v.Schema.OpenAPIV3Schema) {
			tested := slices.ContainsFunc(provoked, func(part string) bool { return strings.Contains(message, part) })
			assert.True(t, tested, "%s: %s", v.Name, message)
		}
	}
}

func ruleMessages(schema *apiextensionsv1.JSONSchemaProps) []string {
	var messages []string
	for _, rule := range schema.XValidations {
		messages = append(messages, rule.Message)
	}
	for name := range schema.Properties {
		child := schema.Properties[name]
		messages = append(messages, ruleMessages(&child)...)
	}
	if schema.Items != nil && schema.Items.Schema != nil {
		messages = append(messages, ruleMessages(schema.Items.Schema)...)
	}
	return messages
}
