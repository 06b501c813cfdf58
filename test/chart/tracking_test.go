// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Equal objects also have equal selectors.
func TestTrackingLabelsAndAnnotationsChangeNoObject(t *testing.T) {
	const spec = `
labels: %[1]s
annotations: %[1]s
expose:
  annotations: %[1]s
  ports: [{name: https, port: 443, targetPort: 9443, ingress: {host: a.example.com, annotations: %[1]s}}]`
	const kept = "team: a, app.kubernetes.io/instance: mine"
	const tracking = `applyset.kubernetes.io/part-of: a, kubectl.kubernetes.io/last-applied-configuration: a,
  argocd.argoproj.io/tracking-id: a, kustomize.toolkit.fluxcd.io/name: a, meta.helm.sh/release-name: a,
  kapp.k14s.io/app: a`
	want := render(t, values(t, minimal, fmt.Sprintf(spec, "{"+kept+"}")))
	got := render(t, values(t, minimal, fmt.Sprintf(spec, "{"+kept+", "+strings.ReplaceAll(tracking, "\n", "")+"}")))
	assert.Equal(t, want.objects, got.objects)
	assert.Equal(t, "a", got.at("Ingress|metadata|annotations|team"))
	assert.Equal(t, "mine", got.at("StatefulSet|spec|template|metadata|labels|app.kubernetes.io/instance"))
}
