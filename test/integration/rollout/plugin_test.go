// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestThePluginUndoesOrAcceptsARejectedChange(t *testing.T) {
	s := shared.Start(t, "plugin", rollouttest.QuickGate, "replicas: 2")
	rollout := s.Plugin
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)
	s.Becomes("dpr/"+good, ".status.workComplete", "true")
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	assert.Contains(t, rollout("status gw", 1), "shop/partner")
	assert.Contains(t, rollout("undo gw --yes", 0), "\n- certificate partner")
	s.Becomes("statefulset/gw", rollouttest.UpdateRevision, good)
	rollout("status gw --timeout 3m", 0)

	bad := s.Edit("shop", "c.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	rollout("accept gw --yes", 0)
	s.Runs(bad)
	rollout("status gw --timeout 3m", 0)
}

func TestAnUndoAfterARenewalChangesNothingUnlessItIsToldToSkipTheRenewal(t *testing.T) {
	s := shared.Start(t, "undo-renewal", "replicas: 1")
	s.Promotes(s.Desired())
	s.Promotes(s.Change("dp/gw", rollouttest.NewEnv))
	s.Promotes(s.Change("secret/gw-admin", `{"stringData":{"password":"a-renewed-password"}}`))
	assert.Regexp(t, `(?s)has changed spec.env\..*--to-revision=previous`, s.Plugin("undo gw --yes", 1))
	assert.Equal(t, "TZ", s.Field("dp/gw", ".spec.env[*].name"))

	assert.Contains(t, s.Plugin("undo gw --yes --to-revision=previous", 0), "keeps its present content")
	assert.Empty(t, s.Field("dp/gw", ".spec.env[*].name"))
}

func TestARetryRepeatsTheCheckOfARejectedChangeOnce(t *testing.T) {
	s := shared.Start(t, "retry", rollouttest.QuickGate, "replicas: 2")
	good, serving := s.Field("statefulset/gw", rollouttest.UpdateRevision), s.UIDs("pod/gw-0")
	s.Becomes("dpr/"+good, ".status.workComplete", "true")
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner", "retry")
	const verdict = `.metadata.annotations.datapower\.ibm\.com/verdict`
	first, returned := s.Field("dpr/"+bad, verdict), s.UIDs("pod/gw-1")

	s.Delete("configmap/management") // A retry needs no inputs.
	s.Says("dp/gw", "Irreconcilable", "True ReferenceNotFound")
	s.Plugin("retry gw", 0)
	assert.NotContains(t, s.Plugin("status gw", 1), "shop/partner")
	s.Eventually("the gate gives a second verdict", func() bool {
		second := s.Field("dpr/"+bad, verdict)
		return second != "" && second != first
	})
	s.Says("dpr/"+bad, "Progressing", "False ObjectsDown", "retry")
	s.Runs(good)
	assert.NotEqual(t, returned, s.UIDs("pod/gw-1"), "the second check had a new canary")
	assert.Equal(t, serving, s.UIDs("pod/gw-0"))
}

func TestTheLastStableEditCanBeTakenBackAfterARejectedEditWasUndone(t *testing.T) {
	s := shared.Start(t, "undo-twice", rollouttest.Gated, "replicas: 1")
	s.Promotes(s.Desired())
	good := s.Edit("shop", "b.cfg", "logging category good\n")
	s.Promotes(good)
	s.Runs(good)
	s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Says("dp/gw", "Stalled", "True LintFailed")
	s.Plugin("undo gw --yes", 0)
	s.Ready("gw")
	assert.Contains(t, s.Plugin("undo gw --yes", 1), "has changed shop/b.cfg.")
	assert.Contains(t, s.Plugin("undo gw --yes --to-revision=previous", 0), "\n-logging category good")
}

func TestAnUndoRestoresTheFirmwareIfVersionAndLicenceCameInTwoEdits(t *testing.T) {
	const version, license = `{"spec":{"version":"11.0.0.3"}}`, `{"spec":{"license":{"license":"L-MBWD-G64ATA"}}}`
	for name, edits := range map[string][2]string{"version": {version, license}, "license": {license, version}} {
		t.Run(name, func(t *testing.T) {
			s := shared.Start(t, "undo-"+name, rollouttest.Gated, "replicas: 1")
			undoesFirmware(s, edits)
		})
	}
}

func undoesFirmware(s *rollouttest.Service, edits [2]string) {
	const firmware = `{.metadata.labels.app\.kubernetes\.io/version}`
	old := s.Field("pod/gw-0", firmware)
	s.Promotes(s.Desired())
	s.Patch("dp/gw", edits[0])
	s.Says("dp/gw", "Warning", "True", "L-MBWD-G64ATA")
	s.Promotes(s.Change("dp/gw", edits[1]))
	s.Ready("gw")

	assert.Contains(s, s.Plugin("undo gw --yes --to-revision=previous", 0), "no longer follows the channel")
	assert.Equal(s, old, s.Field("dp/gw", ".spec.version"))
	s.Becomes("pod/gw-0", firmware, old)
	s.Ready("gw")
}
