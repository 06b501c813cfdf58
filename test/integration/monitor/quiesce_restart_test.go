// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"syscall"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestANewSidecarQuiescesTheGatewaysThatAlreadyTerminate(t *testing.T) {
	s := startLingering(t, "quiesce-restart", endlessDebounce, env.Peered("gw", 0))
	s.Program("sidecar").Stop(syscall.SIGKILL)
	s.Delete("pod/gw-0", "pod/gw-2")
	shared.StartSidecar(shared.Root(t))
	s.awaitQuiesced("gw-0", "gw-2")
}
