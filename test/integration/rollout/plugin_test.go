// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// plugin runs a subcommand of kubectl datapower rollout, and returns its output.
func (s *service) plugin(line string, exitCode int) string {
	s.Helper()
	cmd := exec.CommandContext(s.Context(), filepath.Join(env.NeedPrograms(s), "kubectl-datapower"),
		append([]string{"--kubeconfig", s.Kubeconfig, "-n", s.Namespace, "rollout"}, strings.Fields(line)...)...)
	out, err := cmd.CombinedOutput()
	require.Equal(s, exitCode, cmd.ProcessState.ExitCode(), "%v: %s", err, out)
	return string(out)
}

func TestThePluginUndoesOrAcceptsARejectedChange(t *testing.T) {
	s := start(t, "plugin", quickGate, "replicas: 2")
	rollout := s.plugin
	good := s.Field("statefulset/gw", updateRevision)
	s.Becomes("dpr/"+good, ".status.workComplete", "true")
	s.rejects(s.edit("shop", "b.cfg", missingFile), good, "ObjectsDown", "shop/partner")
	assert.Contains(t, rollout("status gw", 1), "shop/partner")
	assert.Contains(t, rollout("undo gw --yes", 0), "\n- certificate partner")
	s.Becomes("statefulset/gw", updateRevision, good)
	rollout("status gw --timeout 3m", 0)

	bad := s.edit("shop", "c.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	rollout("accept gw --yes", 0)
	s.runs(bad)
	rollout("status gw --timeout 3m", 0)
}

func TestARetryRepeatsTheCheckOfARejectedChangeOnce(t *testing.T) {
	s := start(t, "retry", quickGate, "replicas: 2")
	good, serving := s.Field("statefulset/gw", updateRevision), s.uids("pod/gw-0")
	s.Becomes("dpr/"+good, ".status.workComplete", "true")
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner", "retry")
	const verdict = `.metadata.annotations.datapower\.ibm\.com/verdict`
	first, returned := s.Field("dpr/"+bad, verdict), s.uids("pod/gw-1")

	s.Delete("configmap/management") // A retry needs no inputs.
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	s.plugin("retry gw", 0)
	assert.NotContains(t, s.plugin("status gw", 1), "shop/partner")
	s.Eventually("the gate gives a second verdict", func() bool {
		second := s.Field("dpr/"+bad, verdict)
		return second != "" && second != first
	})
	s.Says("dpr/"+bad, "Progressing", "False ObjectsDown", "retry")
	s.runs(good)
	assert.NotEqual(t, returned, s.uids("pod/gw-1"), "the second check had a new canary")
	assert.Equal(t, serving, s.uids("pod/gw-0"))
}

func TestAnUndoRestoresTheFirmwareIfVersionAndLicenceCameInTwoEdits(t *testing.T) {
	const version, license = `{"spec":{"version":"11.0.0.3"}}`, `{"spec":{"license":{"license":"L-MBWD-G64ATA"}}}`
	for name, edits := range map[string][2]string{"version": {version, license}, "license": {license, version}} {
		t.Run(name, func(t *testing.T) { start(t, "undo-"+name, gated, "replicas: 1").undoesFirmware(edits) })
	}
}

func (s *service) undoesFirmware(edits [2]string) {
	const firmware = `{.metadata.labels.app\.kubernetes\.io/version}`
	channel, old := s.Field("dp/gw", ".spec.version"), s.Field("pod/gw-0", firmware)
	s.promotes(s.desired())
	s.Patch("dp/gw", edits[0])
	s.Says("dp/gw", "Warning", "True", "L-MBWD-G64ATA")
	s.promotes(s.change("dp/gw", edits[1]))
	s.Ready("gw")

	s.plugin("undo gw --yes", 0)
	assert.Equal(s, channel, s.Field("dp/gw", ".spec.version"))
	s.Becomes("pod/gw-0", firmware, old)
	s.Ready("gw")
}
