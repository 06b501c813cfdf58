// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

func handlerOn(name, address string) string {
	return fmt.Sprintf("source-http %s\n local-address %s\nexit\n", name, address)
}

func serviceWith(handler string, settings ...string) string {
	return fmt.Sprintf("mpgw %[1]s\n front-protocol %[1]s\n %[2]s\nexit\n", handler, strings.Join(settings, "\n "))
}

func conditional(commands string) string {
	return "%if% isfile temporary:///a\n" + commands + "%endif%\n"
}

// worst returns the highest severity of a rule, or "".
func worst(in gatewayconfig.Input, rule string) (severity finding.Severity) {
	for _, f := range gatewayconfig.Assemble(in).Findings {
		if f.Rule == rule && severity != finding.Error {
			severity = f.Severity
		}
	}
	return severity
}

func TestOnlyAListenerThatCertainlyOpensHasACertainMistake(t *testing.T) {
	const path = importpackage.Folder + "/a.xml"
	imported := importpackage.Package{Name: "package", Path: path}.Commands()
	for rule, address := range map[string]string{
		finding.DuplicatePort: "0.0.0.0 8080", finding.UnusableAddress: "192.0.2.17 8081",
	} {
		host, port, _ := strings.Cut(address, " ")
		export := exportOf(fmt.Sprintf(`<HTTPSourceProtocolHandler name="b"><LocalAddress>%s</LocalAddress>
<LocalPort>%s</LocalPort></HTTPSourceProtocolHandler>
<MultiProtocolGateway name="b"><FrontProtocol>b</FrontProtocol></MultiProtocolGateway>`, host, port))
		handler, service := handlerOn("b", address), serviceWith("b")
		certain := []string{
			handler + service, imported, "xmlfirewall b\n local-address " + address + "\nexit",
			handlerOn("unused", address) + handler + service,
			"%if% available source-http\n" + handler + "%endif%\n" + service,
		}
		doubtful := []string{
			handler, handler + serviceWith("b", "admin-state disabled"), handler + service + "no mpgw b",
			handler + serviceWith("b", "no front-protocol b"), conditional(handler) + service,
			handler + conditional(service), handler + service + conditional(handlerOn("b", address)),
			"%if% available a\n%else%\n" + handler + "%endif%\n" + service,
			handler + service + "exec store:///a.cfg",
			handler + service + "domain-settings\n admin-state disabled\nexit",
		}
		for _, commands := range slices.Concat(certain, doubtful) {
			first := handlerOn("a", "0.0.0.0 8080") + serviceWith("a")
			got := worst(domainWith(t, "", first+commands, files{path: export}), rule)
			assert.NotEmpty(t, got, "%s: %s", rule, commands)
			assert.Equal(t, slices.Contains(certain, commands), got == finding.Error, "%s: %s", rule, commands)
		}
	}
}

func TestAliasesAndLowPortsAndAddressesOfTheNetworkOnlyWarn(t *testing.T) {
	for address, spec := range map[string]string{
		"0.0.0.0 443": "", "eth0_ipv4_1 8080": "", "front 8080": "",
		"192.0.2.17 8080": "annotations: {k8s.v1.cni.cncf.io/networks: fixed}",
	} {
		commands := handlerOn("a", address) + serviceWith("a") + handlerOn("b", address) + serviceWith("b")
		in := domainWith(t, spec, commands, nil)
		assert.Equal(t, finding.Warning, worst(in, finding.DuplicatePort), address)
		assert.Empty(t, gatewayconfig.Assemble(in).Findings.Errors(), address)
	}
}
