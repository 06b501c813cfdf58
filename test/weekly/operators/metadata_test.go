// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestCommonMetadataFromTheChartValuesIsMergedAndARestartWritesNothing(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "site-values")
	system := e.In(t, "system")
	write := func(team string) {
		system.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
			config.ChartValuesConfigMap, config.ServiceValuesKey, rollouttest.CommonMetadata(team)))
	}
	write(`"a"`)
	all := withoutOperator.Namespaced(e)
	for i := range all {
		all[i].Env = append(all[i].Env,
			"POD_NAMESPACE="+system.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
	}
	helmOperator := e.Start(all[0])
	e.Start(all[1])
	s := rollouttest.Create(e, rollouttest.Gated, rollouttest.WithVolume, "replicas: 1",
		"commonMetadata: {labels: {owner: mine}}")
	s.Ready("gw")
	s.There("dpr/" + s.Desired())
	s.AllHave("a")
	write(`"b"`)
	s.AllHave("b")
	assert.Equal(t, "mine", s.Field("secret/gw-hash-key", ".metadata.labels.owner"))

	since := s.Idle(all[0].User)
	helmOperator.Stop(os.Interrupt)
	e.Start(all[0])
	s.Eventually("the new process has started", func() bool { return len(s.Requests(all[0].User, since)) > 0 })
	s.Idle(all[0].User)
	for _, request := range s.Requests(all[0].User, since) {
		if request.ObjectRef.Resource == "selfsubjectrulesreviews" {
			continue // A review has the verb create, but stores nothing.
		}
		assert.Contains(t, []string{"get", "list"}, request.Verb, request.String())
	}
}
