// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

func TestAnExposedPortWithoutARequestGetsANote(t *testing.T) {
	const (
		expose = "  expose:\n    ports:\n      - {name: http, port: 8080}\n" +
			"      - {name: https, port: 443, targetPort: 8443}\n"
		http  = "{name: a, port: 8080}"
		https = "{name: b, port: 8443, tls: {}}"
	)
	gate := func(requests string) string { return "  rolloutGate: {requests: [" + requests + "]}\n" }
	note := regexp.MustCompile(`a.yaml:(\d+): note: .* port (\w+): .* port (\d+) .*\[unchecked-port\]`)
	for name, c := range map[string]struct{ spec, values, want string }{
		"no gate":                 {expose, "{}", ""},
		"a gate without requests": {expose + gate(""), "{}", ""},
		"no exposed port":         {gate(http), "{}", ""},
		"a request for each port": {expose + gate(http+", "+https), "{}", ""},
		"one port is left out":    {expose + gate(http), "{}", "12 https 8443;"},
		"the port of the Service": {expose + gate("{name: a, port: 443}"), "{}", "11 http 8080;12 https 8443;"},
		"a gate of the site":      {expose, gate(https), "11 http 8080;"},
	} {
		u := offline(t, plugintest.Files{"a.yaml": plugintest.PlainService + c.spec, "site.yaml": c.values})
		_ = u.Run("lint", "a.yaml", "--values", "site.yaml") // Another rule finds that no command opens the ports.
		require.Contains(t, u.Out.String(), "Errors: ", name)
		noted := ""
		for _, found := range note.FindAllStringSubmatch(u.Out.String(), -1) {
			noted += strings.Join(found[1:], " ") + ";"
		}
		assert.Equal(t, c.want, noted, "%s: %s", name, u.Out.String())
	}
}
