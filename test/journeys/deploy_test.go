// SPDX-License-Identifier: Apache-2.0

//go:build integration

package journeys_test

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

func TestANewProjectIsDeployedAndAnOutageIsRefused(t *testing.T) {
	e := begin(t, "deploy")
	folder := t.TempDir()
	project := guide.NewProject(e, folder)
	project.CreateSecrets()
	deploy := func() (string, error) {
		cmd := exec.Command(filepath.Join(folder, "deploy.sh"))
		cmd.Env = []string{guide.PathVariable(e)}
		return e.Exec(cmd, "")
	}

	printed, err := deploy()
	require.NoError(t, err)
	assert.Contains(t, printed, "Deployed "+folder+" to deploy/shop")
	e.Ready("shop")
	generation := e.Field("dp/shop", ".metadata.generation")

	project.Edit(guide.ServiceFile, "- name: http\n        port: 8080", "- {name: http, port: 80, targetPort: 8080}")
	_, err = deploy()
	require.ErrorContains(t, err, "exit status 1")
	assert.ErrorContains(t, err, "closes port 8080")
	assert.ErrorContains(t, err, "ALLOW_OUTAGE=true")
	assert.Equal(t, generation, e.Field("dp/shop", ".metadata.generation"), "A refusal changes nothing.")
}
