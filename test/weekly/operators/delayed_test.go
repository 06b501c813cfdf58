// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// whileFrozen runs a function while a program gets no CPU time.
func whileFrozen(t *testing.T, program *env.Program, run func()) {
	require.NoError(t, syscall.Kill(program.Pid(), syscall.SIGSTOP))
	defer func() { assert.NoError(t, syscall.Kill(program.Pid(), syscall.SIGCONT)) }()
	run()
}

func TestRolloutStatusWaitsUntilTheOperatorHasSeenEveryChange(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "unseen")
	both := withoutOperator.Namespaced(e)
	helmOperator := e.Start(both[0])
	e.Start(both[1])
	s := rollouttest.Create(e, "replicas: 1",
		"env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: a, optional: true}}}]")
	s.Plugin("status gw --timeout=3m", 0)
	for _, c := range []struct {
		command  string
		restarts bool
	}{
		{"create secret generic token --from-literal=a=1", true},
		{`patch secret token --patch={"stringData":{"a":"2"}}`, true},
		{"label secret token team=shop", false},
		{"annotate configmap shop team=shop", false},
		{"annotate dp gw datapower.ibm.com/pause=true", false},
		{"annotate dp gw datapower.ibm.com/pause-", false},
	} {
		before := s.UIDs("pod/gw-0")
		whileFrozen(t, helmOperator, func() {
			s.Kubectl(strings.Fields(c.command)...)
			assert.NotContains(t, s.Plugin("status gw", 0), "complete", c.command)
		})
		assert.NotContains(t, s.Plugin("status gw --timeout=3m", 0), "Not checked", c.command)
		assert.Equal(t, c.restarts, !slices.Equal(before, s.UIDs("pod/gw-0")), c.command)
	}

	s.Kubectl("create", "role", "viewer", "--verb=get,list",
		"--resource=datapowerservices,datapowerrollouts,statefulsets,configmaps")
	s.Kubectl("create", "rolebinding", "viewer", "--role=viewer", "--user=viewer")
	assert.Contains(t, s.Plugin("status gw --as=viewer", 0), "Secret token, because you lack the permission get")
}

func TestAReportedFailureSurvivesAScaleDownThatTheHelmOperatorSeesLate(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "late-helm-operator")
	both := withoutOperator.Namespaced(e)
	helmOperator := e.Start(both[0])
	sidecar := e.Start(both[1])
	s := rollouttest.CreateGreeter(e, "hello", "replicas: 2",
		"rolloutGate: {timeoutSeconds: 600, requests: [{name: greeting, port: 8081, expect: {bodyContains: hello}}]}")
	s.Ready("gw")
	s.Ignore("StatefulSet:/spec/replicas")
	good := s.Desired()
	s.Promotes(good)
	first := s.UIDs("pod/gw-0")

	var wrong string
	whileFrozen(t, sidecar, func() {
		wrong = s.Edit("script", "greeter.js", config.Script("wrong"))
		s.Eventually("the plan allows a canary", func() bool {
			return rolloutstate.PlanOf(s.StatefulSet()).MayReplace(wrong, nil)
		})
		require.NoError(t, syscall.Kill(helmOperator.Pid(), syscall.SIGSTOP))
	})
	whileFrozen(t, helmOperator, func() {
		s.Becomes("dpr/"+wrong, ".status.canary.checks[1].result", "Retrying")
		s.ScaleFromOutside(3)
		s.There("pod/gw-2")
		s.ScaleFromOutside(1)
		s.Gone("pod/gw-1", "pod/gw-2")
		s.Becomes("dpr/"+wrong, ".status.gateways[*].name", "gw-0")
		require.Equal(t, "Waiting", s.Field("dpr/"+wrong, ".status.gateways[0].state"), "the last gateway must stay")
	})
	s.Rejects(wrong, good, "RequestFailed", "request greeting failed")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))
}
