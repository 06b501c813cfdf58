package exposedapi

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestPoliciesThatDoNotDoWhatTheySeemToAreReported(t *testing.T) {
	const auth = "basicAuth: {username: {name: s, key: u}}"
	origins := func(value string) string { return "CORS: {enabled: true, allowOrigins: " + value + "}" }
	methods := func(value string) string {
		return "CORS: {enabled: true, handlePreflightRequests: {allowMethods: " + value + "}}"
	}
	for spec, want := range map[string]string{
		origins(`""`):                               "names no origin",
		origins("[]"):                               "names no origin",
		origins(`" , "`):                            "names no origin",
		origins("'https://shop.example.com/'"):      `"https://shop.example.com/"`,
		origins("['https://a.com', b.com]"):         `"b.com"`,
		origins("'https://a.com https://b.com'"):    `"https://a.com https://b.com"`,
		origins("'https://Shop.example.com'"):       `"https://Shop.example.com"`,
		origins("'https://a.com:443'"):              `"https://a.com:443"`,
		origins("'*'"):                              "",
		origins("'null, capacitor://localhost'"):    "",
		origins("'https://*.a.com, http://a:443'"):  "",
		origins("'http://[::1]:3000'"):              "",
		"CORS: {enabled: true}":                     "",
		"CORS: {enabled: false, allowOrigins: a b}": "",
		methods("'*'"):                              "",
		methods("get"):                              "allowMethods",
		"apiType: openapi, " + auth:                 "spec.basicAuth",
		"apiType: openmetrics, " + auth:             "",
	} {
		cr := object(t, "spec: {implementation: s, path: /p, "+spec+"}")
		got := unenforced(cr, oda.Read(cr), config.APISettings{CORS: true})
		if want == "" {
			assert.Empty(t, got, spec)
		} else if assert.Len(t, got, 1, spec) {
			assert.Contains(t, got[0], want, spec)
		}
	}
}
