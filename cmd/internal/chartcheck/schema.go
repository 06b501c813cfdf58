// SPDX-License-Identifier: Apache-2.0

package chartcheck

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// violation matches a line of Helm's error, which has no structure. The groups are the top-level key and the problem.
var violation = regexp.MustCompile(`at '/?([^/']*)[^']*': (.*)`)

// summary matches a problem that only introduces further lines.
var summary = regexp.MustCompile(`^(validation|'\w+') failed`)

func (t *trial) checkSchema(top chartutil.Values) {
	values, _ := top["Values"].(chartutil.Values)
	err := chartutil.ValidateAgainstSchema(t.chart, values)
	if err == nil {
		return
	}
	violations := violation.FindAllStringSubmatch(err.Error(), -1)
	if len(violations) == 0 || strings.Contains(err.Error(), "metaschema") {
		t.refuse(chartutil.SchemafileName, "%s; correct the schema", strings.Join(strings.Fields(err.Error()), " "))
		return
	}
	slices.SortFunc(violations, slices.Compare)
	for _, match := range violations {
		line := match[0]
		key := match[1]
		problem := match[2]
		isPlaceholder := key != "" && values[key] == nil
		dependsOnSpec := t.spec[key] != nil || isPlaceholder || strings.HasPrefix(problem, "missing propert")
		switch {
		case summary.MatchString(problem):
		case dependsOnSpec:
			t.warn(errors.New(line))
		case key == kind.ValuesKey && t.acceptsOwnValues():
			t.refuse(chartutil.SchemafileName, "%s; the operator sets the values below this key, so repeat your "+
				"edits on the chart of this version of the operator", line)
		default:
			t.refuse(chartutil.ValuesfileName, "%s; correct the value there or in overrideValues of watches.yaml, "+
				"or allow the value in %s, which go run ./hack/chartdoc generates for the shipped charts",
				strings.TrimPrefix(line, "at '': "), chartutil.SchemafileName)
		}
	}
}

// acceptsOwnValues reports whether the chart's values.yaml passes the chart's schema.
func (t *trial) acceptsOwnValues() bool {
	return chartutil.ValidateAgainstSchema(t.chart, t.chart.Values) == nil
}
