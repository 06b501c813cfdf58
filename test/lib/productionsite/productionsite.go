// SPDX-License-Identifier: Apache-2.0

// Package productionsite starts a cluster that belongs to one test, with enough nodes for the service of
// docs/production.md. The test may stop the operator and change the operator's chart values.
package productionsite

import (
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// Page is the page of the manual that describes a service for production.
const Page = "docs/production.md"

// Site is a cluster with an operator. The namespace of the Env is the operator's.
type Site struct {
	*env.Env
	// Fleet has the simulated gateways.
	Fleet *gateway.Fleet
	// Commands start the operator's programs.
	Commands []env.Command
}

// Start starts a cluster, and an operator that follows its chart values.
func Start(t *testing.T) *Site {
	e := env.New(t, cluster.Options{Nodes: 4}).In(t, "datapower-system")
	s := &Site{Env: e, Fleet: fleettest.Start(t, e.Config, gateway.FleetOptions{})}
	settings := append(env.GatewayProxy(s.Fleet.ProxyURL().String()),
		"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
	s.Commands = []env.Command{{Program: "helm-operator", Env: settings}, {
		Program: "sidecar", Env: settings,
		Args: []string{
			"--conversion=process", "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0",
			"--webhook-drain=0",
		},
	}}
	s.StartOperator()
	return s
}

// StartOperator starts both programs, and waits until the webhooks work.
func (s *Site) StartOperator() {
	for _, command := range s.Commands {
		s.Start(command)
	}
	s.Eventually("the webhooks validate", func() bool {
		_, err := s.TryApply(env.Service("probe", "version: none"), "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "10.6-lts")
	})
}
