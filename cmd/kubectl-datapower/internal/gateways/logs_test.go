// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"testing"

	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

func TestEachLineOfTheLogsNamesItsPod(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	require.NoError(t, u.Run("logs", "gw"))
	Golden(t, "logs.txt", u.Out.String())
}
