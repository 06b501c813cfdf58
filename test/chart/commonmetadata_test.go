// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
	"github.com/datapower-operator/datapower-operator/test/lib/specrules"
)

const (
	withManyObjects = `
runAsRoot: true
storage: [{type: persistent, path: /data, size: 1Gi}]
podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}
expose:
  annotations: {contact: service}
  ports:
  - {name: a, port: 443, targetPort: 9443, ingress: {host: a.example.com, annotations: {contact: ingress}}}
  - {name: b, port: 80, targetPort: 8080, route: {parentRefs: [{name: g}], annotations: {contact: route}}}`
	withCommonMetadata = `
commonMetadata:
  labels: {"1": "true", empty: "", app.kubernetes.io/instance: mine, app.kubernetes.io/version: mine}
  annotations: {contact: common, "null": "1e3", text: "{{ a }} <no value>\n\n\u0085 \"b\"\n\n"}`
)

func TestTheChartAndTheOperatorGiveAnObjectTheSameCommonMetadata(t *testing.T) {
	const served = "gateway.networking.k8s.io/v1/HTTPRoute"
	at := release{name: releaseName, namespace: "shop"}
	plain := renderAs(t, at, values(t, minimal, withManyObjects), served)
	labeled := renderAs(t, at, values(t, minimal, withManyObjects, withCommonMetadata), served)
	spec := decode[v1beta3.DataPowerService](t, resourceWith(t, withCommonMetadata)).Spec
	metadata := commonmeta.For(&metav1.ObjectMeta{Namespace: at.namespace, Name: at.name}, spec.CommonMetadata)

	claims := decode[appsv1.StatefulSet](t, plain.find("StatefulSet")).Spec.VolumeClaimTemplates
	metadata.AddTo(&claims[0])
	assert.Equal(t, claims, decode[appsv1.StatefulSet](t, labeled.find("StatefulSet")).Spec.VolumeClaimTemplates)
	assert.Equal(t, "shop-"+releaseName, claims[0].Labels["app.kubernetes.io/instance"])

	require.Len(t, labeled.objects, len(plain.objects))
	for i, object := range plain.objects {
		metadata.AddTo(object)
		assert.Equal(t, object.Object["metadata"], labeled.objects[i].Object["metadata"], object.GetKind())
	}
	assert.Equal(t, "common", labeled.at("StatefulSet|metadata|annotations|contact"))
	assert.Equal(t, "ingress", labeled.at("Ingress|metadata|annotations|contact"))
	assert.Equal(t, "route", labeled.at("HTTPRoute|metadata|annotations|contact"))
	assert.Equal(t, plain.at("StatefulSet|spec|template"), labeled.at("StatefulSet|spec|template"))
}

func TestEmptyCommonMetadataChangesNoObject(t *testing.T) {
	want := render(t, values(t, minimal, withManyObjects))
	got := render(t, values(t, minimal, withManyObjects, "commonMetadata: {labels: {}, annotations: {}}"))
	assert.Equal(t, want.objects, got.objects)
}

func TestTheChartAndTheOperatorRefuseTheSameCommonMetadata(t *testing.T) {
	catalogue := configWith(t, "").Catalogue
	for name, rule := range specrules.OfCommonMetadata {
		t.Run(name, func(t *testing.T) {
			assert.EqualError(t, refusalsInGo(t, rule, catalogue).ToAggregate(), rule.Path+": "+rule.Message)
		})
	}
	template, err := os.ReadFile(chartFolder + "/templates/_tracking.tpl")
	require.NoError(t, err)
	assert.Contains(t, string(template), "-}}\n"+commonmeta.TrackingKeys+"\n{{- end")
}
