// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/plugintest"
)

func TestAPaidEditionWithoutAProductIDGetsANote(t *testing.T) {
	const paid = plugintest.PlainService
	free := regexp.MustCompile(`license: \{.*`).ReplaceAllString(paid,
		"license: {accept: true, use: developers-limited, license: L-PYHE-KX6R8F}")
	for name, c := range map[string]struct {
		service, values string
		isNoted         bool
	}{
		"no ID":                      {paid, "{}", true},
		"an ID of another edition":   {paid, "metering: {developers: {productID: a}}", true},
		"an ID in the chart values":  {paid, "metering: {nonproduction: {productID: a}}", false},
		"an ID in the spec":          {paid + "  annotations: {productID: a}\n", "{}", false},
		"the free edition has no ID": {free, "{}", false},
	} {
		u := offline(t, plugintest.Files{"a.yaml": c.service, "site.yaml": c.values})
		require.NoError(t, u.Run("lint", "--strict", "a.yaml", "--values", "site.yaml"), name)
		assert.Equal(t, c.isNoted, strings.Contains(u.Out.String(), "[metering]"), "%s: %s", name, u.Out.String())
	}
}
