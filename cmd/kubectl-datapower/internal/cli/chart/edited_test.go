// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const job = "apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\n"

func withTemplate(t *testing.T, template string) (folder, watches string) {
	t.Helper()
	watches = env.WatchesFile(t)
	folder = filepath.Join(filepath.Dir(watches), "helm-charts/datapowerservice")
	require.NoError(t, os.WriteFile(filepath.Join(folder, "templates/job.yaml"), []byte(template), 0o600))
	return folder, watches
}

func TestKindsAreCheckedOnlyAgainstTheChartsOwnWatches(t *testing.T) {
	folder, watches := withTemplate(t, job)
	t.Chdir(folder)
	_, err := chart.Load(".", chart.Site{})
	require.ErrorContains(t, err, "templates/job.yaml: the chart renders the kind Job")

	service := env.Objects(t, env.Service("a"))[1]
	env.EditFile(t, watches, "    apps/v1:", "    batch/v1: [Job]\n    apps/v1:")
	listed, err := chart.Load(".", chart.Site{})
	require.NoError(t, err)

	require.NoError(t, os.Remove(watches))
	unknown, err := chart.Load(".", chart.Site{})
	require.NoError(t, err)
	_, err = unknown.Render(service, chart.Cluster{})
	require.NoError(t, err)
	assert.Len(t, unknown.Watch(service).Kinds, len(listed.Watch(service).Kinds)-1, "a diff uses the built-in kinds")
}

func TestAKindThatOnlySomeSpecsRenderIsRefusedForThoseSpecs(t *testing.T) {
	folder, _ := withTemplate(t, "{{ if .Values.debug }}\n"+job+"{{ end }}")
	loaded, err := chart.Load(folder, chart.Site{})
	require.NoError(t, err)
	assert.Len(t, loaded.Warnings, 1)
	_, err = loaded.Render(env.Objects(t, env.Service("a"))[1], chart.Cluster{})
	require.NoError(t, err)
	_, err = loaded.Render(env.Objects(t, env.Service("a", "debug: true"))[1], chart.Cluster{})
	require.ErrorContains(t, err, "watches.yaml lacks")
}

func TestAMistakeOfTheChartIsNotBlamedOnTheValues(t *testing.T) {
	folder, _ := withTemplate(t, "{{ if }}")
	_, err := chart.Load(folder, chart.Site{Values: config.ChartValues{config.ServiceValuesKey: "debug: true"}})
	require.ErrorContains(t, err, "job.yaml")
	assert.NotErrorIs(t, err, config.ErrMalformed)
}
