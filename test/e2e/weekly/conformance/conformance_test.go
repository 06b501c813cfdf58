// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package conformance_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// fakeKind hands out the test's cluster. The operator's image is loaded already.
const fakeKind = `#!/bin/sh
echo "$1" >>"$(dirname "$0")/calls"
[ "$1" != create ] || cp "$TEST_KUBECONFIG" "$KUBECONFIG"`

// answers are those of the simulator without a variant.
var answers = []string{
	"programs: tar unpacks", "health service: it comes up", "to / with 200, and to /healthz with 200",
	"mkdir: it works in the start-up files of all", "ciphers: a TLS server profile without them stays down",
}

// none marks a variant that only adds a line to the report.
const none = -1

// variants have a setting that selects the variant, and the answer that replaces one of the usual answers.
var variants = []struct {
	name, setting string
	replaces      int
	answer        string
}{
	{"no tar", "GATEWAY_IMAGE=localhost/simulator:no-tar", 0, "programs: tar cannot unpack"},
	{"health down", start("health=down"), 1, "health service: it stays down"},
	{"health taken", start("health=taken"), 1, "health service: another program"},
	{"only healthz", start("checker=healthz"), 2, "to / with 404, and to /healthz with 200"},
	{"mkdir refused", start("mkdir=refused"), 3, "mkdir: it does not work"},
	{"mkdir in default", start("mkdir=default-only"), 3, "mkdir: it works only in"},
	{"ciphers", start("ciphers=optional"), 4, "ciphers: a TLS server profile comes up"},
	{"built-ins down", start("builtins=down"), none, "down: RateLimitConfiguration shop/rate-limit-config"},
}

// start selects a variant. The domain loads for longer than a probe's period, so a pod that does not wait for the
// domain becomes ready too early.
func start(option string) string {
	return fmt.Sprintf("GATEWAY_SPEC=env: [{name: GATEWAY_START, value: %q}, {name: GATEWAY_LOAD_TIME, value: 8s}]",
		option)
}

const neverReady = "GATEWAY_SPEC=env: [{name: GATEWAY_BOOT_TIME, value: 1h}]"

func TestTheConformanceRun(t *testing.T) {
	j := env.NewJourney(t)
	smallrequests.Install(j.Env)
	defer func() {
		j.Kubectl("delete", "namespace", "--selector=datapower.ibm.com/conformance")
		installation.Remove(j.Env, env.File(t), os.Getenv("E2E_IMAGE"))
		smallrequests.Remove(j.Env)
	}()
	j.Phase("a wrong setting is refused", func() {
		for _, setting := range []string{"STEPS=shrot", "TIMEOUT=3", "GATEWAY_SPEC=text"} {
			output, err := command(j.Env, "CLUSTER=kind", "KIND=false", fakeDocker(j.Env), setting).CombinedOutput()
			require.Error(j, err)
			name, _, _ := strings.Cut(setting, "=")
			assert.Regexp(j, "(?s)"+name+".*See docs/conformance.md", string(output))
		}
	})
	j.Phase("one command installs the operator on kind and passes", func() { onKind(j.Env) })
	t.Run("variants", func(t *testing.T) { withVariants(t, j.Env) })
	t.Run("stops", func(t *testing.T) { withStops(t, j.Env) })
}

func withVariants(t *testing.T, e *env.Env) {
	for _, variant := range variants {
		t.Run(variant.name, func(t *testing.T) {
			t.Parallel()
			result := run(e.With(t), "", "STEPS=short", variant.setting)
			require.NoError(t, result.err, result.output)
			assert.Contains(t, result.report, variant.answer)
			for i, answer := range answers {
				if i != variant.replaces {
					assert.Contains(t, result.report, answer)
				}
			}
		})
	}
}

func withStops(t *testing.T, e *env.Env) {
	for _, c := range []struct {
		name, interruptAt, cause string
		settings                 []string
	}{
		{"an absent image", "", "cannot start: shop-0 waits with (ErrImagePull|ImagePullBackOff)",
			[]string{"GATEWAY_IMAGE=localhost:1/absent:1"}},
		{"an image that exits", "", "cannot start: shop-0 has exited with code 1", []string{start("unknown")}},
		{"an image that is never ready", "", "not started within 40s: shop-0 runs",
			[]string{neverReady, "PATIENCE=40s"}},
		{"a timeout", "", "longer than TIMEOUT=20s", []string{neverReady, "TIMEOUT=20s"}},
		{"an interrupt", "shop-0 runs", "signal received", []string{neverReady}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			result := run(e.With(t), c.interruptAt, c.settings...)
			require.Error(t, result.err)
			assert.Regexp(t, `^FAIL .*\n +The run has stopped: .*`+c.cause, result.report)
			assert.NotContains(t, result.report, "readme:", "No further step may run.")
			assert.Contains(t, result.file("short/status.yaml"), "kind: DataPowerService")
			assert.Contains(t, result.file("short/operator.log"), `"name":"shop"`)
		})
	}
}

