// SPDX-License-Identifier: Apache-2.0

package chartvalues

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

func TestAMistakeOfAChartStopsTheStartAndIsNotBlamedOnTheChartValues(t *testing.T) {
	mistake := errors.New("correct the template")
	for _, f := range []*Follower{newFollower(), newFollower(file(config.ChartValuesConfigMap, house))} {
		f.CheckCharts = func(*config.Config) error { return mistake }
		_, err := f.adopt(t.Context(), observe(t, f))
		assert.Equal(t, mistake, err)
		_, err = f.Load(t.Context(), "without a ConfigMap", nil)
		assert.Equal(t, mistake, err)
	}
}

func TestAHarmfulNullOrAMistakeIsRefusedUnlessItIsInstalled(t *testing.T) {
	const (
		harmful = "defaults: {terminationGracePeriodSeconds: null}\n"
		another = "snmpAgent: {community: null}\n"
		mistake = "extraVolumes: [{name: a, configMap: {name: a, defaultMode: 644}}]\n"
		probe   = "extraInitContainers: [{name: a, image: a, restartPolicy: Always, " +
			"livenessProbe: {httpGet: {port: http}}}]\n"
	)
	for name, c := range map[string]struct{ installed, desired, inForce, event string }{
		"a new null": {house, harmful, house, datapower.ReasonChartValuesRejected + ".*/terminationGrace"},
		"an upgrade": {harmful, harmful, harmful, datapower.ReasonChartValuesAccepted + ".*/terminationGrace"},
		"an edit beside it": {harmful, harmful + house, harmful + house,
			datapower.ReasonChartValuesAccepted + ".*/terminationGrace"},
		"a second null": {harmful, harmful + another, harmful,
			datapower.ReasonChartValuesRejected + "[^/]*/snmpAgent/community"},

		"a new mistake":             {house, mistake, house, datapower.ReasonChartValuesRejected + ".*defaultMode"},
		"an upgrade with a mistake": {mistake, mistake, mistake, datapower.ReasonChartValuesAccepted + ".*defaultMode"},
		"an edit beside a mistake": {mistake, mistake + house, mistake + house,
			datapower.ReasonChartValuesAccepted + ".*defaultMode"},
		"a second mistake": {mistake, mistake + probe, mistake,
			datapower.ReasonChartValuesRejected + ".*livenessProbe"},
		"a typo after a mistake": {mistake, typo, mistake, datapower.ReasonChartValuesRejected + ".*'catalog'"},
	} {
		t.Run(name, func(t *testing.T) {
			accepted := file(config.AcceptedValuesConfigMap, c.installed)
			f := newFollower(file(config.ChartValuesConfigMap, c.desired), accepted)
			f.Validate = defaults.Validate
			environment := map[string]string{Variable: config.ChartValuesConfigMap}
			f.Getenv = func(name string) string { return environment[name] }
			_, err := f.adopt(t.Context(), observe(t, f))
			require.NoError(t, err)
			assert.Equal(t, c.inForce, f.values[config.ServiceValuesKey])

			recorder := events.NewFakeRecorder(10)
			f.announcer.recorder, f.announcer.started = recorder, true
			_, err = f.reconcile(t.Context(), ctrl.Request{})
			require.NoError(t, err)
			require.Len(t, recorder.Events, 1)
			assert.Regexp(t, "^Warning "+c.event, <-recorder.Events)
		})
	}
}
