// SPDX-License-Identifier: Apache-2.0

//go:build integration

package journeys_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestThePlanStopsAPipelineOnlyForAnOutage(t *testing.T) {
	e := begin(t, "plan")
	guard := func(spec ...string) (string, error) {
		plugin := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
		cmd := exec.Command(plugin, "plan", "--namespace="+e.Namespace, "--filename=-", "--fail-on=outage")
		return e.Exec(cmd, "---\n"+env.Service("gw", spec...))
	}
	const exposed = "expose: {ports: [{name: web, port: 8080}]}"
	e.Apply(env.Service("gw", "replicas: 2", exposed))
	e.Ready("gw")

	out, err := guard("replicas: 2", "debug: true", exposed)
	require.NoError(t, err)
	assert.Regexp(t, `gw +restart +2 of 2`, out)

	_, err = guard("replicas: 2", "debug: true")
	require.ErrorContains(t, err, "exit status 1")
	assert.Regexp(t, `gw +outage .*closes port 8080; deletes Service gw`, err.Error())
	assert.NotNil(t, e.Get("service/gw"), "a plan changes nothing")
}
