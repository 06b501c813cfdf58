//go:build e2e

package manifests_test

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/mirror"
)

const (
	// shortListFlag is the flag of the README's installation that switches the short list of versions on.
	shortListFlag = "--set=chartValues.datapowerservice.catalogue.listOlderVersions=false"

	runningVersion     = ".status.versions.reconciled"
	firstListedVersion = ".status.versions.available.versions[0].name"
)

// shortenVersionList switches the short list of versions on while gateways run, as docs/guides/chart-values.md says.
func (w *journey) shortenVersionList() {
	before, running := w.Pods(bymanifests.Identity), w.Field("dp/gateway", runningVersion)
	generation := w.Field("statefulset/gateway", ".metadata.generation")
	assert.NotEqual(w, running, w.Field("dp/gateway", firstListedVersion), "the complete list is the default")
	w.Operator().Kubectl("create", "configmap", config.ChartValuesConfigMap,
		"--from-literal="+config.ServiceValuesKey+"=catalogue: {listOlderVersions: false}")
	w.Becomes("dp/gateway", firstListedVersion, running)
	assert.Equal(w, generation, w.Field("statefulset/gateway", ".metadata.generation"), "the StatefulSet changed")
	assert.Equal(w, before, w.Pods(bymanifests.Identity), "gateways were restarted")
}

// sequences runs [gateways.Sequences]. Its chart value replaces the pods of all services twice.
func (w *journey) sequences() {
	options := gateways.Options{Image: bymanifests.GatewayImage, Memory: "2Gi"}
	gateways.Sequences(w.TB.(*testing.T), w.Env, options, func(values string) {
		values = "catalogue: {listOlderVersions: false}\n" + values
		w.Operator().Patch("configmap/"+config.ChartValuesConfigMap,
			fmt.Sprintf(`{"data": {%q: %q}}`, config.ServiceValuesKey, values))
	})
	for _, service := range []string{"gateway", "editor"} {
		w.Becomes("pod/"+service+"-0", ".spec.readinessGates", "")
		w.Ready(service)
	}
}

// chartValuesByHelm upgrades the Helm release from the packaged chart. The node has the image, which is of another
// registry than that of the edition production.
func (w *journey) chartValuesByHelm(image string) {
	s, folder := w.Operator(), w.TempDir()
	s.Helm("", "package", filepath.Join(w.Current.Root, "config/chart"), "--destination="+folder)
	packaged, err := filepath.Glob(filepath.Join(folder, "*.tgz"))
	require.NoError(w, err)
	require.Len(w, packaged, 1)
	upgrade := func(value string) error {
		_, err := s.TryHelm("", "upgrade", "datapower-operator", packaged[0], "--reuse-values", "--wait", value)
		return err
	}
	before, operators := w.Pods(bymanifests.Identity), mirror.Operators(s)
	require.NoError(w, upgrade("--set-json=chartValues.datapowerservice="+mirror.Values(image)))
	const typo = "--set=chartValues.datapowerservice.registrys.production=typo.example.com"
	require.ErrorContains(w, upgrade(typo), "registrys")
	mirror.Serves(w.Env, image)
	assert.Equal(w, before, w.Pods(bymanifests.Identity), "gateways of other editions were restarted")
	assert.Equal(w, operators, mirror.Operators(s), "the operator's containers were restarted")
}
