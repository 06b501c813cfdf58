// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAWrongKeyIsRefusedOnlyIfAChangeAddsIt(t *testing.T) {
	const lifetime = 1000 * time.Hour
	certificate, key := rollouttest.KeyPair(lifetime)
	_, wrongKey := rollouttest.KeyPair(lifetime)
	s := shared.StartWithCertificate(t, "wrong-key", certificate, wrongKey, "replicas: 1")
	s.Says("dp/gw", "Warning", "True", "does not match")
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))

	good := s.Change("secret/tls", rollouttest.TLSData(certificate, key))
	s.Runs(good)
	s.Promotes(good)
	pod := s.UIDs("pod/gw-0")
	s.Patch("secret/tls", rollouttest.TLSData(certificate, wrongKey))
	s.Says("dp/gw", "Irreconcilable", "True ReferenceUnusable", "does not match", "Secret tls, key tls.key")
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.Runs(good)
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))
}
