// SPDX-License-Identifier: Apache-2.0

package chartcheck_test

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/internal/chartcheck"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	service    = "helm-charts/datapowerservice/"
	added      = service + "templates/added.yaml"
	podMonitor = "apiVersion: monitoring.coreos.com/v1\nkind: PodMonitor\nmetadata: {name: a}\n"
)

// files has the text that is appended to each file.
type files map[string]string

func portal(schema, template string) files {
	return files{
		"watches.yaml":           "- {group: a.test, version: v1, kind: Portal, chart: web, kinds: {v1: [Service]}}",
		"web/Chart.yaml":         "{apiVersion: v2, name: web, version: 1.0.0}",
		"web/values.schema.json": schema,
		"web/templates/a.yaml":   template,
	}
}

func check(t *testing.T, watches string) (warnings string, err error) {
	t.Helper()
	getenv := func(string) string { return "" }
	loaded, err := config.Load(watches, getenv)
	require.NoError(t, err)
	for _, w := range loaded.Watches {
		found, err := chartcheck.Check(w, getenv, chartcheck.AssumedCapabilities())
		if err != nil {
			return "", err
		}
		warnings += strings.Join(found, "\n")
	}
	return warnings, nil
}

func edited(t *testing.T, edits files) (watches string) {
	t.Helper()
	watches = env.WatchesFile(t)
	for name, text := range edits {
		path := filepath.Join(filepath.Dir(watches), name)
		before, _ := os.ReadFile(path) // Most of the files are new.
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, append(before, text...), 0o600))
	}
	return watches
}

func when(condition, template string) string {
	return "{{ if " + condition + " }}\n" + template + "{{ end }}"
}

func TestAMistakeThatBlocksEveryResourceIsRefusedWithItsFileAndRemedy(t *testing.T) {
	const isServed = `.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/ServiceMonitor"`
	for want, edits := range map[string]files{
		`added.yaml:1.*unexpected EOF; correct the template`: {added: "{{ if true }}"},
		`added.yaml:2.*"qoute" not defined`:                  {added: when("false", "{{ qoute 1 }}")},
		`added.yaml: .*line 2.*helm template --debug`:        {added: "a: 1\n  b: 2"},
		`added.yaml: .*under monitoring.coreos.com/v1`:       {added: podMonitor},
		`added.yaml: .*kind PodMonitor`:                      {added: when(isServed, podMonitor)},
		`added.yaml: .*Service.*under serving.test/v1`:       {added: "{apiVersion: serving.test/v1, kind: Service}"},
		`added.yaml: .*Secret.*outside the chart`:            {added: "{apiVersion: v1, kind: Secret}"},
		`added.yaml: .*without apiVersion or kind`:           {added: "metadata: {name: a}"},
		`values.yaml: .*'team'.*values.schema.json`:          {service + "values.yaml": "team: web"},
		`values.yaml: at '/operator'.*'mine'`:                {service + "values.yaml": "  mine: 1"},
		`values.yaml: at '/debug': got string`:               {service + "values.yaml": "debug: often"},
		`values.schema.json: .*correct the schema`:           {service + "values.schema.json": "}"},
		`web/values.schema.json: .*correct the schema`:       portal(`{"type": "thing"}`, ""),
		`a.yaml: .*kinds of ExposedAPI`:                      {"helm-charts/exposedapi/templates/a.yaml": podMonitor},
		`a.yaml: .*kinds of Portal`:                          portal("{}", podMonitor),
	} {
		_, err := check(t, edited(t, edits))
		if assert.Error(t, err, want) {
			assert.Regexp(t, want, err.Error())
		}
	}
}

func TestAFailureThatARealSpecCanAvoidOnlyWarns(t *testing.T) {
	for want, edits := range map[string]files{
		`^$`:                                {added: "kind: Pod\nmetadata: {annotations: {helm.sh/hook: test}}"},
		`added.yaml.*name a team`:           {added: `# {{ required "name a team" .Values.labels.team }}`},
		`Service: templates/added.yaml`:     {added: "owner: {{ .Values.serviceAccountName }}@example.com"},
		`added.yaml.*field "spec.port"`:     {added: "{apiVersion: v1, kind: Service, spec: {port: 1}}"},
		`values.yaml: .*must not be null`:   {service + "values.yaml": "healthCheckListener: null"},
		`added.yaml.*nil pointer`:           {added: "# {{ .Values.expose.type }}"},
		`added.yaml can render the kind Po`: {added: when(".Values.debug", podMonitor)},
		`Portal.*missing property 'host'`:   portal(`{"required": ["host"]}`, ""),
		`Portal.*missing property 'url'`:    portal(`{"anyOf": [{"required": ["host"]}, {"required": ["url"]}]}`, ""),
		`Portal: templates/a.yaml`:          portal("{}", "image: {{ .Values.name }}@{{ .Values.digest }}"),
	} {
		warnings, err := check(t, edited(t, edits))
		assert.NoError(t, err, want)
		assert.Regexp(t, want, warnings)
	}
}

func TestTheShippedChartsHaveNoFinding(t *testing.T) {
	warnings, err := check(t, env.File(t, "watches.yaml"))
	require.NoError(t, err)
	assert.Empty(t, warnings)
}

// The operator sets these values for each service, so a schema without one of them would refuse all services.
func TestAChartThatLacksAValueOfTheOperatorIsRefused(t *testing.T) {
	site, err := config.LoadService(env.File(t, "watches.yaml"), func(string) string { return "" })
	require.NoError(t, err)
	minimal := &unstructured.Unstructured{Object: map[string]any{"spec": config.MinimalServiceSpec(site.Values)}}
	empty := fake.NewClientBuilder().Build()
	set, err := datapowerservice.NewValues(site).WithoutInputs(t.Context(), minimal, references.NewReader(empty, empty))
	require.NoError(t, err)

	for _, name := range append(slices.Collect(maps.Keys(set)), "revision", "references") {
		watches := env.WatchesFile(t)
		folder := filepath.Join(filepath.Dir(watches), service)
		removeField(t, folder+"/values.yaml", "operator", name)
		removeField(t, folder+"/values.schema.json", "properties", "operator", "properties", name)
		_, err := check(t, watches)
		if assert.Error(t, err, name) {
			assert.Regexp(t, `values.schema.json: .*'`+name+`' not allowed.*repeat your edits`, err.Error())
		}
	}
}

// removeField writes a YAML or JSON file again without a field. The result is JSON, which is YAML too.
func removeField(t *testing.T, file string, path ...string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	var fields map[string]any
	require.NoError(t, yaml.Unmarshal(text, &fields))
	unstructured.RemoveNestedField(fields, path...)
	text, err = json.Marshal(fields)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, text, 0o600))
}
