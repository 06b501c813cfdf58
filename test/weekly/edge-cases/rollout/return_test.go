// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAnUndoReturnsToAReleaseWithAMistakeThatIsRefusedInOtherChanges(t *testing.T) {
	certificate, _ := rollouttest.KeyPair(1000 * time.Hour)
	_, wrongKey := rollouttest.KeyPair(time.Hour)
	s := shared.StartWithCertificate(t, "return", certificate, wrongKey, "replicas: 2")
	first := s.Desired()
	s.Promotes(first)
	corrected := s.Edit("tls", "tls.cfg", "top\n")
	s.Runs(corrected)
	s.Promotes(corrected)

	s.Plugin("pause gw", 0)
	s.Plugin("undo gw --yes --to-revision=previous", 0)
	assert.Contains(t, s.Plugin("undo gw --yes --to-revision=previous", 0), "nothing was changed")
	s.Plugin("resume gw", 0)
	s.Runs(first)
	s.Says("dp/gw", "Warning", "True", "does not match")
}

func TestAReturnOnlyWarnsOfAnObjectThatWasDownInItsRelease(t *testing.T) {
	s := shared.Start(t, "return-down", rollouttest.QuickGate, "replicas: 2")
	first := s.Desired()
	flawed := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(flawed, first, "ObjectsDown", "shop/partner")
	s.Plugin("accept gw --yes", 0)
	s.Runs(flawed)
	s.Patch("dp/gw", `{"spec": {"rolloutGate": {"timeoutSeconds": 120}}}`)
	s.Runs(s.Edit("shop", "b.cfg", "logging category bad\n"))

	s.Plugin("undo gw --yes --to-revision=previous", 0)
	s.Runs(flawed)
	s.Says("dp/gw", "Warning", "True", "shop/partner")
}

func TestARejectedReturnAdvisesNoUndo(t *testing.T) {
	s := shared.Start(t, "return-rejected", rollouttest.Gated, "replicas: 2")
	bad := s.Edit("shop", "b.cfg", config.WebService("second", 8081))
	s.Runs(bad)
	s.Patch("dp/gw", `{"spec": {"rolloutGate": {"timeoutSeconds": 2},
		"expose": {"ports": [{"name": "second", "port": 8081}]}}}`)
	s.Becomes("service/gw", ".spec.ports[*].port", "8081")

	back := s.Change("configmap/shop", `{"data": {"b.cfg": null}}`) // A revert in Git has the same effect.
	s.Says("dpr/"+back, "Progressing", "False PortClosed")
	s.Runs(bad)
	s.Says("dp/gw", "Stalled", "True PortClosed", "accept the change")
	assert.NotContains(t, s.Kubectl("get", "dp,dpr,events", "--output=yaml"), "rollout undo")
}

func TestEachBlockedChangeLeavesOneWarningEventWithoutTheGate(t *testing.T) {
	s := shared.Start(t, "stop-events", "replicas: 1")
	s.Promotes(s.Desired())
	for _, file := range []string{"first.xsl", "second.xsl"} {
		s.Patch("configmap/shop", `{"data":{"b.cfg":"filter local:///`+file+`"}}`)
		s.Event("gw", "RolloutStopped", file)
		assert.Contains(t, s.Plugin("status gw --watch", 1), file)
	}
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.Says("dp/gw", "Stalled", "True LintFailed", "second.xsl")
	events := s.Kubectl("get", "events", "--field-selector=reason=RolloutStopped", "--output=name")
	assert.Len(t, strings.Fields(events), 2)
}
