// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// route prints the ports of the Service, and the revision that it selects.
const route = "{range .spec.ports[*]}{.port}>{.targetPort} {end}{.spec.selector.controller-revision-hash}"

func TestARejectedChangeKeepsThePortsTheIngressAndThePullSecret(t *testing.T) {
	s := shared.Start(t, "rejected-support", rollouttest.QuickGate, "replicas: 2", rollouttest.ExposedWeb)
	good, ingress := s.Desired(), s.UIDs("ingress/gw-web")
	s.Promotes(good)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Change("dp/gw", `{"spec":{"imagePullSecrets":["mirror"]}}`)
	bad := s.MoveListener("moved", 8443, `{"name":"secure","port":443,"targetPort":8443}`, rollouttest.MissingFile)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, "80>8080 "+good, s.Field("service/gw", route))
	s.Reaches("gw-0:8080", "gw-1:8080")
	assert.Equal(t, ingress, s.UIDs("ingress/gw-web"))
	assert.Equal(t, "ibm-entitlement-key", s.Field("pod/gw-1", ".spec.imagePullSecrets[*].name"))

	s.Runs(s.Edit("moved", "a.cfg", config.WebService("web", 8443)))
	s.Becomes("service/gw", route, "443>8443 ")
	s.Reaches("gw-0:8443", "gw-1:8443")
	s.Gone("ingress/gw-web")
	s.Becomes("serviceaccount/gw-datapower", ".imagePullSecrets", "")
	assert.NotContains(t, s.Kubectl("get", "events"), "DriftCorrected")
}

func TestTheServiceFollowsMostGatewaysWhileAManualPartitionMovesAPort(t *testing.T) {
	s := shared.Start(t, "partition-support", rollouttest.ExposedWeb, "updateStrategy: {mode: manual, partition: 2}")
	s.Promotes(s.Desired())
	moved := s.MoveListener("moved", 8081, `{"name":"web","port":80,"targetPort":8081}`, "")
	s.Becomes("pod/gw-2", "{"+rollouttest.PodRevision+`} {.status.conditions[?(@.type=="Ready")].status}`,
		moved+" True")
	s.Reaches("gw-0:8080", "gw-1:8080")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"partition":1}}}`)
	s.Reaches("gw-1:8081", "gw-2:8081")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"partition":0}}}`)
	s.Becomes("service/gw", route, "80>8081 ")
}

func TestATargetPortWaitsForItsListener(t *testing.T) {
	s := shared.Start(t, "early-target", "replicas: 1", rollouttest.ExposedWeb)
	s.Promotes(s.Desired())
	s.Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":80,"targetPort":8081}]}}}`)
	s.Says("dp/gw", "Warning", "True", "port 80 of Service gw keeps the target 8080 until the gateways listen on 8081")
	assert.Equal(t, "80>8080 ", s.Field("service/gw", route))
	moved := s.Edit("shop", "a.cfg", config.WebService("web", 8081))
	s.Promotes(moved)
	s.Reaches("gw-0:8081")
	s.Says("dp/gw", "Warning", "False")

	// Nothing blocks this return, because the previous revision has served with the same spec.
	s.Runs(s.Edit("shop", "a.cfg", config.WebService("web", 8080)))
	s.Reaches("gw-0:8080")
}
