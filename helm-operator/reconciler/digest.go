// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"crypto/sha256"
	_ "embed" // for go:embed
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart/loader"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// openShiftGroup is the API group by which the shipped templates detect OpenShift.
const openShiftGroup = "security.openshift.io"

// shippedTemplates has the [templatesDigest] of each shipped chart. The command make update-golden writes the file.
//
//go:embed shipped-templates.txt
var shippedTemplates string

// templatesDigest identifies the templates and the subcharts of a chart. The chart values do not count.
func templatesDigest(files []*loader.BufferedFile) string {
	byName := func(a, b *loader.BufferedFile) int { return strings.Compare(a.Name, b.Name) }
	digest := sha256.New()
	for _, file := range slices.SortedFunc(slices.Values(files), byName) {
		if strings.HasPrefix(file.Name, "templates/") || strings.HasPrefix(file.Name, "charts/") {
			fmt.Fprintf(digest, "%q %q\n", file.Name, file.Data)
		}
	}
	return hex.EncodeToString(digest.Sum(nil))
}

// askedGroups returns the API groups that the chart of a watch can ask for. It returns nil unless the chart has the
// shipped templates, because any other template may ask for any group.
func askedGroups(w config.Watch) []string {
	isShipped := slices.Contains(strings.Fields(shippedTemplates), templatesDigest(w.ChartFiles))
	if !isShipped || len(w.Kinds) == 0 {
		return nil
	}
	groups := []string{w.Group, openShiftGroup}
	for _, kind := range w.Kinds {
		groups = append(groups, kind.Group)
	}
	return groups
}

// digestOf returns the digest of the inputs. It leaves out the groups that the chart does not ask for, so that an
// unrelated CRD does not deploy every resource again.
func (r *Reconciler) digestOf(request render.Request) (string, error) {
	if r.askedGroups != nil {
		asked := request.Capabilities.Copy()
		asked.APIVersions = slices.DeleteFunc(slices.Clone(asked.APIVersions), func(version string) bool {
			group, _, _ := strings.Cut(version, "/")
			isCore := group == "v1"
			return !isCore && !slices.Contains(r.askedGroups, group)
		})
		request.Capabilities = asked
	}
	return r.chart.DigestOf(request)
}
