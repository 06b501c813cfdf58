// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

const (
	exposedWeb = "expose: {ports: [{name: web, port: 80, targetPort: 8080, ingress: {host: shop.example}}]}"
	// route prints the ports of the Service, and the revision that it selects.
	route = "{range .spec.ports[*]}{.port}>{.targetPort} {end}{.spec.selector.controller-revision-hash}"
)

// moveListener moves the listener and the ports of the Service in one edit. more are further commands.
func (s *service) moveListener(name string, port int, ports, more string) string {
	s.Helper()
	s.Kubectl("create", "configmap", name, "--from-literal=a.cfg="+config.WebService("web", port)+more)
	return s.change("dp/gw", fmt.Sprintf(`{"spec":{"expose":{"ports":[%s]},"domains":[`+
		`{"name":"default","dpApp":{"config":["management"]}},{"name":"shop","dpApp":{"config":[%q]}}]}}`, ports, name))
}

// reaches waits until the Service has exactly these ready endpoints, each in the form pod:port.
func (s *service) reaches(endpoints ...string) {
	s.Helper()
	s.Eventually(fmt.Sprint("the ready endpoints are ", endpoints), func() bool {
		return slices.Equal(s.ReadyEndpoints("gw"), endpoints)
	})
}

func TestARejectedChangeKeepsThePortsTheIngressAndThePullSecret(t *testing.T) {
	s := start(t, "rejected-support", quickGate, "replicas: 2", exposedWeb)
	good, ingress := s.desired(), s.uids("ingress/gw-web")
	s.promotes(good)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.change("dp/gw", `{"spec":{"imagePullSecrets":["mirror"]}}`)
	bad := s.moveListener("moved", 8443, `{"name":"secure","port":443,"targetPort":8443}`, missingFile)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, "80>8080 "+good, s.Field("service/gw", route))
	s.reaches("gw-0:8080", "gw-1:8080")
	assert.Equal(t, ingress, s.uids("ingress/gw-web"))
	assert.Equal(t, "ibm-entitlement-key", s.Field("pod/gw-1", ".spec.imagePullSecrets[*].name"))

	s.runs(s.edit("moved", "a.cfg", config.WebService("web", 8443)))
	s.Becomes("service/gw", route, "443>8443 ")
	s.reaches("gw-0:8443", "gw-1:8443")
	s.Gone("ingress/gw-web")
	s.Becomes("serviceaccount/gw-datapower", ".imagePullSecrets", "")
	assert.NotContains(t, s.Kubectl("get", "events"), "DriftCorrected")
}

func TestTheServiceFollowsMostGatewaysWhileAManualPartitionMovesAPort(t *testing.T) {
	s := start(t, "partition-support", exposedWeb, "updateStrategy: {mode: manual, partition: 2}")
	s.promotes(s.desired())
	moved := s.moveListener("moved", 8081, `{"name":"web","port":80,"targetPort":8081}`, "")
	s.Becomes("pod/gw-2", "{"+podRevision+`} {.status.conditions[?(@.type=="Ready")].status}`, moved+" True")
	s.reaches("gw-0:8080", "gw-1:8080")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"partition":1}}}`)
	s.reaches("gw-1:8081", "gw-2:8081")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"partition":0}}}`)
	s.Becomes("service/gw", route, "80>8081 ")
}

func TestATargetPortWaitsForItsListener(t *testing.T) {
	s := start(t, "early-target", "replicas: 1", exposedWeb)
	s.promotes(s.desired())
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8081}]}}}`)
	s.Says("dp/gw", "Warning", "True", "port 80 of Service gw keeps the target 8080 until the gateways listen on 8081")
	assert.Equal(t, "80>8080 ", s.Field("service/gw", route))
	moved := s.edit("shop", "a.cfg", config.WebService("web", 8081))
	s.promotes(moved)
	s.reaches("gw-0:8081")
	s.Says("dp/gw", "Warning", "False")

	s.runs(s.edit("shop", "a.cfg", config.WebService("web", 8080)))
	s.reaches("gw-0:8080")
}