func onKind(e *env.Env) {
	programs := e.TempDir()
	require.NoError(e, os.WriteFile(programs+"/kind", []byte(fakeKind), 0o700))
	result := run(e, "", "CLUSTER=kind", "KIND="+programs+"/kind", "TEST_KUBECONFIG="+e.Kubeconfig, fakeDocker(e))
	require.NoError(e, result.err, result.output)
	assert.Regexp(e, `(?s)^pass .*operator: .*datapower-operator.*Kubernetes: v1\..*firmware IDG\..*checkout: `,
		result.report)
	assert.Regexp(e, `^pass  THE SIMULATOR`, result.report)
	assert.NotContains(e, result.report, "readme:", "The short run is the default.")
	for _, answer := range answers {
		assert.Contains(e, result.report, answer)
	}
	calls, err := os.ReadFile(filepath.Join(programs, "calls"))
	require.NoError(e, err)
	assert.Equal(e, "create\nload\ndelete\n", string(calls))
	assert.NotRegexp(e, `choose a good one|PRIVATE KEY|\$[156]\$`, result.file(""))

	_, err = e.Exec(exec.Command("make", "-C", env.File(e), "conformance-replay", "REPORT="+result.archive), "")
	require.NoError(e, err)
}

// fakeDocker returns a PATH with a script in place of Docker.
func fakeDocker(e *env.Env) string {
	folder := e.TempDir()
	require.NoError(e, os.WriteFile(folder+"/docker", []byte("#!/bin/sh\necho x86_64 17000000000"), 0o700))
	return "PATH=" + folder + ":" + path(e)
}

func path(e *env.Env) string { return filepath.Dir(e.KubectlPath()) + ":" + os.Getenv("PATH") }

// result is what a run has left.
type result struct {
	*env.Env
	output, archive, report string
	err                     error
}

var archivePath = regexp.MustCompile(`are in (\S+\.tar\.gz)`)

func command(e *env.Env, settings ...string) *exec.Cmd {
	cmd := exec.Command("make", "-C", env.File(e), "conformance")
	cmd.Env = append(os.Environ(), "MAKEFLAGS=", "CLUSTER=existing", "KUBECONFIG="+e.Kubeconfig, "PATH="+path(e),
		"GATEWAY_IMAGE=localhost/simulator:1", "GATEWAY_VERSION=10.6.0.11", "ACCEPT_LICENSE=L-PYHE-KX6R8F")
	cmd.Env = append(cmd.Env, settings...)
	return cmd
}

// run runs the command. It interrupts the command at a line of output that contains interruptAt, unless that is empty.
func run(e *env.Env, interruptAt string, settings ...string) result {
	e.Helper()
	cmd := command(e, settings...)
	group, err := process.NewGroup()
	require.NoError(e, err)
	defer group.Kill()
	pipe, err := cmd.StdoutPipe()
	require.NoError(e, err)
	cmd.Stderr = cmd.Stdout
	require.NoError(e, group.Start(cmd))
	r := result{Env: e}
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		r.output += lines.Text() + "\n"
		if interruptAt != "" && strings.Contains(lines.Text(), interruptAt) {
			assert.NoError(e, group.Interrupt())
			interruptAt = ""
		}
	}
	r.err = cmd.Wait()
	found := archivePath.FindStringSubmatch(r.output)
	require.NotNil(e, found, r.output)
	r.archive = found[1]
	r.report = r.file("report.txt")
	return r
}

// file returns a file of the archive, or all files for an empty name.
func (r result) file(name string) string {
	r.Helper()
	member := strings.TrimSuffix(filepath.Base(r.archive), ".tar.gz") + "/" + name
	content, err := r.Exec(exec.Command("tar", "-xzOf", r.archive, member), "")
	require.NoError(r, err)
	return content
}
