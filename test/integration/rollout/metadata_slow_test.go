// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

func TestCommonMetadataFromTheChartValuesIsMergedAndARestartWritesNothing(t *testing.T) {
	t.Parallel()
	e := env.New(t, cluster.Options{Nodes: 1, AuditLog: true}).In(t, "site-values")
	system := e.In(t, "system")
	write := func(team string) {
		system.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, commonMetadata(team)))
	}
	write(`"a"`)
	all := commands(t, fleettest.Start(t, e.Config, gateway.FleetOptions{}))
	for i := range all {
		all[i].Env = append(all[i].Env,
			"POD_NAMESPACE="+system.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
	}
	all[0].Kubeconfig = e.KubeconfigFor(operator)
	helmOperator := e.Start(all[0])
	e.Start(all[1])
	s := create(e, gated, withVolume, "replicas: 1", "commonMetadata: {labels: {owner: mine}}")
	s.Ready("gw")
	s.There("dpr/" + s.desired())
	s.allHave("a")
	write(`"b"`)
	s.allHave("b")
	assert.Equal(t, "mine", s.Field("secret/gw-hash-key", ".metadata.labels.owner"))

	since := s.Idle(operator)
	helmOperator.Stop(os.Interrupt)
	e.Start(all[0])
	s.Eventually("the new process has started", func() bool { return len(s.Requests(operator, since)) > 0 })
	s.Idle(operator)
	for _, request := range s.Requests(operator, since) {
		assert.Contains(t, []string{"get", "list"}, request.Verb, request.String())
	}
}
