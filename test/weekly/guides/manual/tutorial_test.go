// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

var (
	tutorialBlock = regexp.MustCompile("(?ms)^```(\\w+)\n(.*?)^```$")
	// revisionHash matches the hash of a revision, which differs in each run.
	revisionHash = regexp.MustCompile(`\b[b-df4-9]{6,10}\b`)
	// varyingTime matches an age and a timestamp.
	varyingTime = regexp.MustCompile(`\b(\d+[ms])+\b|\d{4}-\d\d-\d\dT[\d:]+Z`)
	// forwardedPort and localPort match the two ends of a port forwarding.
	forwardedPort = regexp.MustCompile(`(port-forward \S+) (\d+)`)
	localPort     = regexp.MustCompile(`localhost:\d+`)
)

// The test runs each block of commands in order, and compares each block of output with what the commands print.
func TestTheTutorialWorksAsPrinted(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "tutorial"))
	liveView := filepath.Join(t.TempDir(), "live-view")
	var printed, screens, gateway string
	blocks := tutorialBlock.FindAllStringSubmatch(guide.Page(t, firstPart), -1)
	for i, block := range blocks {
		showsError := i+1 < len(blocks) && errorLine.MatchString(blocks[i+1][2])
		switch language, text := block[1], block[2]; {
		case language == "sh" && strings.Contains(text, "--watch"):
			r.start(text, liveView)
		case language == "sh" && showsError:
			gateway = r.Field("pod/shop-0", ".metadata.uid")
			printed = r.run("exec 2>&1\n" + lastLine.ReplaceAllString(text, "! $0"))
		case language == "sh":
			printed = r.run(text)
		case strings.Contains(text, "Rollout   Rejected"):
			r.Becomes("dp/shop", ".status.rolloutState", "Rejected")
			r.Gone("pod/shop-1")
			screens += text
		case strings.HasPrefix(text, "Service "):
			screens += text
		default:
			r.compare(text, printed)
		}
		if strings.Contains(block[2], "rollout undo shop --yes") {
			assert.Equal(t, gateway, r.Field("pod/shop-0", ".metadata.uid"), "The wrong script must restart nothing.")
		}
	}
	require.Contains(t, screens, "Rejected")
	r.compare(screens, env.ReadFile(t, liveView))
	assert.NotContains(t, env.ReadFile(t, liveView), "Outage")
	r.Eventually("the clean-up leaves nothing", func() bool {
		return r.Kubectl("get", "dp,pods,services,secrets,configmaps", "--output=name") == "configmap/kube-root-ca.crt"
	})
}

// reader has a shell in an empty folder, and a kubeconfig whose current namespace is that of the test.
type reader struct {
	*env.Env
	folder, kubeconfig string
}

func newReader(e *env.Env) reader {
	r := reader{Env: e, folder: e.TempDir(), kubeconfig: filepath.Join(e.TempDir(), "kubeconfig")}
	config, err := (&clientcmd.ClientConfigLoadingRules{ExplicitPath: e.Kubeconfig}).Load()
	require.NoError(e, err)
	config.Contexts[config.CurrentContext].Namespace = e.Namespace
	require.NoError(e, clientcmd.WriteToFile(*config, r.kubeconfig))
	return r
}

func (r reader) command(script string) *exec.Cmd {
	cmd := exec.CommandContext(r.Context(), "bash", "-ec", script)
	cmd.Dir = r.folder
	cmd.Env = []string{
		guide.PathVariable(r.Env), "KUBECONFIG=" + r.kubeconfig, "HOME=" + r.folder, "no_proxy=localhost",
		env.CoverageVariable(),
	}
	return cmd
}

// run returns the output of commands. They get a free local port for their port forwarding.
func (r reader) run(script string) string {
	r.Helper()
	_, port, err := net.SplitHostPort(env.FreeAddress(r))
	require.NoError(r, err)
	script = forwardedPort.ReplaceAllString(script, "$1 "+port+":$2")
	script = localPort.ReplaceAllString(script, "localhost:"+port)
	printed, err := r.Exec(r.command("trap 'kill $(jobs -p) 2>/dev/null || true' EXIT\n"+script), "")
	require.NoError(r, err)
	return printed
}

// start runs a command until the test ends, and writes its output to a file.
func (r reader) start(command, file string) {
	r.Helper()
	require.NoError(r, os.WriteFile(file, nil, 0o600))
	cmd := r.command(fmt.Sprintf("exec >>%q 2>&1; exec %s", file, command))
	require.NoError(r, process.Spawn(cmd))
	r.Cleanup(func() { _ = cmd.Wait() }) // The end of the test's context kills the command.
	r.Eventually("the command prints", func() bool { return env.ReadFile(r, file) != "" })
}

// compare asserts that each shown line was printed.
func (r reader) compare(shown, printed string) {
	r.Helper()
	for _, line := range r.missing(shown, printed) {
		r.Errorf("The manual shows the line %q, but the output is:\n%s", line, printed)
	}
}

// missing returns the shown lines that were not printed. It ignores hashes, times, alignment and the omission "...".
func (r reader) missing(shown, printed string) (lines []string) {
	normal := func(text string) string {
		text = revisionHash.ReplaceAllString(strings.ReplaceAll(text, r.Namespace, "default"), "HASH")
		text = varyingTime.ReplaceAllString(text, "TIME")
		return strings.Join(strings.Fields(text), " ")
	}
	for line := range strings.Lines(shown) {
		if line != "...\n" && !strings.Contains(normal(printed), normal(line)) {
			lines = append(lines, line)
		}
	}
	return lines
}
