// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"
	"testing"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Site is an operator with several services that have one gateway each.
type Site struct {
	*env.Env
	// HelmOperator is the command that starts the helm-operator again.
	HelmOperator env.Command
	// Running is this test's own helm-operator. Other tests run their operators in the same cluster.
	Running *env.Program
	// Names has the names of the services.
	Names []string
}

// NewSite starts an operator. With values, the operator has these chart values from the start.
func (c *Cluster) NewSite(t testing.TB, namespace string, services int, values ...string) *Site {
	e := c.In(t, namespace)
	s := &Site{Env: e}
	for _, first := range values {
		s.WriteValues(first)
	}
	for _, command := range c.Namespaced(e) {
		command.Env = append(command.Env,
			"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		if program := e.Start(command); command.Program == "helm-operator" {
			s.HelmOperator, s.Running = command, program
		}
	}
	for i := range services {
		s.Names = append(s.Names, fmt.Sprint("gw", i))
		e.Apply(env.Service(s.Names[i], "replicas: 1", "resources: {requests: {cpu: 500m, memory: 2Gi}}"))
	}
	e.Ready(s.Names...)
	return s
}

// WriteValues replaces the chart values of the site's operator.
func (s *Site) WriteValues(values string) {
	s.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
		config.ChartValuesConfigMap, config.ServiceValuesKey, values))
}
