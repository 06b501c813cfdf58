// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestAPortWithARouteGetsAnHTTPRouteOrATLSRoute(t *testing.T) {
	m := renderAs(t, release{releaseName, releaseNamespace}, values(t, minimal, `
commonMetadata: {annotations: {site: b}}
expose:
  ports:
    - {name: inner, port: 9090}
    - name: web
      port: 80
      targetPort: 8080
      route:
        parentRefs: [{name: "1", namespace: "no", sectionName: web, port: 443, kind: ListenerSet}]
        annotations: {own: a, argocd.argoproj.io/tracking-id: x}
    - {name: tls, port: 443, route: {parentRefs: [{name: public}], hostnames: ["*.example.com"], passthrough: true}}`),
		"gateway.networking.k8s.io/v1/HTTPRoute", "gateway.networking.k8s.io/v1/TLSRoute")
	for place, want := range map[string]string{
		"HTTPRoute|metadata|name":             `gw-web`,
		"HTTPRoute|metadata|annotations|own":  `a`,
		"HTTPRoute|metadata|annotations|site": `b`,
		"HTTPRoute|spec": `{
			parentRefs: [{group: gateway.networking.k8s.io, kind: ListenerSet, name: "1", namespace: "no",
				sectionName: web, port: 443}],
			rules: [{backendRefs: [{group: "", kind: Service, name: gw, port: 80, weight: 1}],
				matches: [{path: {type: PathPrefix, value: /}}]}]}`,
		"TLSRoute|metadata|name": `gw-tls`,
		"TLSRoute|spec": `{
			parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: public}], hostnames: ["*.example.com"],
			rules: [{backendRefs: [{group: "", kind: Service, name: gw, port: 443, weight: 1}]}]}`,
	} {
		got, err := yaml.Marshal(m.at(place))
		require.NoError(t, err)
		assert.YAMLEq(t, want, string(got), place)
	}
}
