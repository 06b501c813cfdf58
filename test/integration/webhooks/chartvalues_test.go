//go:build slow

package webhooks_test

import (
	"fmt"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
)

func TestChartValuesChangeBothProgramsAndATypoChangesNothing(t *testing.T) {
	t.Parallel()
	const (
		variable = chartvalues.Variable + "=" + config.ChartValuesConfigMap
		image    = ".spec.template.spec.containers[0].image"
		mirrored = "mirror.example.com/dp/datapower-nonprod:10.6.0.99"
	)
	s := shared.In(t, "chart-values")
	startBoth := func() []*env.Program {
		renderer := s.Start(env.Command{
			Program: "helm-operator", Env: []string{"POD_NAMESPACE=" + s.Namespace, "WATCH_NAMESPACE=" + s.Namespace, variable},
		})
		webhooks := webhooksidecar.Start(s, variable).UntilReady()
		webhooksidecar.UntilAdmits(s)
		return []*env.Program{renderer, webhooks.Program}
	}
	write := func(values string) {
		s.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, values))
	}
	programs := startBoth()
	s.Apply(env.Service("old", "version: 10.6.0.99"))
	s.Becomes("statefulset/old", image, "cp.icr.io/cp/datapower/datapower-nonprod:10.6.0.99")
	_, err := s.TryApply(env.Service("new", "version: house-lts"))
	require.ErrorContains(t, err, "spec.version")

	write(`{registries: {nonproduction: mirror.example.com/dp}, catalogue: {channels: {house-lts: {version: 10.6.0.99}}},
defaults: {resources: {nonproduction: {limits: {memory: 6Gi}}}}}`)
	s.Eventually("the running service follows", func() bool {
		require.NoError(t, webhooksidecar.Admits(s), "no request fails meanwhile")
		return s.Field("statefulset/old", image) == mirrored
	})
	s.Until("the webhook knows the channel", func() error { _, err := s.TryApply(env.Service("new", "version: house-lts")); return err })
	assert.Equal(t, "6Gi", s.Field("dp/new", ".spec.resources.limits.memory"))
	s.Becomes("statefulset/new", image, mirrored)
	s.Event(config.ChartValuesConfigMap, datapower.ReasonChartValuesAccepted)

	generation := s.Field("statefulset/old", ".metadata.generation")
	write("{registries: {nonproduction: other.example.com}, networkPolicy: {mod: None}}")
	s.Event(config.ChartValuesConfigMap, datapower.ReasonChartValuesRejected, "'/networkPolicy'", "'mod'")
	for _, program := range programs {
		assert.Zero(t, program.Stop(syscall.SIGTERM))
	}
	startBoth()
	s.Apply(env.Service("later", "version: house-lts"))
	s.Becomes("statefulset/later", image, mirrored)
	assert.Equal(t, generation, s.Field("statefulset/old", ".metadata.generation"), "also a restart keeps the last valid values")

	write("defaults: {users: [{name: admin, passwordSecret: house-admin, accessLevel: privileged}]}")
	s.Becomes("statefulset/old", image, "cp.icr.io/cp/datapower/datapower-nonprod:10.6.0.99")
	s.Eventually("the sidecar has restarted with the other users", func() bool {
		out, _ := s.TryApply(env.Service("dry", "users: null"), "--dry-run=server", "--output=jsonpath={..passwordSecret}")
		return out == "house-admin"
	})
}
