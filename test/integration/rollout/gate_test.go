//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestAMistakeGetsNoTrafficAndItsCorrectionRollsOut(t *testing.T) {
	s := start(t, "missing-file", quickGate)
	s.rejectsAndRecovers(missingFile,
		"Cannot read the file cert:///missing.pem (CryptoCertificate shop/partner is down)")
}

// rejectsAndRecovers adds a file with a mistake to the domain shop, waits for the rejection, and corrects the file.
func (s *service) rejectsAndRecovers(commands, cause string) {
	// A return must lead to the previous revision, and not to the first one.
	good := s.change("dp/gw", newEnv)
	s.runs(good)
	s.Becomes("dp/gw", ".status.firmware[0].pods[0]", "gw-0")
	first := s.uids("pod/gw-0")
	s.rejects(s.edit("shop", "b.cfg", commands), good, "ObjectsDown", cause)
	if s.Field("dp/gw", ".spec.replicas") != "1" {
		assert.Equal(s, first, s.uids("pod/gw-0"))
	}
	s.runs(s.edit("shop", "b.cfg", config.WebService("web2", 8081)))
	s.Ready("gw")
	s.Says("dp/gw", "Warning", "False")
}

func TestIgnoringAnObjectEndsItsRejection(t *testing.T) {
	s := start(t, "ignored", quickGate, "replicas: 2")
	good := s.Field("statefulset/gw", updateRevision)
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Patch("dp/gw", `{"spec":{"rolloutGate":{"ignore":[{"class":"Crypto*"}]}}}`)
	s.runs(bad)
}

func TestAPodThatCannotStartIsRejectedAndTheGateCanBeRemoved(t *testing.T) {
	s := start(t, "unschedulable", quickGate, "replicas: 2")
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
	s.Says("dp/gw", "Warning", "True", "CryptoCertificate shop/partner is down")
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
