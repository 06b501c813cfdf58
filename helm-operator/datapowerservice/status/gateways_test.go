package status

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// says gives a ready gateway an annotation with JSON fields.
func says(ordinal int, fields string) func(*Input) {
	return pod(ordinal, fmt.Sprintf(`{metadata: {uid: u, annotations: {datapower.ibm.com/gateway: '{"container":"u/0",%s}'}}, status: {conditions: [{type: Ready, status: "True"}]}}`, fields))
}

func TestFirmwareIsGroupedByWhatGatewaysSay(t *testing.T) {
	const older, newer = `"firmware":{"version":"10.6.0.1","build":"1","buildDate":"May"}`, `"firmware":{"version":"10.6.0.2","build":"2","buildDate":"June"}`
	got := Compute(healthy(t, says(0, older), says(1, newer), says(2, older)))
	assert.Equal(t, []v1beta3.Firmware{
		{Info: v1beta3.FirmwareInfo{Version: "10.6.0.1", Build: "1", BuildDate: "May"}, Pods: []string{"gw-0", "gw-2"}},
		{Info: v1beta3.FirmwareInfo{Version: "10.6.0.2", Build: "2", BuildDate: "June"}, Pods: []string{"gw-1"}},
	}, got.Firmware)
	assert.Equal(t, []v1beta3.Firmware{}, Compute(healthy(t)).Firmware, "an empty list replaces an old one")
}

func TestTheReportedFirmwareCountsMoreThanTheDeclaredVersion(t *testing.T) {
	catalogue, err := config.ParseCatalogue([]byte(knownCatalogue +
		"  advisories: {CVE-1: {summary: bad, affected: [{from: 10.5.0.0, before: 10.5.0.9, fixed: 10.5.0.9}]}}"))
	require.NoError(t, err)
	for _, c := range []struct {
		declared, reported string
		want               []string
	}{
		{"10.6.0.1", "IDG.10.6.0.1", nil},
		{"10.6.0.1sr1", "IDG.10.6.0.1", nil},
		{"10.6.0.1", "something else", nil},
		{"10.5.0.0", "IDG.10.5.0.0", []string{"Insecure"}}, // The pod has not been replaced yet.
		{"10.6.0.1", "IDG.10.6.0.11", []string{"Configuration"}},
		{"10.6.0.1", "IDG.10.5.0.0", []string{"Insecure", "Configuration"}},
	} {
		in := healthy(t, says(0, fmt.Sprintf(`"firmware":{"version":%q}`, c.reported)),
			pod(0, "metadata: {labels: {app.kubernetes.io/version: "+c.declared+"}}"))
		in.Catalogue = catalogue
		var kinds []string
		for _, warning := range Compute(in).Warnings {
			kinds = append(kinds, warning.Kind)
		}
		assert.Equal(t, c.want, kinds, c)
	}
}
