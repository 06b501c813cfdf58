// SPDX-License-Identifier: Apache-2.0

package fieldclass_test

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
)

const (
	repository  = "../../../"
	chartFolder = repository + "helm-charts/datapowerservice"
)

func read(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(content)
}

func parse(t *testing.T, text string) (values map[string]any) {
	t.Helper()
	require.NoError(t, yaml.Unmarshal([]byte(text), &values))
	return values
}

func names(table map[string]fieldclass.Class) []string { return slices.Sorted(maps.Keys(table)) }

func TestEveryFieldOfTheSpecHasAClass(t *testing.T) {
	var fields []string
	for _, field := range reflect.VisibleFields(reflect.TypeFor[v1beta3.DataPowerServiceSpec]()) {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
			fields = append(fields, name)
		}
	}
	assert.ElementsMatch(t, fields, names(fieldclass.Spec), "give each field of the spec one entry in Spec")
}

func TestEveryChartValueHasAClass(t *testing.T) {
	values := parse(t, read(t, chartFolder+"/values.yaml"))
	for name, value := range values["defaults"].(map[string]any) {
		values["defaults."+name] = value
	}
	delete(values, "defaults")
	delete(values, "operator") // The operator sets this value, and users do not.
	assert.ElementsMatch(t, slices.Collect(maps.Keys(values)),
		slices.Concat(names(fieldclass.Spec), names(fieldclass.ChartValues)),
		"give each chart value that is not a field of the spec one entry in ChartValues")
}

// usersAnnotation matches the two ways in which the manual tells users to annotate a service: a row of the table in
// annotations.md, and a command.
var usersAnnotation = regexp.MustCompile("(?m)(?:^\\| `|kubectl annotate (?:dp|datapowerservices?)[ /][^=\n]*?)" +
	`((?:datapower\.ibm\.com|helm\.sdk\.operatorframework\.io)/[a-z-]*[a-z])`)

func TestEveryAnnotationThatTheManualOffersHasAClass(t *testing.T) {
	pages, err := filepath.Glob(repository + "docs/*/*.md")
	require.NoError(t, err)
	var offered []string
	for _, page := range pages {
		for _, found := range usersAnnotation.FindAllStringSubmatch(read(t, page), -1) {
			if !strings.HasPrefix(found[0], "|") || filepath.Base(page) == "annotations.md" {
				offered = append(offered, found[1])
			}
		}
	}
	require.Subset(t, offered, []string{"datapower.ibm.com/stop", "datapower.ibm.com/pause-rollout"})
	assert.Subset(t, names(fieldclass.Annotations), offered, "give each annotation one entry in Annotations")
}

func TestOnlyOperationsAreTakenFromTheOtherSpec(t *testing.T) {
	recorded := parse(t, "{image: old, replicas: 1, podAutoScaling: {method: HPA}}")
	current := parse(t, "{image: new, debug: true, replicas: 0, updateStrategy: {mode: manual}}")
	assert.Equal(t, parse(t, "{image: old, replicas: 0}"),
		fieldclass.WithOperationsOf(recorded, current))
	assert.Contains(t, recorded, "podAutoScaling", "the argument stays as it is")
}
