// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAnAbortedEditStaysRejectedAfterARenewalUntilARetry(t *testing.T) {
	s := shared.Start(t, "abort", "rolloutGate: {autoPromote: false}", "replicas: 2")
	stable := s.Desired()
	assert.Contains(t, s.Plugin("abort gw", 1), "no change is on trial")
	revision := s.Change("dp/gw", rollouttest.NewEnv)
	s.Becomes("dp/gw", ".status.rolloutState", "Soaking")
	old := s.UIDs("pod/gw-0")

	assert.Contains(t, s.Plugin("abort gw --revision=2", 0), "Revision 2 of "+s.Namespace+"/gw is aborted")
	s.Says("dpr/"+revision, "Progressing", "False Aborted")
	s.Runs(stable)
	assert.NotContains(t, s.There("dp/gw").GetAnnotations(), datapower.AbortRevisionAnnotation)

	s.Patch("secret/gw-admin", rollouttest.SecondPassword)
	s.Says("dp/gw", "Warning", "True", `Secret "gw-admin" reaches no gateway`)
	s.Says("dp/gw", "Stalled", "True Aborted")

	s.Plugin("retry gw", 0)
	s.Becomes("dp/gw", ".status.rolloutState", "Soaking")
	assert.Equal(t, old, s.UIDs("pod/gw-0"))
}
