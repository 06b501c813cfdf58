// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

func TestARejectionIsExplainedAfterItsCanaryIsGone(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "evidence"))
	r.run(`kubectl datapower init shop --accept-license L-PYHE-KX6R8F
		shop/create-secrets.sh
		kubectl apply -k shop
		kubectl datapower rollout status shop --timeout 5m`)
	assert.Contains(t, r.run("kubectl datapower logs shop-0 --since 1h"), "Executing startup configuration")
	assert.Equal(t, 0, r.exitCodeAfter(os.Interrupt, "kubectl datapower logs shop --follow"))
	assert.Equal(t, 0, r.exitCodeAfter(syscall.SIGTERM, "kubectl datapower status shop --watch"))

	first := r.Field("pod/shop-0", ".metadata.uid")
	r.run("kubectl datapower rollout restart shop; kubectl datapower rollout status shop --timeout 5m")
	assert.NotEqual(t, first, r.Field("pod/shop-0", ".metadata.uid"))

	r.run(`echo 'throw new Error("no price list");' >shop/domains/shop/scripts/hello.js
		sed -i.old 's/timeoutSeconds: 30/timeoutSeconds: 5/' shop/datapowerservice.yaml
		kubectl apply -k shop`)
	explanation := regexp.MustCompile(`(?s)'Error: no price list' in file .* line 1.*status 500.*Internal Error`)
	// The evidence has short timeouts, which a busy machine can exceed. A user would then retry the rollout too.
	const attempts = 4
	for attempt := 1; ; attempt++ {
		r.Eventually("the change is rejected", func() bool {
			return strings.Contains(r.run("kubectl datapower rollout status shop || true"), ": stopped")
		})
		r.Becomes("dp/shop", ".status.rolloutState", "Rejected")
		r.Gone("pod/shop-1")
		printed := r.run("kubectl datapower logs shop --rejected 2>&1 || true")
		if explanation.MatchString(printed) {
			break
		}
		require.Less(t, attempt, attempts, printed)
		r.run("kubectl datapower rollout retry shop")
	}
	r.Says("dp/shop", "Stalled", "True")
	assert.Contains(t, r.run("kubectl datapower status shop"), "kubectl datapower logs shop --rejected")
	assert.Equal(t, 1, r.exitCodeAfter(syscall.SIGTERM, "kubectl datapower rollout undo shop"))

	public := r.run(`kubectl get dp,dpr,dpm,statefulsets,pods,events -o yaml
		kubectl datapower must-gather shop --file archive.tgz
		tar -xzOf archive.tgz`)
	assert.NotRegexp(t, "no price list|Internal Error", public)

	r.Patch("dp/shop", `{"spec":{"commonMetadata":{"labels":{"team":"shop"}}}}`)
	r.Becomes("secret/shop-canary-log", ".metadata.labels.team", "shop")
}

// exitCodeAfter sends a signal to a command as soon as the command has printed. Its standard input stays open.
func (r reader) exitCodeAfter(signal os.Signal, command string) int {
	r.Helper()
	cmd := r.command("exec " + command)
	_, err := cmd.StdinPipe()
	require.NoError(r, err)
	out, err := cmd.StdoutPipe()
	require.NoError(r, err)
	require.NoError(r, process.Spawn(cmd))
	_, err = out.Read(make([]byte, 1))
	require.NoError(r, err)
	require.NoError(r, cmd.Process.Signal(signal))
	_ = cmd.Wait() // The caller checks the exit code.
	return cmd.ProcessState.ExitCode()
}
