// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestACertificateThatExpiresInRunningGatewaysBlocksAChangeUntilItIsRenewed(t *testing.T) {
	certificate, key := rollouttest.KeyPair(10 * time.Second)
	s := shared.StartWithCertificate(t, "expiry", certificate, key, rollouttest.QuickGate, "replicas: 2")
	good, pods := s.Desired(), s.UIDs("pod/gw-0", "pod/gw-1")
	s.Says("dp/gw", "Warning", "True", "tls.crt", "expired at")
	for _, pod := range []string{"pod/gw-0", "pod/gw-1"} { // A busy machine may start the pods after the expiry.
		s.Kubectl("patch", pod, "--subresource=status", "--type=json", fmt.Sprintf(
			`--patch=[{"op":"replace","path":"/status/containerStatuses/0/state/running/startedAt","value":%q}]`,
			time.Now().AddDate(0, 0, -1).UTC().Format(time.RFC3339)))
	}

	s.Rejects(s.Change("dp/gw", rollouttest.NewEnv), good, "LintFailed", "tls.crt", "expired at")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	s.Patch("dp/gw", `{"spec":{"replicas":3}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "3")

	s.Runs(s.Change("secret/tls", rollouttest.TLSData(rollouttest.KeyPair(1000*time.Hour))))
	s.Says("dp/gw", "Warning", "False")
}
