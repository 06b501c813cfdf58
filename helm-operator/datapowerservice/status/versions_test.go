package status

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func withShortList(t *testing.T) func(*Input) {
	catalogue, err := config.ParseCatalogue([]byte(`
catalogue:
  listOlderVersions: false
  channels: {10.5-lts: {version: 10.5.0.9}, 10.6-lts: {version: 10.6.0.10}}
  versions: {10.5.0.9: {}, 10.6.0.9: {}, 10.6.0.9sr1: {}, 10.6.0.10: {}}
`))
	require.NoError(t, err)
	return func(in *Input) { in.Catalogue = catalogue }
}

func versionLabel(version string) string {
	return "metadata: {labels: {app.kubernetes.io/version: " + version + "}}"
}

func runningVersion(version string) func(*Input) { return set(versionLabel(version)) }

func versionNames(versions []v1beta3.AvailableVersion) []string {
	var names []string
	for _, version := range versions {
		names = append(names, version.Name)
	}
	return names
}

func TestTheShortListBeginsAtTheRunningVersion(t *testing.T) {
	for name, c := range map[string]struct {
		changes []func(*Input)
		want    []string
	}{
		"the running version counts, not the desired one": {
			[]func(*Input){runningVersion("10.6.0.9"), service("spec: {version: 10.5-lts}")},
			[]string{"10.6.0.9", "10.6.0.9sr1", "10.6.0.10"},
		},
		"a paused or rejected upgrade keeps the version that the pods run": {
			[]func(*Input){runningVersion("10.6.0.10"), pod(0, versionLabel("10.6.0.9sr1"))},
			[]string{"10.6.0.9sr1", "10.6.0.10"},
		},
		"a pod label that the user has overridden is ignored": {
			[]func(*Input){runningVersion("10.6.0.10"), pod(0, versionLabel("0-blue"))},
			[]string{"10.6.0.10"},
		},
		"a version that the catalogue lacks has its place in the order": {
			[]func(*Input){runningVersion("10.6.0.9sr2")},
			[]string{"10.6.0.10"},
		},
		"a hibernated service keeps its list": {
			[]func(*Input){withoutSet, service("status: {versions: {reconciled: 10.6.0.9sr1}}")},
			[]string{"10.6.0.9sr1", "10.6.0.10"},
		},
		"a new service begins at the version of its channel": {
			[]func(*Input){withoutSet},
			[]string{"10.6.0.10"},
		},
		"a new service with an unknown channel gets all versions": {
			[]func(*Input){withoutSet, service("spec: {version: 10.6-lst}")},
			[]string{"10.5.0.9", "10.6.0.9", "10.6.0.9sr1", "10.6.0.10"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			available := Compute(healthy(t, append(c.changes, withShortList(t))...)).Versions.Available
			assert.Equal(t, c.want, versionNames(available.Versions))
			assert.Equal(t, []string{"10.5-lts", "10.6-lts"}, versionNames(available.Channels))
		})
	}
}

// IBM's CRD requires the field, and a null would remove it.
func TestAnEmptyShortListIsWrittenAsAList(t *testing.T) {
	available := Compute(healthy(t, withShortList(t), runningVersion("12.0.0.0"))).Versions.Available
	encoded, err := json.Marshal(available)
	require.NoError(t, err)
	assert.Contains(t, string(encoded), `"versions":[]`)
}
