//go:build slow

package rollout_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAMistakeGetsNoTrafficAndItsCorrectionRollsOut(t *testing.T) {
	s := shared.Start(t, "missing-file", rollouttest.QuickGate)
	s.RejectsAndRecovers(rollouttest.MissingFile,
		"Cannot read the file cert:///missing.pem (CryptoCertificate shop/partner is down)")
}

func TestIgnoringAnObjectEndsItsRejection(t *testing.T) {
	s := shared.Start(t, "ignored", rollouttest.QuickGate, "replicas: 2")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	s.Patch("dp/gw", `{"spec":{"rolloutGate":{"ignore":[{"class":"Crypto*"}]}}}`)
	s.Runs(bad)
}

func TestAPodThatCannotStartIsRejectedAndTheGateCanBeRemoved(t *testing.T) {
	s := shared.Start(t, "unschedulable", rollouttest.QuickGate, "replicas: 2")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Rejects(s.Change("dp/gw", `{"spec":{"nodeSelector":{"no":"node"}}}`), good, "GatewayFailed", "Unschedulable")
	s.Runs(s.Change("dp/gw", `{"spec":{"nodeSelector":null,"rolloutGate":null}}`))
}

func TestWithoutRESTManagementTheGateWarnsAndStopsNothing(t *testing.T) {
	s := shared.Start(t, "unmanageable", "domains: []", "replicas: 2")
	s.Runs(s.Change("dp/gw", `{"spec":{"rolloutGate":{}}}`))
	s.Says("dp/gw", "Warning", "True", "spec.rolloutGate cannot check objects", "enable rest-mgmt")
}

func TestObjectsThatAreDownFromTheStartAreAWarning(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "down-from-start")
	s.Kubectl("create", "configmap", "shop", "--from-literal=b.cfg="+rollouttest.MissingFile)
	rollouttest.Create(s, rollouttest.Gated, "replicas: 2").Ready("gw")
	s.Says("dp/gw", "Warning", "True", "CryptoCertificate shop/partner is down")
}

func TestAPauseKeepsConfigurationFromDeletedPodsToo(t *testing.T) {
	s := shared.Start(t, "paused", "replicas: 2")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Says("dp/gw", "Warning", "True", "the next change reaches no gateway")
	next := s.Edit("shop", "b.cfg", config.WebService("web2", 8081))
	before := s.UIDs("pod/gw-1")
	s.Delete("pod/gw-1")
	s.Changes("pod/gw-1", ".metadata.uid", before[0])
	s.Becomes("pod/gw-1", rollouttest.PodRevision, good)
	s.Says("dp/gw", "Ready", "False", "ready: 2/2, updated: 0/2: the rollout is paused")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.Runs(next)
}
