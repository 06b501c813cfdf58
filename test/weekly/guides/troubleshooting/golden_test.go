// SPDX-License-Identifier: Apache-2.0

//go:build slow

package troubleshooting_test

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

var update = flag.Bool("update", false, "rewrite the golden files")

const (
	// maxRow is the width of the widest row of kubectl get dp that still fits a terminal.
	maxRow = 160
	// steadyReadings is the number of equal readings, one each second, after which -update writes a golden file.
	steadyReadings = 20
)

// variableParts replace what differs between runs, in this order.
var variableParts = []struct {
	pattern *regexp.Regexp
	with    string
}{
	// Which events are among the last ones, and whether the monitor is busy, depends on timing.
	{regexp.MustCompile(`(?s)\nLAST +TYPE.*`), ""},
	{regexp.MustCompile(`(?m)^(Now|Last work) .*\n`), ""},
	// Each printed command names the kubeconfig of the test.
	{regexp.MustCompile(` --kubeconfig \S+`), ""},
	// These texts differ between versions of Kubernetes.
	{regexp.MustCompile(`(affinity/selector\.) .*?( \(pods|\n)`), "$1 <preemption>$2"},
	{regexp.MustCompile(`Create Pod`), "create Pod"},
	// The rest are numbers, hashes, addresses and ages.
	{regexp.MustCompile(`\bshop-[b-df-hj-np-tv-z2-9]{6,10}\b`), "shop-<hash>"},
	{regexp.MustCompile(`(?m)^(shop-\d+ .* )[\d.]{7,} +\S+( +\S+)$`), "$1<address>  <node>$2"},
	{regexp.MustCompile(`\b\d+(\.\d+){3}(:\d+)`), "<address>$2"},
	{regexp.MustCompile(`(?m)  (\d+[smh])+(  |$)`), "  <age>$2"},
	// The width of a column depends on the parts above.
	{regexp.MustCompile(` {2,}`), "  "},
	{regexp.MustCompile(`(?m) +$`), ""},
}

// read returns the output of kubectl get dp, and the normalised output of both commands.
func read(e *env.Env) (table, both string) {
	e.Helper()
	table = strings.TrimSpace(e.Kubectl("get", "dp"))
	plugin := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	status, err := exec.CommandContext(e.Context(), plugin,
		"--kubeconfig", e.Kubeconfig, "-n", e.Namespace, "status", "shop").CombinedOutput()
	require.NoError(e, err, "%s", status)
	both = fmt.Sprintf("$ kubectl get dp\n%s\n\n$ kubectl datapower status shop\n%s", table, status)
	for _, part := range variableParts {
		both = part.pattern.ReplaceAllString(both, part.with)
	}
	return table, both
}

// matchesGolden waits until the output equals its golden file. Several controllers write the status, so the output may
// need a moment to follow the fault.
func matchesGolden(e *env.Env, name string) {
	e.Helper()
	file := filepath.Join("testdata", name+".txt")
	if *update {
		require.NoError(e, os.WriteFile(file, []byte(steadyOutput(e)), 0o600))
	}
	want, err := os.ReadFile(file)
	require.NoError(e, err)
	table, got := read(e)
	for deadline := time.Now().Add(env.Patience); got != string(want) && time.Now().Before(deadline); {
		time.Sleep(time.Second)
		table, got = read(e)
	}
	assert.Equal(e, string(want), got, "see the package comment for how to rewrite %s", file)
	for row := range strings.SplitSeq(table, "\n") {
		assert.LessOrEqual(e, utf8.RuneCountInString(row), maxRow, "this row is too wide: %s", row)
	}
}

// steadyOutput returns the output once it has stopped changing.
func steadyOutput(e *env.Env) string {
	e.Helper()
	var last string
	equal := 0
	e.Eventually("the output stops changing", func() bool {
		time.Sleep(time.Second)
		if _, now := read(e); now != last {
			last, equal = now, 0
		}
		equal++
		return equal == steadyReadings
	})
	return last
}
