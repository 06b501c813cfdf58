// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const pipelineGuide = "docs/guides/release-with-a-pipeline.md"

// runnerSetup gives a job the variables of GitHub's runner and the secret, but no other access to the cluster.
const runnerSetup = `exec 2>&1
	export RUNNER_TEMP=$PWD GITHUB_ENV=$PWD/job.env GITHUB_OUTPUT=$PWD/job.output KUBECONFIG=/dev/null
	export CREDENTIALS=$(cat pipeline.kubeconfig)
	: >"$GITHUB_ENV"; : >"$GITHUB_OUTPUT"
`

// mustFail inverts the result of the script that follows it.
const mustFail = `trap 'status=$?; kill $(jobs -p) 2>/dev/null || true; exit $((status == 0))' EXIT
`

// commandsOfJob returns a script that runs the steps of one job of the guide's workflow.
func commandsOfJob(e *env.Env, job string) string {
	var workflow struct {
		Jobs map[string]struct{ Steps []struct{ If, Run string } }
	}
	require.NoError(e, yaml.Unmarshal([]byte(env.Shown(e, pipelineGuide, ".github/workflows/release.yaml")), &workflow))
	require.NotEmpty(e, workflow.Jobs[job].Steps, job)
	script := []string{runnerSetup}
	for _, step := range workflow.Jobs[job].Steps {
		script = append(script, `set -a; . "$GITHUB_ENV"; set +a`)
		if step.If != "" {
			require.Equal(e, "steps.deploy.outputs.soaks", step.If)
			script = append(script, `grep -q soaks=true "$GITHUB_OUTPUT" || exit 0`)
		}
		script = append(script, step.Run, `status=$?; [ $status = 0 ] || exit $status`)
	}
	return strings.Join(script, "\n")
}

// releaseWithThePipeline follows the guide with the project pay, which is deployed. A member of the team does what the
// guide leaves to a person.
func releaseWithThePipeline(runner *follower, member reader) {
	const script, merge = "pay/domains/pay/scripts/hello.js", "git add pay; " + commit + "\n"
	deploy := commandsOfJob(runner.Env, "deploy")
	promote := commandsOfJob(runner.Env, "promote")
	state := func() string { return runner.Field("dp/pay", ".status.rolloutState") }
	soaks := func() bool { return env.ReadFile(runner, filepath.Join(runner.folder, "job.output")) != "" }
	runner.followSections(pipelineGuide, "Ask for an approval")
	runner.run(merge + deploy)
	require.False(runner, soaks(), "The setting restarts no gateway.")

	runner.Log("A release passes the team's tests, and waits for its approval.")
	runner.save(script, `session.output.write({"hello": "released"});`)
	runner.run(commandsOfJob(runner.Env, "lint"))
	assert.Contains(runner, runner.run(merge+deploy), `{"hello":"released"}`)
	require.True(runner, soaks())
	assert.Equal(runner, "Soaking", state())
	assert.Contains(runner, runner.run(promote), "Deployed")

	runner.Log("The team's tests abort a bad canary, and the revert needs no approval.")
	runner.save(script, `if (require("service-metadata").URI === "/orders") {
		require("header-metadata").response.statusCode = 404;
	}
	session.output.write({"hello": "bad"});`)
	runner.run(merge)
	assert.Contains(runner, runner.run(mustFail+deploy), "is aborted")
	assert.Contains(runner, runner.run(mustFail+deploy), "rollout retry", "The job is repeated.")
	const revert = "git revert --no-commit HEAD; " + commit + "\n"
	runner.run(revert + deploy)
	assert.False(runner, soaks())

	runner.Log("In an emergency, a person returns to the previous release without an approval.")
	member.run(`kubectl datapower rollout undo pay -n payments --to-revision=previous --yes
		kubectl datapower rollout status pay -n payments --timeout=5m`)
	assert.Equal(runner, "Stable", state())
}
