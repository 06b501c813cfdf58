package objectstatus

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
)

// classes maps commands to the classes that they create: services, handlers and what no other object has to refer to. The loss
// of any other object shows in the one that uses it.
var classes = map[string]string{
	"mpgw": "MultiProtocolGateway", "wsgw": "WSGateway", "xmlfirewall": "XMLFirewallService", "apigw": "APIGateway",
	"b2bgw": "B2BGateway", "httpserv": "HTTPService", "tcpproxy": "TCPProxyService", "gateway-peering": "GatewayPeering",
	"source-http": "HTTPSourceProtocolHandler", "source-https": "HTTPSSourceProtocolHandler",
	"certificate": "CryptoCertificate", "key": "CryptoKey", "loadbalancer-group": "LoadBalancerGroup",
}

// The spec may be newer than the files, and helm-operator may have refused it. So Declared has limits of its own. They
// are above those of a revision.
const (
	maxDeclared = 200_000
	maxBytes    = 64 << 20
	// minBytes is what a short or empty file counts.
	minBytes = 100
)

// Declared returns the objects that the configuration files of domains name. configMaps has the files by ConfigMap and
// key. Files beyond the limits declare nothing.
func Declared(domains []v1beta3.Domain, configMaps map[string]map[string][]byte) map[Key]bool {
	declared, bytes := map[Key]bool{}, 0
	for _, domain := range domains {
		for _, name := range ptr.Deref(domain.DPApp, v1beta3.DPApp{}).Config {
			for _, key := range slices.Sorted(maps.Keys(configMaps[name])) {
				file := configMaps[name][key]
				if bytes += max(len(file), minBytes); bytes > maxBytes || len(declared) > maxDeclared {
					return declared
				}
				declare(declared, domain.Name, file)
			}
		}
	}
	return declared
}

func declare(declared map[Key]bool, domain string, file []byte) {
	text, _ := gatewayconfig.DecodeText(file) // what is not text declares nothing
	for command := range gatewayconfig.Commands(text) {
		if class, creates := classes[command.Word(0)]; creates {
			declared[Key{domain, class, strings.Clone(command.Word(1))}] = true
		} else if command.Word(0) == "no" {
			delete(declared, Key{domain, classes[command.Word(1)], command.Word(2)})
		}
	}
}
