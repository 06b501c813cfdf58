package defaults_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

func TestDefaultsThatAdmissionWouldRejectAreRejected(t *testing.T) {
	for values, want := range map[string]string{
		"":                      "",
		"defaults: {users: []}": "",
		"{version: 10.5-lts, license: {accept: true, use: production, license: L-VULN-Y476BG}}": "",
		"defaults: {resources: {production: {limits: {memory: 12Gi}}}}":                         "",
		"defaults: {resources: {developers: {requests: {memory: 4Mi}}}}":                        "license.use developers",
		"defaults: {resources: {production: {requests: {cpu: 4m}}}}":                            "spec.resources.requests.cpu",
		"defaults: {healthCheck: {logLevel: inof}}":                                             "logLevel",
		"rolloutGate: {requests: [{name: a, port: 80}]}":                                        "",
		"rolloutGate: {requests: [{name: a, port: 80, path: /%}]}":                              "requests[0].path",
		"nodeSelector: {'node role': gateway}":                                                  "spec.nodeSelector",
	} {
		loaded, err := config.LoadWith("../../../watches.yaml", func(string) string { return "" },
			config.ChartValues{config.ServiceValuesKey: values})
		require.NoError(t, err, values)
		if err := defaults.Validate(loaded.Service); want == "" {
			assert.NoError(t, err, values)
		} else {
			assert.ErrorContains(t, err, want, values)
		}
	}
}
