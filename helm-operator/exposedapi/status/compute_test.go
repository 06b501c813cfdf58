package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestAnAPIThatIsKeptInsideHasAURLThatWorksThere(t *testing.T) {
	got := Compute(in(t, catalog(), func(in *Input) {
		in.API.Segment, in.Settings.InternalSegments = oda.SegmentManagement, []string{oda.SegmentManagement}
		in.Route = ""
	}))
	assert.Equal(t, "False Internal", says(got, oda.ConditionRouted))
	assert.Equal(t, "http://prdcat3-prodcatapi.components.svc.cluster.local:8080"+catalog().Path, got.APIStatus.URL)
	assert.Empty(t, got.APIStatus.UID)
}

func TestEventsTellOfEveryChangeOnce(t *testing.T) {
	fine := conditions(in(t, catalog()))
	lost := conditions(in(t, catalog(), func(in *Input) {
		in.Conflict = &paths.Conflict{Winner: oda.Key{Kind: "ExposedAPI", Namespace: "a", Name: "b"}}
	}))
	idle := conditions(in(t, catalog(), func(in *Input) { in.ReadyEndpoint = false }))
	kinds := func(events []kind.Event) (out []string) {
		for _, e := range events {
			out = append(out, e.Type+" "+e.Reason)
		}
		return out
	}
	assert.Equal(t, []string{"Normal Routed", "Normal EndpointReady"}, kinds(Transitions(nil, fine)))
	assert.Equal(t, []string{"Warning PathConflict"}, kinds(Transitions(fine, lost)))
	assert.Equal(t, []string{"Normal Routed"}, kinds(Transitions(lost, fine)))
	homeless := conditions(in(t, catalog(), func(in *Input) { in.Entrypoint.Gateway = nil }))
	assert.Equal(t, []string{"Warning GatewayNotFound"}, kinds(Transitions(lost, homeless)), "another reason")
	assert.Equal(t, []string{"Warning NoReadyEndpoint"}, kinds(Transitions(fine, idle)))
	assert.Equal(t, []string{"Normal Routed"}, kinds(Transitions(nil, idle)), "that pods start is no news")
}

func conditions(in Input) []metav1.Condition { return Compute(in).Conditions }

func TestRoutedSaysWhatIsMissing(t *testing.T) {
	noRoute := func(in *Input) { in.Route = "" }
	for want, change := range map[string][]func(*Input){
		"True Routed: Gateway components/component-gateway sends requests for /v4 to Service prdcat3-prodcatapi, port 8080.": nil,
		"False PathConflict: Not routed: the path is /v4 of ExposedAPI a/b": {func(in *Input) {
			in.Conflict = &paths.Conflict{Winner: oda.Key{Kind: "ExposedAPI", Namespace: "a", Name: "b"}, Path: "/v4", Equal: true}
		}, noRoute},
		"False IstioNotInstalled: The cluster does not serve VirtualService": {
			noRoute, undeployed("x", "KindNotServed", ""),
		},
		"False NotDeployed: Not routed: spec.port: 0 is no port": {
			noRoute, undeployed("Irreconcilable", "RenderError", "spec.port: 0 is no port"),
		},
		"False NotDeployed: VirtualService components/prdcat3-": {
			undeployed("ReleaseFailed", "UpgradeError", "refused"),
		},
		"False VirtualServiceNotFound: There is no VirtualService components/prdcat3-":        {noRoute},
		"False GatewayNotFound: The Gateway components/component-gateway does not exist.":     {func(in *Input) { in.Entrypoint.Gateway = nil }},
		"False GatewayServiceNotFound: The address is not known: no Service selects the pods": {withFront(nil)},
		"False ServicePortNotFound: Service prdcat3-prodcatapi has no port 8080, so requests fail. Its ports: 80, 443. Correct": {func(in *Input) {
			in.Service.Spec.Ports = []corev1.ServicePort{port("http", 80), port("https", 443)}
		}},
		"False ServicePortNotFound: Service prdcat3-prodcatapi has no port 8080, so requests fail. Its ports: none.": {func(in *Input) { in.Service.Spec.Ports = nil }},
		"False AddressPending: The address is not known: Service istio-ingress/istio-ingress":                        {withIngress(nil)},
	} {
		api := catalog()
		api.Path = "/v4"
		got := Compute(in(t, api, change...))
		assert.Contains(t, says(got, oda.ConditionRouted)+": "+message(t, got, oda.ConditionRouted), want)
		if strings.HasPrefix(want, "False Path") || strings.HasPrefix(want, "False Virtual") {
			assert.Empty(t, got.APIStatus.URL)
			assert.Empty(t, got.APIStatus.IP)
		}
	}
	got := Compute(in(t, catalog(), func(in *Input) { in.Entrypoint.Gateway, in.Entrypoint.Hidden = nil, true }))
	assert.Equal(t, "True Routed", says(got, oda.ConditionRouted), "a Gateway of a namespace that is not watched")
	assert.Nil(t, Compute(in(t, catalog(), undeployed("ReleaseFailed", "x", "why"))).APIStatus, "what is served stays in the status")
}

