// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestAMistakeInTheChartValuesRejectsOnlyTheEditThatAddsIt(t *testing.T) {
	const mistake = "extraVolumes: [{name: a, configMap: {name: a, defaultMode: 644}}]\n"
	edited := config.ChartValues{config.ServiceValuesKey: mistake + "debug: true"}
	loaded, err := chart.Load("", chart.Site{Values: edited})
	require.NoError(t, err)
	assert.ErrorIs(t, loaded.CheckEdit(edited, chart.Site{}), config.ErrMalformed)
	installed := chart.Site{Values: config.ChartValues{config.ServiceValuesKey: mistake}}
	assert.NoError(t, loaded.CheckEdit(edited, installed))
}
