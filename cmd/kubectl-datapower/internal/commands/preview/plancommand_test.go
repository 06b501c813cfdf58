// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

func TestFailOnFailsForItsEffectAndForEachWorseEffect(t *testing.T) {
	for failOn, failing := range map[string]string{
		"":        "",
		"update":  "update restart outage blocked refused unknown",
		"restart": "restart outage blocked refused unknown",
		"outage":  "outage blocked refused unknown",
		"blocked": "blocked refused unknown",
		"refused": "refused unknown",
		"unknown": "unknown",
	} {
		require.NoError(t, planFlags{failOn: failOn}.check())
		for _, effect := range datapowerservice.Effects {
			r := report{Services: []row{{Effect: "nothing"}, {Effect: effect}}}
			fails := errors.Is(r.check(failOn), ErrEffect)
			assert.Equal(t, slices.Contains(strings.Fields(failing), effect), fails, "%s, --fail-on %s", effect, failOn)
		}
	}
}

func TestRefusalsAndFindingsStandUncutBelowTheTable(t *testing.T) {
	long := strings.Repeat("spec.users[0].accessLevel is wrong; ", 50) + "end"
	var out strings.Builder
	report{Services: []row{
		{Namespace: "a", Name: "one", Effect: "refused", Cause: long + "\nsecond"},
		{Namespace: "a", Name: "two", Effect: "restart", Findings: []string{long}},
	}}.write(&out)
	assert.Regexp(t, `one +refused +- +- +see below\n`, out.String())
	assert.Contains(t, out.String(), "DataPowerService a/one:\n  refused: "+long+"\n  refused: second\n")
	assert.Contains(t, out.String(), "DataPowerService a/two:\n  finding: "+long+"\n")
}

func TestTheMistakeThatBlocksAChangeIsPrintedOnce(t *testing.T) {
	var out strings.Builder
	row{
		Effect: "blocked", Cause: "a.js: a syntax error: correct the file (ConfigMap a, line 8)",
		Findings: []string{"ConfigMap a, line 8: a syntax error: correct the file", "ConfigMap b: another mistake"},
	}.writeDetails(&out)
	assert.Equal(t, 1, strings.Count(out.String(), "a syntax error"))
	assert.Contains(t, out.String(), "finding: ConfigMap b: another mistake")
}

func TestTheOrderOfTheWritesCanOnlyMakeAForecastWorse(t *testing.T) {
	for _, c := range []struct {
		final      string
		between    forecast.Forecast
		want, note string
	}{
		{"restart", forecast.Forecast{Effect: "outage"}, "outage", "^the outage depends .* DataPowerService gw first$"},
		{"restart", forecast.Forecast{Effect: "outage", WaitsFor: []string{"pause"}}, "restart", "^$"},
		{"restart", forecast.Forecast{Effect: "refused"}, "restart", "^$"},
		{"restart", forecast.Forecast{Effect: "restart", Restarts: 2}, "restart", "^$"},
		{"restart", forecast.Forecast{Effect: "unknown"}, "unknown", "^$"},
		{"blocked", forecast.Forecast{Effect: "outage"}, "blocked", "^an outage depends"},
		{"refused", forecast.Forecast{Effect: "restart", Restarts: 2}, "refused", "^a restart depends"},
	} {
		got := withEarlyEffect(forecast.Forecast{Effect: c.final}, c.between, "DataPowerService gw")
		assert.Equal(t, c.want, got.Effect, c)
		assert.Regexp(t, c.note, strings.Join(got.Notes, ""), c)
	}
}

func TestPlanRefusesUnusableInputBeforeItConnects(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("empty", 0o700))
	const secret = "apiVersion: v1\nkind: Secret\n"
	for _, c := range []struct{ args, stdin, want string }{
		{"-f -", "", "standard input has no objects"},
		{"-f -", "---\n# nothing\n", "standard input has no objects"},
		{"-f -", "apiVersion: v1\nkind: List\nitems: []", "standard input has no objects"},
		{"-f -", secret, "a Secret has no name"},
		{"-f -", secret + "stringData: {password: *hush}", "a value begins with *"},
		{"-f -", "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization", "use -k"},
		{"-f shop/kustomization.yaml", "", "use -k shop"},
		{"-k empty", "", "no folder with a kustomization.yaml"},
		{"--fail-on nothing", "", "write one of update, restart"},
		{"shop -A", "", "a name cannot be used with -A"},
		{"shop other", "", "the name of one DataPowerService"},
	} {
		var o cli.Options
		o.In = strings.NewReader(c.stdin)
		cmd := NewPlan(o)
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs(strings.Fields(c.args))
		err := cmd.Execute()
		require.ErrorContains(t, err, c.want, c)
		assert.NotContains(t, err.Error(), "hush")
	}
}