func TestMonitoredSaysWhatIsMissing(t *testing.T) {
	datadog := func(in *Input) { in.Settings.Metrics = oda.MetricsDataDogAnnotations }
	noMonitor := func(in *Input) { in.Monitor = "" }
	for want, change := range map[string][]func(*Input){
		"True ServiceMonitorInPlace":           nil,
		"False ServiceMonitorNotFound":         {noMonitor},
		"False NotDeployed":                    {noMonitor, undeployed("Irreconcilable", "x", "why")},
		"False PrometheusOperatorNotInstalled": {noMonitor, undeployed("x", "KindNotServed", "")},
		"False ServiceLabelMissing":            {func(in *Input) { in.Service.Labels = nil }},
		"True PodsAnnotated":                   {datadog},
		"False ServiceNotFound":                {datadog, func(in *Input) { in.Service = nil }},
		"False ServiceWithoutSelector":         {datadog, func(in *Input) { in.Service.Spec.Selector = nil }},
	} {
		assert.Equal(t, want, says(Compute(in(t, metrics(), change...)), oda.ConditionMonitored))
	}
	assert.Equal(t, "(absent)", says(Compute(in(t, catalog())), oda.ConditionMonitored))
}

func TestPoliciesThatAreNotEnforcedAreNamed(t *testing.T) {
	assert.Equal(t, "(absent)", says(Compute(in(t, catalog())), oda.ConditionPoliciesEnforced))
	got := Compute(in(t, catalog(), func(in *Input) { in.Unenforced = []string{"spec.quota (why)", "spec.CORS"} }))
	assert.Equal(t, "False PolicyNotEnforced", says(got, oda.ConditionPoliciesEnforced))
	assert.Contains(t, message(t, got, oda.ConditionPoliciesEnforced), "spec.quota (why), spec.CORS.")
}

func TestAClosedAPIKeepsItsURLAndIsStalled(t *testing.T) {
	api := catalog()
	api.Policies = []oda.Policy{{Field: "spec.template", ControlsAccess: true}, {Field: "spec.quota"}}
	input := in(t, api)
	got := Compute(input)
	assert.Equal(t, "False PolicyNotEnforced", says(got, oda.ConditionRouted))
	assert.Regexp(t, `spec.template .* remove .*UNSUPPORTEDPOLICIES=ignore`, message(t, got, oda.ConditionRouted))
	assert.NotContains(t, message(t, got, oda.ConditionRouted), "spec.quota")
	assert.Equal(t, "https://203.0.113.10"+api.Path, got.APIStatus.URL)
	assert.Equal(t, "Stalled", Progress(input, got.Conditions)[0].Type)
}

func TestAPortThatDeclaresHTTPSIsNamedInBothConditions(t *testing.T) {
	for declared, isHTTPS := range map[[2]string]bool{
		{"https", ""}: true, {"https-api", ""}: true, {"web", "HTTPS"}: true,
		{"https", "http"}: false, {"http", ""}: false, {"httpsish", ""}: false,
	} {
		got := Compute(in(t, metrics(), func(in *Input) {
			in.Service.Spec.Ports[0].Name = declared[0]
			if declared[1] != "" {
				in.Service.Spec.Ports[0].AppProtocol = &declared[1]
			}
		}))
		assert.Equal(t, "True Routed", says(got, oda.ConditionRouted))
		assert.Equal(t, isHTTPS, strings.Contains(message(t, got, oda.ConditionRouted), "DestinationRule"), declared)
		assert.Equal(t, isHTTPS, strings.Contains(message(t, got, oda.ConditionMonitored), "plain HTTP"), declared)
	}
}
