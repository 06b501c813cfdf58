// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestAPathWithAWildcardIsNotReportedAsRouted(t *testing.T) {
	for path, prefix := range map[string]string{
		"/orders/*": "/orders/", "/orders/**": "/orders/", "/orders/{id}": "/orders/", "/orders/(.*)": "/orders/",
		"/orders/v*/items": "/orders/", "/orders*": "/orders", "/orders.*": "/orders", "/*": "/",
	} {
		api := catalog()
		api.Path = path
		input := in(t, api)
		got := Compute(input)
		assert.Equal(t, "Unknown RouteNotVerified", says(got, oda.ConditionRouted), path)
		assert.Contains(t, message(t, got, oda.ConditionRouted), "set spec.path to "+prefix+".", path)
		assert.Empty(t, Progress(input, got.Conditions), "%s may work, so it must not stop a pipeline", path)
	}
}

func TestAWholeURLIsNeverAppendedToAnAddress(t *testing.T) {
	const inside = "http://prdcat3-prodcatapi.components.svc.cluster.local:8080"
	isInternal := func(in *Input) { in.API.Segment, in.Settings.InternalSegments = "s", []string{"s"} }
	for base, change := range map[string]func(*Input){"https://203.0.113.10": func(*Input) {}, inside: isInternal} {
		for text, want := range map[string]string{
			"/docs":                       base + "/docs",
			"/docs?spec=https://a.test":   base + "/docs?spec=https://a.test",
			"docs":                        base + "/docs",
			"@example.com":                base + "/@example.com",
			"https://docs.example.com/v4": "https://docs.example.com/v4",
			"HTTP://docs.example.com":     "HTTP://docs.example.com",
			"ftp://docs.example.com":      "",
		} {
			api := catalog()
			api.DeveloperUI, api.Path = text, text
			got := Compute(in(t, api, change)).APIStatus
			assert.Equal(t, want, got.DeveloperUI, text)
			assert.Equal(t, want, got.URL, text)
		}
	}
}
