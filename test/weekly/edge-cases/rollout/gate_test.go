//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAMistakeGetsNoTrafficWithOneReplicaOrderedPodsOrPeering(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ spec, commands, cause string }{
		"one-replica": { // The condition leaves the clash of the ports to the canary.
			"replicas: 1", "%if% true\n" + config.WebService("web2", 8080) + "\n%endif%\n",
			"Failed to install on port (MultiProtocolGateway shop/web2",
		},
		"ordered": {
			"podManagementPolicy: OrderedReady", "mpgw web\n stylepolicy gone\nexit\n", `processing policy "gone"`,
		},
		"peered": {"peering: [{name: sessions, domain: shop}]", rollouttest.MissingFile, "shop/partner"},
	} {
		t.Run(name, func(t *testing.T) {
			shared.Start(t, name, rollouttest.QuickGate, c.spec).RejectsAndRecovers(c.commands, c.cause)
		})
	}
}

func TestARejectedServiceIsIdleAndScalesOnThePreviousRevision(t *testing.T) {
	s := shared.Start(t, "rejected", rollouttest.QuickGate)
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Rejects(s.Edit("management", "a.cfg", "# off\n"), good, "ManagementLost",
		"REST management does not work any more")
	s.Patch("dp/gw", `{"spec":{"replicas":4}}`)
	s.Becomes("pod/gw-3", rollouttest.PodRevision, good)
	s.Runs(good)
	s.Becomes("dp/gw", ".status.firmware[0].pods[*]", "gw-0 gw-1 gw-2 gw-3")
	s.StaysIdle(env.Operator, s.Idle(env.Operator))

	pods := s.UIDs("pod/gw-0", "pod/gw-3")
	assert.Equal(t, good, s.Edit("management", "a.cfg", rollouttest.Management))
	s.Ready("gw")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-3"), "an undo restarts nothing")
}

func TestTheOnlyGatewayMustKeepItsRESTManagement(t *testing.T) {
	s := shared.Start(t, "only-gateway", rollouttest.QuickGate, "replicas: 1")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Becomes("dp/gw", ".status.firmware[0].pods[0]", "gw-0")
	s.Rejects(s.Edit("management", "a.cfg", "# off\n"), good, "ManagementLost")
	s.Patch("dp/gw", `{"spec":{"replicas":0}}`)
	s.Gone("pod/gw-0")
	s.Says("dp/gw", "Warning", "True", "the rollout is stopped", "REST management does not work any more")
	s.Patch("dp/gw", `{"spec":{"replicas":1}}`)
	s.There("pod/gw-0")
	s.Runs(good)
}

func TestAcceptedObjectsAreAWarningAndStopNoLaterChange(t *testing.T) {
	s := shared.Start(t, "accepted", rollouttest.QuickGate, "replicas: 2")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Accept(bad)
	s.Runs(bad)
	s.Says("dp/gw", "Ready", "True", "CryptoCertificate shop/partner is down")
	// The certificate is down on all gateways, as after the outage of a back end.
	// The change removes the service on purpose, and keeps its handler.
	s.Runs(s.Edit("shop", "a.cfg", "source-http web\n port 8080\nexit\n"))
	assert.NotContains(t, s.There("dp/gw").GetAnnotations(), "datapower.ibm.com/accept-revision")
}

func TestTheChangeThatEnablesRESTManagementIsNotBlamedForObjectsThatWereDown(t *testing.T) {
	s := shared.Start(t, "newly-manageable", "replicas: 2", "domains: [{name: shop, dpApp: {config: [shop]}}]")
	s.Runs(s.AcceptMistake("b.cfg", rollouttest.MissingFile))
	s.Runs(s.Change("dp/gw", `{"spec":{"rolloutGate":{"timeoutSeconds":2},`+
		`"domains":[{"name":"default","dpApp":{"config":["management"]}},`+
		`{"name":"shop","dpApp":{"config":["shop"]}}]}}`))
	s.Says("dp/gw", "Warning", "True", "CryptoCertificate shop/partner is down")
}

func TestARolloutThatCannotInspectStopsUnlessItMendsTheAccess(t *testing.T) {
	s := shared.Start(t, "uninspected", "domains: []", "replicas: 2")
	s.Patch("dpm/gw", `{"spec":{"monitorGatewayPeering":true}}`)
	s.Becomes("statefulset/gw", ".spec.updateStrategy.type", "OnDelete")
	pods := s.UIDs("pod/gw-0", "pod/gw-1")
	next := s.Change("dp/gw", rollouttest.NewEnv)
	s.Says("dp/gw", "Warning", "True", "the peerings cannot be inspected", "datapower.ibm.com/accept-revision="+next)
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	s.Accept(next)
	s.Runs(next)
	s.Runs(s.Change("dp/gw", `{"spec":{"domains":[{"name":"default","dpApp":{"config":["management"]}}]}}`))
}

func TestWithoutTheGateObjectsAreAWarningUntilTheyRecover(t *testing.T) {
	s := shared.Start(t, "ungated", "replicas: 1")
	s.Runs(s.AcceptMistake("b.cfg", config.WebService("web2", 8080)))
	s.Says("dp/gw", "Warning", "True", `Pod "gw-0": `, "MultiProtocolGateway shop/web2 is down")
	shared.Fleet.Instance(s.Namespace, "gw-0").SetStatus("shop", "ObjectStatus",
		map[string]any{"Class": "MultiProtocolGateway", "Name": "web2", "AdminState": "enabled", "OpState": "up"})
	s.Becomes("dp/gw", `.status.conditions[?(@.type=="Ready")].message`, "StatefulSet replicas ready: 1/1")
}
