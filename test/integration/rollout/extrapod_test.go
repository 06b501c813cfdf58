// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const surging = "updateStrategy: {mode: automatic, maxSurge: 1}"

func TestOneGatewayServesThroughAWrongAndAGoodChange(t *testing.T) {
	s := shared.Start(t, "surge-gated", rollouttest.QuickGate, "replicas: 1", rollouttest.ExposedWeb)
	good, first, wasDown := s.Desired(), s.UIDs("pod/gw-0"), s.WatchOutage()
	s.Promotes(good)
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"automatic","maxSurge":1}}}`)
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Says("dpr/"+bad, "Progressing", "False ObjectsDown", "pod gw-1")
	s.Gone("pod/gw-1")
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Rejected")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))

	corrected := s.Edit("shop", "b.cfg", "logging category new\n")
	s.Becomes("pod/gw-0", rollouttest.PodRevision, corrected)
	s.Ready("gw")
	assert.Nil(t, s.Get("pod/gw-1"))
	assert.False(t, wasDown.Load())
}
