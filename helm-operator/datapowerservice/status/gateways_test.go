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

func TestAFIPSModeThatGatewaysDoNotConfirmIsReported(t *testing.T) {
	const asked, permissive, fips = `"asked":"1"`, `"asked":"1","cryptoMode":"permissive"`, `"asked":"1","cryptoMode":"fips-140-3-l1"`
	wanted := service("spec: {cryptoMode: fips-140-3-l1}")
	for name, test := range map[string]struct {
		changes []func(*Input)
		want    []string
	}{
		"all confirm it":                {[]func(*Input){wanted, says(0, fips), says(1, fips), says(2, fips)}, nil},
		"none was asked yet":            {[]func(*Input){wanted, says(0, `"x":1`)}, nil},
		"nobody wants it":               {[]func(*Input){says(0, permissive), service("spec: {cryptoMode: permissive}")}, nil},
		"a gateway that is not ready":   {[]func(*Input){wanted, says(0, permissive), pod(0, `status: {conditions: [{type: Ready, status: "False"}]}`)}, nil},
		"a former run of the container": {[]func(*Input){wanted, says(0, permissive), containerIs(0, "restartCount: 1")}, nil},
		"some report another, one nothing": {[]func(*Input){wanted, says(0, permissive), says(1, asked), says(2, permissive)}, []string{
			`spec.cryptoMode fips-140-3-l1 could not be confirmed on pods "gw-1": `, `spec.cryptoMode fips-140-3-l1 is not in effect on pods "gw-0", "gw-2": they report permissive. `}},
	} {
		t.Run(name, func(t *testing.T) {
			warning := computed(Compute(healthy(t, test.changes...)), "Warning")
			if test.want == nil {
				assert.Equal(t, "False NoWarning: ", warning)
			}
			for _, text := range test.want {
				assert.Contains(t, warning, text)
			}
		})
	}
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
