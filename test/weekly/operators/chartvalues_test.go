// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestARunningServiceGetsItsRolloutGateFromTheChartValues(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "chart-values")
	for _, command := range withoutOperator.Namespaced(e) {
		command.Env = append(command.Env,
			"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		e.Start(command)
	}
	write := func(values string) {
		e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, values))
	}
	s := rollouttest.Create(e, "replicas: 2")
	s.Ready("gw")
	stored, ungated := s.Field("dp/gw", ".spec"), s.Field("statefulset/gw", rollouttest.UpdateRevision)

	write("{rolloutGate: {}, defaults: {updateStrategy: {rolloutHistoryLimit: 1}}}")
	s.Runs(s.Changes("statefulset/gw", rollouttest.UpdateRevision, ungated))
	good := s.Edit("shop", "b.cfg", "# a harmless change\n")
	s.Runs(good)
	assert.Len(t, strings.Fields(s.Kubectl("get", "dpr", "--output=name")), 1, "the history limit applies")
	recorded := s.Field("dpr/"+good, `.metadata.annotations.datapower\.ibm\.com/service-spec`)
	assert.JSONEq(t, stored, recorded, "an undo must not copy chart values into the service")

	write("{rolloutGate: {timeoutSeconds: 2}}")
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	assert.JSONEq(t, stored, s.Field("dp/gw", ".spec"))
}
