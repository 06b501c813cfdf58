// SPDX-License-Identifier: Apache-2.0

package listener

// listenerClass describes objects that bind a local address.
type listenerClass struct {
	// command creates such an object. name is the class in exports and in the REST management interface.
	command, name string
	sockets       []socket
	// singleton objects have no name. optIn objects are disabled until a command enables them.
	singleton, optIn bool
	// addsListeners objects may create any other listener at run time.
	addsListeners bool
	use           PortUse
}

// hasBareCommand reports whether only the command without an argument means the object. With an argument, or after
// "no", the word is a setting of another class: each saved gateway-peering-manager has "apic-gw-service NAME".
func (c *listenerClass) hasBareCommand() bool { return c.singleton && c.addsListeners }

// socket has the properties that hold an address and a port. The port is closed if the property toggle is off.
type socket struct{ address, port, defaultPort, toggle string }

// PortUse says who connects to a listener.
type PortUse int

// The uses of a port.
const (
	ForClients PortUse = iota
	ForPeers
	// ForSNMP is the only use of UDP.
	ForSNMP
	// Outgoing objects bind an address for their own connections, and have no port.
	Outgoing
)

// Properties of most classes.
const (
	adminState   = "mAdminState"
	localAddress = "LocalAddress"
	localPort    = "LocalPort"
)

const (
	// ClassAPIConnect is the class of the API Connect gateway service, which adds listeners at run time.
	ClassAPIConnect      = "APIConnectGatewayService"
	classSequence        = "ConfigSequence"
	classHostAlias       = "HostAlias"
	classEndpointRewrite = "WSEndpointRewritePolicy"
)

func onPort(port string, more ...socket) []socket {
	return append([]socket{{address: localAddress, port: localPort, defaultPort: port}}, more...)
}

func management(command, name string, sockets []socket) listenerClass {
	return listenerClass{command: command, name: name, sockets: sockets, singleton: true, optIn: true}
}

