// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestMeteringAcceptsWhatKubernetesAcceptsAndDropsNulls(t *testing.T) {
	const values = `metering: {production: {Example.com/id: a, productChargedContainers: "", productName: null}}`
	loaded, err := config.LoadWith("../../watches.yaml", func(string) string { return "" },
		config.ChartValues{config.ServiceValuesKey: values})
	require.NoError(t, err)
	want := map[string]any{"production": map[string]any{"Example.com/id": "a", "productChargedContainers": ""}}
	assert.Equal(t, want, loaded.Service.Values["metering"])
}
