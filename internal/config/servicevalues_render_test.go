// SPDX-License-Identifier: Apache-2.0

package config_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The cluster may lack an optional kind, so the template of that kind must not reject chart values.
func TestTheTrialOfChartValuesAssumesNoOptionalKind(t *testing.T) {
	watches := env.WatchesFile(t)
	templates := filepath.Join(filepath.Dir(watches), "helm-charts/datapowerservice/templates")
	template := filepath.Join(templates, "verticalpodautoscaler.yaml")
	env.EditFile(t, template, "spec:", `{{ fail "The trial has rendered the autoscaler." }}`)
	values := config.ChartValues{config.ServiceValuesKey: "podAutoScaling: {method: VPA}"}
	_, err := config.LoadWith(watches, environment, values)
	assert.NoError(t, err)
}
