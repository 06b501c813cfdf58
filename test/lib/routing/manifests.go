package routing

import (
	"fmt"
	"strings"
)

// The functions of this file return manifests. An object is written as "a/name" or "b/name", where a and b are the
// tenant namespaces of a world. The world replaces the placeholders $a, $b, $gw and $gateway.

const (
	odaV1   = "oda.tmforum.org/v1"
	istioV1 = "networking.istio.io/v1"
)

// deletion returns a manifest without a spec, which deletes the object.
func deletion(apiVersion, kind, object string) string {
	namespace, name, _ := strings.Cut(object, "/")
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {namespace: $%s, name: %s}\n",
		apiVersion, kind, namespace, name)
}

func manifest(apiVersion, kind, object string, fields ...string) string {
	return deletion(apiVersion, kind, object) + "spec: {" + strings.Join(fields, ", ") + "}\n"
}

// api returns an ExposedAPI. The target is a Service and its port, such as "one:8080".
func api(object, path, target string, fields ...string) string {
	name, port, _ := strings.Cut(target, ":")
	required := fmt.Sprintf("name: api, apiType: openapi, path: '%s', implementation: %s, port: %s", path, name, port)
	return manifest(odaV1, "ExposedAPI", object, append([]string{required}, fields...)...)
}

// service returns a Service with the ports 8080 and 9090.
func service(object string) string {
	return manifest("v1", "Service", object, "ports: [{name: http, port: 8080}, {name: http-2, port: 9090}]")
}

// exported limits the namespaces that see a Service.
func exported(service, namespaces string) string {
	annotations := fmt.Sprintf("annotations: {networking.istio.io/exportTo: '%s'}, ", namespaces)
	return strings.Replace(service, "metadata: {", "metadata: {"+annotations, 1)
}

// alias returns a Service of type ExternalName.
func alias(object, host string) string {
	return manifest("v1", "Service", object,
		"type: ExternalName", "externalName: "+host, "ports: [{name: http, port: 8080}]")
}

// foreign returns a VirtualService that belongs to no API. It sends the matching requests to the Service "other".
func foreign(object, host, match string) string {
	return foreignOn("gateways: [$gateway]", object, host, match)
}

func foreignOn(binding, object, host, match string) string {
	return manifest(istioV1, "VirtualService", object, binding, "hosts: ['"+host+"']",
		"http: [{match: [{"+match+"}], route: [{destination: {host: other, port: {number: 8080}}}]}]")
}

// gateway returns the Gateway of a world. Its selector matches the world's gateway pod.
func gateway(servers ...string) string { return gatewayFor("gw/component-gateway", "$gw", servers...) }

func gatewayFor(object, label string, servers ...string) string {
	return manifest(istioV1, "Gateway", object,
		"selector: {gateway: "+label+"}", "servers: ["+strings.Join(servers, ", ")+"]")
}

func server(protocol string, port int, host, tls string) string {
	name := fmt.Sprintf("%s-%d-%x", strings.ToLower(protocol), port, host)
	return fmt.Sprintf("{port: {name: %s, number: %d, protocol: %s}, hosts: ['%s'], tls: %s}",
		name, port, protocol, host, tls)
}

func plain(port int, host string) string { return server("HTTP", port, host, "null") }

func redirect(port int, host string) string {
	return server("HTTP", port, host, "{httpsRedirect: true}")
}

func secure(port int, host string) string {
	return server("HTTPS", port, host, "{mode: SIMPLE, credentialName: certificate}")
}

// canvasGateway is the Gateway that ODA Canvas installs.
var canvasGateway = gateway(redirect(80, "*"), secure(443, "*"))
