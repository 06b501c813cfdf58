package status

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// object reads an object from YAML.
func object(t require.TestingT, text string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	data, err := yaml.YAMLToJSON([]byte(text))
	require.NoError(t, err)
	require.NoError(t, u.UnmarshalJSON(data))
	return u
}

// chartGateway is the Gateway of upstream's chart: HTTP redirects to HTTPS.
const chartGateway = `
apiVersion: networking.istio.io/v1
kind: Gateway
metadata: {namespace: components, name: component-gateway}
spec:
  selector: {istio: ingressgateway}
  servers:
  - {port: {number: 80, name: http, protocol: HTTP}, hosts: ["*"], tls: {httpsRedirect: true}}
  - {port: {number: 443, name: https, protocol: HTTPS}, hosts: ["*"], tls: {mode: SIMPLE, credentialName: istio-ingress-cert}}`

// front is a Service in front of the gateway.
func front(name string, ports []corev1.ServicePort, ingress ...corev1.LoadBalancerIngress) *corev1.Service {
	s := &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "istio-ingress", Name: name, Labels: map[string]string{"istio": "ingressgateway"}}}
	s.Spec.Selector = map[string]string{"istio": "ingressgateway"}
	s.Spec.Ports, s.Status.LoadBalancer.Ingress = ports, ingress
	return s
}

func port(name string, number int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number}
}

// catalog is upstream's CREATE_APISTATUS_1, as far as its operator reads it.
func catalog() oda.API {
	const path = "/prdcat3-productcatalogmanagement/tmf-api/productCatalogManagement/v4"
	return oda.API{
		Key: oda.Key{Kind: "ExposedAPI", Namespace: "components", Name: "prdcat3-productcatalogmanagement-productcatalogmanagement"},
		UID: "e715b931-4413-4cee-9f84-f747471063c4", Type: "openapi", Implementation: "prdcat3-prodcatapi",
		Path: path, DeveloperUI: path + "/docs", Port: 8080,
	}
}

// metrics is upstream's CREATE_APISTATUS_2.
func metrics() oda.API {
	return oda.API{
		Key: oda.Key{Kind: "ExposedAPI", Namespace: "components", Name: "prdcat3-productcatalogmanagement-metrics"},
		UID: "103a544e-07c5-48a8-89f9-b1ae2618b141", Type: "prometheus", Implementation: "prdcat3-productcatalogmanagement-sm",
		Path: "/prdcat3-productcatalogmanagement/metrics", Port: 4000,
	}
}

const routeUID = "1f0e7ed5-ec14-4bb3-a1ba-f2b9d9d1d3a6"

// in returns the input of a healthy API, with changes.
func in(t require.TestingT, api oda.API, change ...func(*Input)) Input {
	service := &corev1.Service{ObjectMeta: metav1.ObjectMeta{
		Namespace: api.Namespace, Name: api.Implementation, Labels: map[string]string{"name": api.Implementation}}}
	service.Spec.Selector, service.Spec.Ports = map[string]string{"app": api.Implementation}, []corev1.ServicePort{port("http", int32(api.Port))}
	in := Input{
		API: api, Settings: oda.Settings{Gateway: oda.DefaultGateway, Metrics: oda.MetricsServiceMonitor},
		Conditions: []metav1.Condition{{Type: "Deployed", Status: "True", Reason: "UpToDate"}}, Route: routeUID, Monitor: "m",
		Entrypoint: Entrypoint{Gateway: ReadGateway(object(t, chartGateway)),
			Front: front("istio-ingress", []corev1.ServicePort{port("http2", 80), port("https", 443)},
				corev1.LoadBalancerIngress{IP: "203.0.113.10"})},
		Service: service, ReadyEndpoint: true,
	}
	for _, c := range change {
		c(&in)
	}
	return in
}

// undeployed makes the release's condition say why the objects are not as the API asks for.
func undeployed(conditionType, reason, message string) func(*Input) {
	return func(in *Input) {
		in.Conditions = []metav1.Condition{{Type: "Deployed", Status: "False", Reason: reason}, {Type: conditionType, Status: "True", Message: message}}
	}
}

func withFront(service *corev1.Service) func(*Input) {
	return func(in *Input) { in.Entrypoint.Front = service }
}

func withIngress(ports []corev1.ServicePort, ingress ...corev1.LoadBalancerIngress) func(*Input) {
	return withFront(front("istio-ingress", ports, ingress...))
}

func says(s Status, conditionType string) string {
	c := meta.FindStatusCondition(s.Conditions, conditionType)
	if c == nil {
		return "(absent)"
	}
	return string(c.Status) + " " + c.Reason
}

func message(t *testing.T, s Status, conditionType string) string {
	t.Helper()
	c := meta.FindStatusCondition(s.Conditions, conditionType)
	require.NotNil(t, c)
	return c.Message
}
