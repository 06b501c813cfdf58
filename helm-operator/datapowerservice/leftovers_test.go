package datapowerservice

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// An object is unwanted exactly if the chart renders it only as a leftover.
func TestTheUnwantedObjectsAreThoseThatTheChartOmits(t *testing.T) {
	chart, err := render.Load("../../helm-charts/datapowerservice")
	require.NoError(t, err)
	capabilities := chartutil.DefaultCapabilities.Copy()
	capabilities.KubeVersion = chartutil.KubeVersion{Version: "v1.34.0", Major: "1", Minor: "34"}
	rendered := func(t *testing.T, fields string) (refs []revision.Ref) {
		values, err := chartutil.ReadValues([]byte(
			"license: {accept: true, license: L-EYGU-PVGRBC, use: nonproduction}\nversion: 10.6.0.1\n" + fields))
		require.NoError(t, err)
		result, err := chart.Render(render.Request{
			Name: "gw", Namespace: "prod", Values: values, Capabilities: capabilities,
		})
		require.NoError(t, err)
		for _, object := range result.Objects {
			refs = append(refs, revision.Ref{Kind: object.GetKind(), Name: object.GetName()})
		}
		return refs
	}
	snmp := revision.Ref{Kind: "ConfigMap", Name: "gw-snmp"}
	account := revision.Ref{Kind: "ServiceAccount", Name: "gw-datapower"}
	for spec, want := range map[string][]revision.Ref{
		"replicas: 1":                        {snmp},
		"snmp: {}":                           {snmp},
		"snmp: {exporter: {enabled: false}}": {snmp},
		"snmp: {generator: {config: c}}":     {snmp},
		"snmp: {exporter: {enabled: true}}":  nil,
		"snmp: {exporter: {enabled: true}, generator: {config: c}}": {snmp},
		"serviceAccountName: mine":                                  {snmp, account},
		"serviceAccountName: gw-datapower":                          {snmp, account},
	} {
		t.Run(spec, func(t *testing.T) {
			service := &v1beta3.DataPowerService{}
			service.Name = "gw"
			require.NoError(t, yaml.UnmarshalStrict([]byte(spec), &service.Spec))
			assert.ElementsMatch(t, want, unwanted(service), "in Go")

			without := rendered(t, spec)
			with := rendered(t, spec+"\noperator: {revision: {leftovers: [ConfigMap, ServiceAccount]}}")
			omitted := slices.DeleteFunc(with, func(ref revision.Ref) bool { return slices.Contains(without, ref) })
			assert.ElementsMatch(t, want, omitted, "in the chart")
		})
	}
}
