// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"flag"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

var updatesGolden = flag.Bool("update", false, "rewrite shipped-templates.txt")

// shippedWatches returns the watches of both charts, under some chart values of a site.
func shippedWatches(t *testing.T) []config.Watch {
	t.Helper()
	loaded, err := config.LoadWith("../../watches.yaml", func(string) string { return "" },
		config.ChartValues{config.ServiceValuesKey: "nodeSelector: {pool: gateways}"})
	require.NoError(t, err)
	return loaded.Watches[:2]
}

func TestTheShippedTemplatesAreKnownAndAskOnlyForTheirOwnGroups(t *testing.T) {
	var digests string
	for _, w := range shippedWatches(t) {
		digests += w.Kind + " " + templatesDigest(w.ChartFiles) + "\n"
	}
	if *updatesGolden {
		require.NoError(t, os.WriteFile("shipped-templates.txt", []byte(digests), 0o600))
		return
	}
	require.Equal(t, digests, shippedTemplates, "a template has changed: run make update-golden")

	groupVersion := regexp.MustCompile(`"([a-z0-9.]+\.[a-z]+)/(v\d|%s)`)
	for _, w := range shippedWatches(t) {
		found := 0
		for _, file := range w.ChartFiles {
			if !strings.HasPrefix(file.Name, "templates/") {
				continue
			}
			for _, match := range groupVersion.FindAllStringSubmatch(string(file.Data), -1) {
				found++
				assert.Contains(t, askedGroups(w), match[1], "%s: add the kind to watches.yaml", file.Name)
			}
		}
		assert.Positive(t, found, w.Kind)
	}
}

func TestAnUnrelatedCRDChangesOnlyTheDigestOfAnEditedChart(t *testing.T) {
	changesDigest := func(w config.Watch, added string) bool {
		chart, err := loadChart(w)
		require.NoError(t, err)
		r := &Reconciler{chart: chart, askedGroups: askedGroups(w)}
		digestWith := func(versions ...string) string {
			served := &chartutil.Capabilities{APIVersions: slices.Clone(versions)}
			digest, err := r.digestOf(render.Request{Capabilities: served})
			require.NoError(t, err)
			require.Equal(t, chartutil.VersionSet(versions), served.APIVersions, "all reconciles share this value")
			return digest
		}
		return digestWith("v1") != digestWith(added, "v1")
	}
	const unrelated = "example.com/v1/Widget"
	for _, w := range shippedWatches(t) {
		assert.False(t, changesDigest(w, unrelated), w.Kind)
		assert.True(t, changesDigest(w, "security.openshift.io/v1"), w.Kind)
		for _, kind := range w.Kinds {
			assert.True(t, changesDigest(w, kind.GroupVersion().String()+"/"+kind.Kind), kind)
		}
		w.ChartFiles = append(slices.Clone(w.ChartFiles), &loader.BufferedFile{Name: "templates/own.yaml"})
		assert.True(t, changesDigest(w, unrelated), "an edited chart may ask for any kind")
	}
}
