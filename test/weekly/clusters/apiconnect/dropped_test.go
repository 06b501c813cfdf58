// SPDX-License-Identifier: Apache-2.0

//go:build slow

package apiconnect_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestAFieldThatAForeignCRDDropsKeepsItsServiceUntilTheUserSetsItAgain(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 1}).In(t, "team")
	program := e.Start(env.Command{Program: "helm-operator"})
	manifest := env.Service("gw", "replicas: 1", "expose: {ports: [{name: web, port: 5554}]}")
	e.Apply(manifest)
	e.Ready("gw")
	service := e.There("service/gw").GetUID()

	_, err := e.TryKubectl(env.IBMDefinitions(t), "replace", "--filename=-")
	require.NoError(t, err)
	e.Becomes("dp/gw", ".spec.expose", "")
	e.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	e.Becomes("statefulset/gw", ".spec.replicas", "2")
	e.Says("dp/gw", "Warning", "True", "has dropped spec.expose")

	program.Stop(syscall.SIGTERM)
	e.Kubectl("apply", "--server-side", "--force-conflicts", "--kustomize="+env.File(t, "config", "crd"))
	e.Start(env.Command{Program: "helm-operator"})
	e.Patch("dp/gw", `{"spec":{"replicas":1}}`)
	e.Becomes("statefulset/gw", ".spec.replicas", "1")
	e.Says("dp/gw", "Warning", "True", "has dropped spec.expose")

	e.Apply(manifest)
	e.Says("dp/gw", "Warning", "False")
	assert.Equal(t, service, e.There("service/gw").GetUID())
	e.Patch("dp/gw", `{"spec":{"expose":null}}`)
	e.Gone("service/gw")
}
