// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

func TestEachScreenReadsAsItShould(t *testing.T) {
	for file, args := range map[string][]string{
		"status.txt":   {"status", "gw"},
		"status.json":  {"status", "gw", "-o", "json"},
		"peering.txt":  {"peering", "gw"},
		"peering.json": {"peering", "gw", "-o", "json"},
	} {
		t.Run(file, func(t *testing.T) {
			u := newTerminal(t, Fleet()...)
			require.NoError(t, u.Run(args...))
			Golden(t, file, u.Out.String())
		})
	}
}

func TestAServiceThatHasNothingYetHasAScreenToo(t *testing.T) {
	u := newTerminal(t, &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}})
	require.NoError(t, u.Run("status", "gw"))
	Golden(t, "status-new.txt", u.Out.String())
}

func TestControlSequencesOfMessagesDoNotReachTheTerminal(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	require.NoError(t, u.Run("status", "gw"))
	assert.NotContains(t, u.Out.String(), "\x1b")
}
