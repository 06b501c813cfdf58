// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func aRunningServiceGetsItsRolloutGateFromTheChartValues(t *testing.T) {
	e := withoutOperator.In(t, "chart-values")
	for _, command := range namespaced(e) {
		command.Env = append(command.Env,
			"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		e.Start(command)
	}
	write := func(values string) {
		e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, values))
	}
	s := create(e, "replicas: 2")
	s.Ready("gw")
	stored, ungated := s.Field("dp/gw", ".spec"), s.Field("statefulset/gw", updateRevision)

	write("{rolloutGate: {}, defaults: {updateStrategy: {rolloutHistoryLimit: 1}}}")
	s.runs(s.Changes("statefulset/gw", updateRevision, ungated))
	good := s.edit("shop", "b.cfg", "# a harmless change\n")
	s.runs(good)
	assert.Len(t, strings.Fields(s.Kubectl("get", "dpr", "--output=name")), 1, "the history limit applies")
	recorded := s.Field("dpr/"+good, `.metadata.annotations.datapower\.ibm\.com/service-spec`)
	assert.JSONEq(t, stored, recorded, "an undo must not copy chart values into the service")

	write("{rolloutGate: {timeoutSeconds: 2}}")
	s.rejects(s.edit("shop", "b.cfg", missingFile), good, "ObjectsDown", "shop/partner")
	assert.JSONEq(t, stored, s.Field("dp/gw", ".spec"))
}
