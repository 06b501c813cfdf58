//go:build slow

package live_test

import (
	"fmt"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// measured is the namespace of gateways whose status is read.
const measured = "measured"

// measure has the operator read gateways: one does not respond, and the other one is in trouble.
func (p *prometheus) measure() step {
	return step{
		how: "of the gateways with spec.metrics, one does not respond, and one lacks memory, loses log events and has a service that is down and an old certificate",
		make: func() {
			_, leaf := p.issue(360*24*time.Hour, certs.Names{DNS: []string{"shop.example.com"}})
			p.apply(measured, fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: old}, stringData: {gw.pem: %q}}\n---\n", leaf.Cert)+
				`{apiVersion: v1, kind: ConfigMap, metadata: {name: crypto}, data: {crypto.cfg: "crypto\n  certificate \"gw\" \"cert:///gw.pem\"\nexit\n"}}`+"\n---\n"+
				env.Monitor("gw", "{metrics: {enabled: true, intervalSeconds: 15}}")+"---\n"+
				env.Peered("gw", 1, "replicas: 2", "domains: [{name: default, dpApp: {config: [web]}}, {name: apiconnect, "+
					"dpApp: {config: [peering, crypto]}, certs: [{certType: usrcerts, secret: old}]}]"))
		},
		again: func() {
			if silent := p.fleet.Instance(measured, "gw-1"); silent != nil {
				silent.SetFaults(gateway.Faults{Hang: true})
			}
			if troubled := p.fleet.Instance(measured, "gw-0"); troubled != nil {
				trouble(troubled)
			}
		},
		fires: []firing{
			fires("DataPowerGatewayNotAnswering", "namespace="+measured, "pod=gw-1"), fires("DataPowerGatewayMemoryHigh", "namespace="+measured, "pod=gw-0"),
			fires("DataPowerGatewayObjectDown", "domain=apiconnect", "class=HTTPSourceProtocolHandler", "object=web"),
			fires("DataPowerGatewayLogTargetFailing", "pod=gw-0", "logtarget=audit"),
			fires("DataPowerGatewayCertificateExpiring", "domain=apiconnect", "certificate=gw"),
		},
	}
}

type row = map[string]any

// trouble sets the status of a gateway that has one of each object.
func trouble(gw *gateway.Instance) {
	named := func(name string) row { return row{"value": name, "href": "/"} }
	gw.SetStatus("default", "MemoryStatus", row{"Usage": 95, "TotalMemory": 4096, "UsedMemory": 3891})
	gw.SetStatus("default", "CPUUsage", row{"oneMinute": 12})
	gw.SetStatus("default", "ConnectionsAccepted", row{"oneMinute": 7})
	objects := []row{{"Class": "HTTPSourceProtocolHandler", "Name": "web", "AdminState": "enabled", "OpState": "down", "EventCode": "0x00b30002"}}
	for _, class := range []string{"Statistics", "LogTarget", "GatewayPeering", "AnalyticsEndpoint", "APIGateway", "OpenTelemetryExporter"} {
		objects = append(objects, row{"Class": class, "Name": "one", "AdminState": "enabled", "OpState": "up", "EventCode": "0x00000000"})
	}
	gw.SetStatus("apiconnect", "ObjectStatus", objects...)
	gw.SetStatus("apiconnect", "LogTargetStatus", row{"LogTarget": named("audit"), "Status": "active", "EventsProcessed": 164,
		"EventsDropped": time.Now().Unix(), "EventsPending": 1, "EventsPendingHighest": 9, "RequestedMemory": 5})
	gw.SetStatus("apiconnect", "AnalyticsEndpointStatus2", row{"AnalyticsEndpoint": named("a7s"), "Success": 10, "Drop": 1, "Pending": 2})
	gw.SetStatus("apiconnect", "APIDocumentCachingSummary",
		row{"APIGateway": named("apis"), "DocCount": 4, "ExpiredCount": 1, "CacheSizeKiB": 64, "KiByteCount": 2})
	gw.SetStatus("apiconnect", "OpenTelemetryExporterStatus", row{"Exporter": named("otel"), "SuccessSpans": 9, "FailedSpans": 2, "DroppedSpans": 1})
	for _, provider := range []string{"HTTPTransactions2", "HTTPMeanTransactionTime2"} {
		gw.SetStatus("apiconnect", provider, row{"serviceClass": "MultiProtocolGateway", "proxy": "orders", "oneMinute": 120})
	}
}
