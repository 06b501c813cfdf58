// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAClosedAPIIsRenderedAlsoInAShorterRouteAndLintWarns(t *testing.T) {
	closed := strings.NewReplacer("{name: orders}", "{name: keys}", "/orders,", "/orders/keys, template: x,")
	u := offline(t, Files{"a.yaml": plainAPI + "---\n" + closed.Replace(plainAPI)})
	require.NoError(t, u.Run("render", "--local", "-f", "a.yaml"))
	assert.Equal(t, 2, strings.Count(u.Out.String(), "status: 503"))
	require.NoError(t, u.Run("lint", "a.yaml"))
	assert.Contains(t, u.Out.String(), "The API is closed")
	require.Error(t, u.Run("lint", "--strict", "a.yaml"))
}
