// SPDX-License-Identifier: Apache-2.0

package shipped

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
)

// Firing lists all alerts that fire at each time after the first scrape. An alert is written as its name and its
// severity, such as "DataPowerServiceDown critical". An alert that fires twice must be listed twice.
type Firing map[time.Duration][]string

// interval is the time between two scrapes, and between two evaluations.
const interval = 30 * time.Second

type object = map[string]any

// AssertFiring checks with promtool that exactly the wanted alerts fire while two replicas export the same series.
// Each extra series is a line such as `metric{label="value"} 1`. The clock of promtool starts at the Unix time 0.
func AssertFiring(t testing.TB, want Firing, families []*dto.MetricFamily, extra ...string) {
	t.Helper()
	require.NotEmpty(t, want, "name at least one time")
	root, err := binaries.RepositoryRoot(".")
	require.NoError(t, err)
	var rules File
	for _, kind := range Kinds {
		rules.Groups = append(rules.Groups, Rules(t, root, kind).Groups...)
	}
	times := slices.Sorted(maps.Keys(want))
	var checks []object
	step := 5 * time.Minute // Fewer evaluations give the same result for constant series, and are much faster.
	for _, at := range times {
		if at%step != 0 {
			step = interval
		}
		checks = append(checks, check(at, want[at]))
	}
	every := model.Duration(step)
	tests := object{"rule_files": []string{"rules.yaml"}, "evaluation_interval": every, "tests": []object{{
		"interval": model.Duration(interval), "promql_expr_test": checks,
		"input_series": scrape(t, families, extra, slices.Max(times)),
	}}}
	promtool := exec.CommandContext(t.Context(), "promtool", "test", "rules", "test.yaml")
	promtool.Dir = t.TempDir()
	for name, content := range (object{"rules.yaml": rules, "test.yaml": tests}) {
		data, err := yaml.Marshal(content)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(promtool.Dir, name), data, 0o600))
	}
	out, err := promtool.CombinedOutput()
	assert.NoError(t, err, "%s", out)
}

// check returns the test for promtool which compares the firing alerts at one time.
func check(at time.Duration, alerts []string) object {
	counts := map[string]int{}
	for _, alert := range alerts {
		name, severity, _ := strings.Cut(alert, " ")
		counts[fmt.Sprintf("{alertname=%q, severity=%q}", name, severity)]++
	}
	var samples []object
	for labels, count := range counts {
		samples = append(samples, object{"labels": labels, "value": count})
	}
	const firing = `count by (alertname, severity) (ALERTS{alertstate="firing"})`
	return object{"expr": firing, "eval_time": model.Duration(at), "exp_samples": samples}
}

// scrape returns the input series for promtool. As with honorLabels, a series' own labels override the target's.
func scrape(t testing.TB, families []*dto.MetricFamily, extra []string, duration time.Duration) (series []object) {
	t.Helper()
	lines := append([]string{`up{container="helm-operator"} 1`, `up{container="sidecar"} 1`}, extra...)
	parser := expfmt.NewTextParser(model.LegacyValidation)
	parsed, err := parser.TextToMetricFamilies(strings.NewReader(strings.Join(lines, "\n") + "\n"))
	require.NoError(t, err)
	all := slices.AppendSeq(slices.Clone(families), maps.Values(parsed))
	samples, err := expfmt.ExtractSamples(&expfmt.DecodeOptions{}, all...)
	require.NoError(t, err)
	for _, pod := range []model.LabelValue{"operator-0", "operator-1"} {
		for _, sample := range samples {
			labels := model.Metric{
				"job": "datapower-operator-metrics", "service": "datapower-operator-metrics", "instance": pod,
				"namespace": "datapower-system", "pod": pod, "container": "sidecar", "endpoint": "https-sidecar",
			}
			maps.Copy(labels, sample.Metric)
			values := fmt.Sprintf("%s+0x%d", sample.Value, duration/interval+1)
			series = append(series, object{"series": labels.String(), "values": values})
		}
	}
	return series
}
