// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/specrules"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// The tests of this file cover the rules that stand in both Go and a template.

// resourceWith returns a DataPowerService with fields over the minimal spec.
func resourceWith(t *testing.T, spec string) *unstructured.Unstructured {
	t.Helper()
	cr := &unstructured.Unstructured{Object: map[string]any{"spec": values(t, minimal, spec)}}
	cr.SetName(releaseName)
	return cr
}

// configWith returns the operator's configuration for an administrator's chart values.
func configWith(t *testing.T, chartValues string) *config.Service {
	t.Helper()
	defaults, err := chartutil.CoalesceValues(loadChart(t), values(t, chartValues))
	require.NoError(t, err)
	service, err := config.NewService(defaults, nil, nil)
	require.NoError(t, err)
	return service
}

// refusalsInGo checks both examples of a rule against the chart, and the accepted one against the validation in Go. It
// returns the errors of that validation for the refused example.
func refusalsInGo(t *testing.T, rule specrules.Rule, catalogue *config.Catalogue) field.ErrorList {
	t.Helper()
	validate := func(spec string) field.ErrorList {
		service := new(decode[v1beta3.DataPowerService](t, resourceWith(t, spec)))
		errs, _ := validation.Stored(service, catalogue)
		unfit, _ := validation.Exposure(service, nil)
		return slices.Concat(errs, unfit, validation.Mounts(service, nil))
	}
	assert.NotNil(t, render(t, values(t, minimal, rule.Accepted)).find("StatefulSet"))
	assert.Empty(t, validate(rule.Accepted))
	assert.Contains(t, renderError(t, values(t, minimal, rule.Refused)), rule.ChartMessage)
	return validate(rule.Refused)
}

func TestEveryRefusalOfTheValidationTemplateHasASharedExample(t *testing.T) {
	var messages strings.Builder
	for _, rules := range []map[string]specrules.Rule{specrules.InCRD, specrules.InWebhook} {
		for _, rule := range rules {
			messages.WriteString(rule.ChartMessage + "\n")
		}
	}
	template, err := os.ReadFile(chartFolder + "/templates/_validate.tpl")
	require.NoError(t, err)
	extra, err := os.ReadFile(chartFolder + "/templates/_validate_extra.tpl")
	require.NoError(t, err)
	template = append(template, extra...)
	formats := regexp.MustCompile(`\bfail (?:\(printf? )?"([^"]+)"`).FindAllStringSubmatch(string(template), -1)
	require.Len(t, formats, strings.Count(string(template), " fail "))
	for _, format := range formats {
		pattern := regexp.MustCompile(`%[sdq]`).ReplaceAllString(regexp.QuoteMeta(format[1]), ".+")
		assert.True(t, regexp.MustCompile(pattern).MatchString(messages.String()),
			"add an example for %q to test/lib/specrules", format[1])
	}
}

func TestAChartValueForAnExtraPodHasNoEffectOnAServiceThatDoesNotAllowIt(t *testing.T) {
	const surge, peering = "updateStrategy: {mode: automatic, maxSurge: 1}", "peering: [{name: a, domain: default}]"
	added, err := datapowerservice.NewValues(configWith(t, surge)).
		WithoutInputs(t.Context(), resourceWith(t, peering), anyInputs{})
	require.NoError(t, err)
	assert.Equal(t, false, added["surge"])
	for _, given := range []string{
		peering + "\noperator: {monitor: {external: true, peering: false}}", "operator: {surge: false}",
	} {
		m := render(t, values(t, minimal, surge, given))
		assert.Equal(t, "RollingUpdate", m.at("StatefulSet|spec|updateStrategy|type"), given)
	}
}

// A pod template that depended on the monitor would restart all gateways when the user switches monitoring on.
func TestMonitoredPeeringDoesNotChangeThePodTemplate(t *testing.T) {
	for strategy, want := range map[string]string{
		`null`: "OnDelete", `{mode: automatic}`: "OnDelete", `{mode: manual, partition: 1}`: "RollingUpdate",
	} {
		spec := "updateStrategy: " + strategy
		plain := render(t, values(t, minimal, spec))
		monitored := render(t, values(t, minimal, spec, "operator: {monitor: {peering: true}}"))
		assert.Equal(t, want, monitored.at("StatefulSet|spec|updateStrategy|type"), strategy)
		assert.Equal(t, plain.at("StatefulSet|spec|template"), monitored.at("StatefulSet|spec|template"), strategy)
	}
}
