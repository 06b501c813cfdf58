package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestAMistakeGetsNoTrafficAndItsCorrectionRollsOut(t *testing.T) {
	t.Parallel()
	const peered = "peering: [{name: sessions, domain: shop}]"
	for name, c := range map[string]struct{ spec, commands, cause string }{
		"missing-file": {"{}", missingFile, "CryptoCertificate shop/partner (Cannot read the file cert:///missing.pem)"},
		"one-replica":  {"replicas: 1", config.WebService("web2", 8080), "shop/web2 (Failed to install on port)"},
		"ordered":      {"podManagementPolicy: OrderedReady", "mpgw web\n stylepolicy gone\nexit\n", "shop/web (A dependent object"},
		"peered":       {peered, missingFile, "shop/partner"},
	} {
		t.Run(name, func(t *testing.T) {
			s := start(t, name, gated, c.spec)
			// A return must lead to the previous revision, and not to the first one.
			good := s.change("dp/gw", newEnv)
			s.runs(good)
			s.Becomes("dp/gw", ".status.firmware[0].pods[0]", "gw-0")
			first := s.uids("pod/gw-0")
			s.rejects(s.edit("shop", "b.cfg", c.commands), good, "ObjectsDown", c.cause)
			if name != "one-replica" {
				assert.Equal(t, first, s.uids("pod/gw-0"))
			}
			s.runs(s.edit("shop", "b.cfg", config.WebService("web2", 8081)))
			s.Ready("gw")
			s.Says("dp/gw", "Warning", "False")
		})
	}
}

func TestIgnoringAnObjectEndsItsRejection(t *testing.T) {
	s := start(t, "ignored", gated, "replicas: 2")
	good := s.Field("statefulset/gw", updateRevision)
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Patch("dp/gw", `{"spec":{"rolloutGate":{"ignore":[{"class":"Crypto*"}]}}}`)
	s.runs(bad)
}

func TestAPodThatCannotStartIsRejectedAndTheGateCanBeRemoved(t *testing.T) {
	s := start(t, "unschedulable", gated, "replicas: 2")
	good := s.Field("statefulset/gw", updateRevision)
	s.rejects(s.change("dp/gw", `{"spec":{"nodeSelector":{"no":"node"}}}`), good, "GatewayFailed", "Unschedulable")
	s.runs(s.change("dp/gw", `{"spec":{"nodeSelector":null,"rolloutGate":null}}`))
}

func TestWithoutRESTManagementTheGateWarnsAndStopsNothing(t *testing.T) {
	s := start(t, "unmanageable", "domains: []", "replicas: 2")
	s.runs(s.change("dp/gw", `{"spec":{"rolloutGate":{}}}`))
	s.Says("dp/gw", "Warning", "True", "spec.rolloutGate cannot check objects", "enable rest-mgmt")
}

func TestObjectsThatAreDownFromTheStartAreAWarning(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "down-from-start")
	s.Kubectl("create", "configmap", "shop", "--from-literal=b.cfg="+missingFile)
	create(s, gated, "replicas: 2").Ready("gw")
	s.Says("dp/gw", "Warning", "True", "objects are down: CryptoCertificate shop/partner")
}

func TestWithoutTheGateObjectsAreAWarningUntilTheyRecover(t *testing.T) {
	s := start(t, "ungated", "replicas: 1")
	s.runs(s.edit("shop", "b.cfg", config.WebService("web2", 8080)))
	s.Says("dp/gw", "Warning", "True", `Pod "gw-0": objects are down: MultiProtocolGateway shop/web2`)
	fleet.Instance(s.Namespace, "gw-0").SetStatus("shop", "ObjectStatus",
		map[string]any{"Class": "MultiProtocolGateway", "Name": "web2", "AdminState": "enabled", "OpState": "up"})
	s.Becomes("dp/gw", `.status.conditions[?(@.type=="Ready")].message`, "StatefulSet replicas ready: 1/1")
}

func TestAPauseKeepsConfigurationFromDeletedPodsToo(t *testing.T) {
	s := start(t, "paused", "replicas: 2")
	good := s.Field("statefulset/gw", updateRevision)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Says("dp/gw", "Warning", "True", "the next change reaches no gateway")
	next := s.edit("shop", "b.cfg", config.WebService("web2", 8081))
	before := s.uids("pod/gw-1")
	s.Delete("pod/gw-1")
	s.Changes("pod/gw-1", ".metadata.uid", before[0])
	s.Becomes("pod/gw-1", podRevision, good)
	s.Says("dp/gw", "Ready", "False", "ready: 2/2, updated: 0/2: the rollout is paused")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.runs(next)
}
