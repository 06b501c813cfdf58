// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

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