// listenerClasses follows drMgmt.xml, the management schema of firmware 10.0.4.
var listenerClasses = []listenerClass{
	{command: "source-http", name: "HTTPSourceProtocolHandler", sockets: onPort("80")},
	{command: "source-https", name: "HTTPSSourceProtocolHandler", sockets: onPort("443")},
	{command: "source-as2", name: "AS2SourceProtocolHandler", sockets: onPort("80")},
	{command: "source-as2-proxy", name: "AS2ProxySourceProtocolHandler", sockets: onPort("80")},
	{command: "source-as3", name: "AS3SourceProtocolHandler", sockets: onPort("21")},
	{command: "source-ebms2", name: "EBMS2SourceProtocolHandler", sockets: onPort("80")},
	{command: "source-ebms3", name: "EBMS3SourceProtocolHandler", sockets: onPort("80")},
	{command: "source-ftp-server", name: "FTPServerSourceProtocolHandler", sockets: onPort("21")},
	{command: "source-imsconnect", name: "IMSConnectSourceProtocolHandler", sockets: onPort("3000")},
	{command: "source-ssh-server", name: "SSHServerSourceProtocolHandler", sockets: onPort("22")},
	{command: "source-raw", name: "StatelessTCPSourceProtocolHandler", sockets: onPort("4000")},
	{command: "source-stateful-tcp", name: "XTCProtocolHandler", sockets: onPort("3000")},
	{command: "httpserv", name: "HTTPService", sockets: onPort("80")},
	{command: "xmlfirewall", name: "XMLFirewallService", sockets: onPort("")},
	{command: "xslproxy", name: "XSLProxyService", sockets: onPort("")},
	{command: "xslcoproc", name: "XSLCoprocService", sockets: onPort("")},
	{command: "tcpproxy", name: "TCPProxyService", sockets: onPort("")},
	{command: "sslforwarder", name: "SSLProxyService", sockets: onPort("")},
	{command: "cloud-connector", name: "CloudConnectorService", sockets: onPort("")},
	{command: "cloud-gateway", name: "CloudGatewayService", sockets: onPort("")},
	{command: "isam-reverseproxy", name: "ISAMReverseProxy", sockets: onPort("7234")},
	{command: "cli telnet", name: "TelnetService", sockets: onPort("2300")},
	{command: "apic-gw-service", name: ClassAPIConnect, singleton: true, addsListeners: true,
		sockets: onPort("3000", socket{address: "APIGatewayAddress", port: "APIGatewayPort", defaultPort: "9443"})},
	{command: "gateway-peering", name: "GatewayPeering", use: ForPeers,
		sockets: onPort("16380", socket{address: localAddress, port: "MonitorPort", toggle: "EnablePeerGroup"})},
	{command: "quota-enforcement-server", name: "QuotaEnforcementServer", singleton: true, use: ForPeers,
		sockets: []socket{
			{port: "ServerPort", defaultPort: "16379"}, {port: "MonitorPort", toggle: "EnablePeerGroup"},
		}},
	// These three classes have a list of endpoints.
	{command: "web-application-firewall", name: "WebAppFW"},
	{command: "web-token-service", name: "WebTokenService"},
	{command: "wsm-endpointrewrite", name: classEndpointRewrite},
	management("ssh", "SSHService", onPort("22")),
	management("web-mgmt", "WebGUI", onPort("9090")),
	management("xml-mgmt", "MgmtInterface", onPort("5550")),
	management("rest-mgmt", "RestMgmtInterface", onPort("5554")),
	management("b2b-viewer-mgmt", "WebB2BViewer", onPort("9091")),
	management("gatewayscript-remote-debug", "GWSRemoteDebug", onPort("9229")),
	management("iop-mgmt", "InteropService", onPort("", socket{address: "HttpsLocalAddress", port: "HttpsLocalPort"})),
	{command: "snmp", name: "SNMPSettings", sockets: onPort("161"), singleton: true, optIn: true, use: ForSNMP},
	{command: "logging target", name: "LogTarget", sockets: onPort(""), use: Outgoing},
	{command: "mq-qm", name: "MQQM", sockets: onPort(""), use: Outgoing},
	{command: "idg-mq-qm", name: "MQManager", sockets: onPort(""), use: Outgoing},
	// These services have no port of their own, but open the ports of their handlers.
	{command: "mpgw", name: "MultiProtocolGateway"},
	{command: "apigw", name: "APIGateway"},
	{command: "b2bgw", name: "B2BGateway"},
	// These objects load further commands after the start-up file.
	{command: "config-sequence", name: classSequence, addsListeners: true},
	{command: "gitops", name: "GitOps", singleton: true, addsListeners: true},
	{command: "host-alias", name: classHostAlias},
}

// listenerProperties has the property that each setting changes.
var listenerProperties = map[string]string{
	"admin-state": adminState, "monitor-port": "MonitorPort", "enable-peer-group": "EnablePeerGroup",
	"local-address": localAddress, "ip-address": localAddress, "address": localAddress,
	"port": localPort, "local-port": localPort, "server-port": "ServerPort",
	"api-gw-address": "APIGatewayAddress", "api-gw-port": "APIGatewayPort",
}

// interopProperties has the further settings of iop-mgmt. Other classes use these words with other meanings.
var interopProperties = map[string]string{
	"http-ip-address": localAddress, "http-port": localPort,
	"https-ip-address": "HttpsLocalAddress", "https-port": "HttpsLocalPort",
}

var classByCommand, classByName = func() (byCommand, byName map[string]*listenerClass) {
	byCommand, byName = map[string]*listenerClass{}, map[string]*listenerClass{}
	for i := range listenerClasses {
		class := &listenerClasses[i]
		byCommand[class.command], byName[class.name] = class, class
	}
	return byCommand, byName
}()

// DefaultPort returns the port on which a handler listens unless it sets one. opener is a command such as source-http.
func DefaultPort(opener string) string { return classByCommand[opener].sockets[0].defaultPort }
