package config

import "slices"

// Names of classes that the simulator acts on.
const (
	ClassPeering       = "GatewayPeering"
	ClassPeeringGroup  = "GatewayPeeringGroup"
	ClassDomain        = "Domain"
	ClassUser          = "User"
	ClassUserGroup     = "UserGroup"
	ClassRestMgmt      = "RestMgmtInterface"
	ClassWebMgmt       = "WebGUI"
	ClassHTTPHandler   = "HTTPSourceProtocolHandler"
	ClassHTTPSHandler  = "HTTPSSourceProtocolHandler"
	ClassHTTPService   = "HTTPService"
	ClassGateway       = "MultiProtocolGateway"
	ClassPolicy        = "StylePolicy"
	ClassRule          = "StylePolicyRule"
	ClassAction        = "StylePolicyAction"
	ClassMatching      = "Matching"
	ClassStatistics    = "Statistics"
	ClassLogTarget     = "LogTarget"
	ClassCertificate   = "CryptoCertificate"
	ClassKey           = "CryptoKey"
	ClassIdcred        = "CryptoIdentCred"
	ClassValcred       = "CryptoValCred"
	ClassTLSServer     = "SSLServerProfile"
	ClassTLSClient     = "SSLClientProfile"
	ClassUserAgent     = "HTTPUserAgent"
	ClassPasswordAlias = "PasswordAlias"
	ClassSettings      = "DomainSettings"
	ClassHostAlias     = "HostAlias"

	// anyHandler stands for the classes of all handlers in a reference.
	anyHandler = "SourceProtocolHandler"
)

// Attributes that the simulator acts on.
const (
	AdminState    = "mAdminState"
	Enabled       = "enabled"
	Disabled      = "disabled"
	LocalAddress  = "LocalAddress"
	LocalPort     = "LocalPort"
	Filename      = "Filename"
	FrontProtocol = "FrontProtocol"
)

// Classes are those whose commands the operator generates, or a document or sample shows. Each comes after those that it refers to.
//
// Commands, defaults, bounds and required settings are those of the firmware's own schema, dp-aux/drMgmt.xml in marriott-demo.zip
// of ibm-mrrt-workshop/datapower-operator-scripts. Forms that differ from "setting value" are those of the firmware's writer of
// commands beside it, clixform.xsl, and of the files that a 10.6 container saved in ScottW514/terraform-provider-datapower,
// .devcontainer/datapower/config. Peering groups are newer than the schema: they follow gen/definitions of that repository.
var Classes = slices.Concat(cryptoClasses, peeringClasses, systemClasses, packageClasses, serviceClasses)

var cryptoClasses = []*Class{
	{Name: ClassPasswordAlias, Command: "password-alias", Complete: true, Attributes: common(Enabled,
		Attribute{Name: "Password", Command: "password", Kind: Secret, Max: 127},
		Attribute{Name: "EncryptedPassword", Command: "password-encrypted", Kind: Secret, Max: 512},
	)},
	{Name: ClassCertificate, Command: "certificate", Crypto: true, Positional: []string{Filename}, Attributes: common(Enabled,
		keyFile, keyPassword, keyAlias, toggle("IgnoreExpiration", "ignore-expiration", ""),
	)},
	{Name: ClassKey, Command: "key", Crypto: true, Positional: []string{Filename}, Attributes: common(Enabled,
		keyFile, keyPassword, keyAlias,
	)},
	{Name: ClassIdcred, Command: "idcred", Crypto: true, Positional: []string{"Key", "Certificate"}, Attributes: common(Enabled,
		reference("Key", "key", ClassKey).required(always),
		reference("Certificate", "certificate", ClassCertificate).required(always),
		reference("CA", "ca", ClassCertificate).repeated(),
	)},
	{Name: ClassValcred, Command: "valcred", Crypto: true, Attributes: common(Enabled,
		reference("Certificate", "certificate", ClassCertificate).repeated(),
		choice("CertValidationMode", "cert-validation-mode", "legacy", "pkix exact-match").ignored(),
		toggle("UseCRL", "use-crl", "on").ignored(), toggle("RequireCRL", "require-crl", "off").ignored(),
		toggle("CheckDates", "check-dates", "on"),
	)},
	{Name: ClassTLSServer, Command: "ssl-server", Crypto: true, Attributes: common(Enabled,
		protocols, idcred.required(always), valcred.required(validatesClients), ciphers,
		toggle(requestClientAuth, "request-client-auth", "off"), toggle(requireClientAuth, "require-client-auth", "on"),
		toggle(validateClientCert, "validate-client-cert", "on"),
	)},
	{Name: ClassTLSClient, Command: "ssl-client", Crypto: true, Attributes: common(Enabled,
		protocols, ciphers.required(always), idcred,
		toggle(validateServerCert, "validate-server-cert", "on"), valcred.required(when(validateServerCert, "on")),
		Attribute{Name: clientFeatures, Command: "ssl-client-features", Kind: Flags, Default: "use-sni"},
		toggle(validateHostname, "validate-hostname", "off"), toggle(failOnHostname, "hostname-validation-fail", "off"),
	)},
}

var peeringClasses = []*Class{
	{Name: ClassPeeringGroup, Command: "gateway-peering-group", Attributes: common(Enabled,
		choice("Mode", "mode", "peer", "cluster"),
		tuple("PeerNodes", "peer-node", Attribute{}, priority),
		toggle("EnableSSL", "enable-ssl", "on"), idcred.required(when("EnableSSL", "on")), valcred,
	)},
	{Name: ClassPeering, Command: "gateway-peering", Attributes: common(Enabled,
		Attribute{Name: LocalAddress, Command: "local-address", Required: when("EnablePeerGroup", "on")},
		port(LocalPort, "local-port", "16380"), port("MonitorPort", "monitor-port", "26380"),
		toggle("EnablePeerGroup", "enable-peer-group", "on"),
		Attribute{Name: "Peers", Command: "peer", Repeated: true}, priority,
		toggle("EnableSSL", "enable-ssl", "on"), idcred.required(peeringNeedsIdcred), valcred,
		reference("SSLCryptoKey", "ssl-key", ClassKey), reference("SSLCryptoCertificate", "ssl-cert", ClassCertificate),
		choice("PersistenceLocation", "persistence", "memory", "local raid"),
		reference("PasswordAlias", "password-alias", ClassPasswordAlias), reference("PeerGroup", "peer-group", ClassPeeringGroup),
		choice("PrimaryCount", "primary-count", "1", "3"),
	)},
}

func peeringNeedsIdcred(o *Object) bool {
	return o.On("EnablePeerGroup") && o.On("EnableSSL") && o.Text("SSLCryptoKey") == "" && o.Text("PeerGroup") == ""
}

var systemClasses = []*Class{
	{Name: ClassDomain, Command: "domain", DefaultOnly: true, Attributes: common(Enabled,
		reference("NeighborDomain", "visible-domain", ClassDomain).repeated(),
		Attribute{Name: "BaseDir", Command: "base-dir", Repeated: true}, Attribute{Name: "ConfigFile", Command: "config-file"},
	)},
	{Name: ClassUserGroup, Command: "usergroup", DefaultOnly: true, Attributes: common(Enabled,
		Attribute{Name: "AccessPolicies", Command: "access-policy", Repeated: true},
	)},
	{Name: ClassUser, Command: "user", DefaultOnly: true, Attributes: common(Enabled,
		Attribute{Name: "HashedPassword", Command: "password-hashed", Kind: Secret},
		choice("AccessLevel", "access-level", "group-defined", "none privileged technician expired config-sequence"),
		reference("GroupName", "group", ClassUserGroup).required(when("AccessLevel", "group-defined")),
		toggle("SuppressPasswordChange", "suppress-password-change", ""),
	)},
	{Name: ClassRestMgmt, Command: "rest-mgmt", Singleton: "RestMgmt-Settings", StatusName: "rest-mgmt", DefaultOnly: true,
		Attributes: common(Disabled, port(LocalPort, "port", "5554"), address, tlsType, tlsServer)},
	{Name: ClassWebMgmt, Command: "web-mgmt", Singleton: "WebGUI-Settings", StatusName: "web-mgmt", DefaultOnly: true, OnDemand: true,
		Attributes: common(Disabled, port(LocalPort, "port", "9090"), address, tlsType, tlsServer)},
	{Name: "RBMSettings", Command: "rbm", Singleton: "RBM-Settings", StatusName: "rbm", DefaultOnly: true, OnDemand: true,
		Attributes: common(Enabled, choice("PasswordHashAlgorithm", "password-hash-algorithm", "md5crypt", "sha256crypt"))},
	{Name: "SNMPSettings", Command: "snmp", Singleton: "SNMP-Settings", StatusName: "snmp", DefaultOnly: true, OnDemand: true,
		Attributes: common(Disabled, allIgnored(
			choice("Version", "version", "2c", "1 3"), port(LocalPort, "port", "161"),
			Attribute{Name: LocalAddress, Command: "ip-address", Default: "0.0.0.0"},
			tuple("Policies", "community",
				Attribute{}, Attribute{}, Attribute{Choices: "none read-only read-write"}, Attribute{Default: "0.0.0.0/0"}),
		)...)},
	{Name: ClassHostAlias, Command: "host-alias", DefaultOnly: true, Complete: true, Attributes: common(Enabled,
		Attribute{Name: "IPAddress", Command: "ip-address", Required: always},
	)},
	{Name: ClassSettings, Command: "domain-settings", Singleton: "default", StatusName: "domain-settings", OnDemand: true,
		Attributes: common(Enabled,
			choice("PasswordTreatment", "password-treatment", "none", "masked"),
			Attribute{Name: "Passphrase", Command: "passphrase", Kind: Secret, Min: 8, Max: 24},
		)},
	{Name: ClassStatistics, Command: "statistics", Singleton: "default", StatusName: "statistics", Attributes: common(Disabled,
		Attribute{Name: "LoadInterval", Kind: Number, Default: "1000"},
	)},
	{Name: "LogLabel", Command: "logging category", Complete: true, Attributes: common(Enabled)},
	{Name: ClassLogTarget, Command: "logging target", Attributes: common(Enabled, allIgnored(
		Attribute{Name: "Type", Command: "type", Default: "file"}, Attribute{Name: "LocalFile", Command: "local-file"},
		Attribute{Name: "Format", Command: "format"}, Attribute{Name: "Size", Command: "size"},
		Attribute{Name: "ArchiveMode", Command: "archive-mode"}, Attribute{Name: "Rotate", Command: "rotate"},
		Attribute{Name: "LocalIdentifier", Command: "local-ident"},
		Attribute{Name: "RemoteAddress", Command: "remote-address"},
		Attribute{Name: "RemotePort", Command: "remote-port"},
		tuple("LogEvents", "event", Attribute{}, Attribute{}),
	)...)},
}

var serviceClasses = []*Class{
	{Name: ClassUserAgent, Command: "user-agent", Attributes: common(Enabled,
		// The arguments are a pattern of URLs, a user, a password and a password alias.
		tuple(basicAuth, "basicauth", Attribute{}, Attribute{}, Attribute{},
			Attribute{Kind: Reference, Class: ClassPasswordAlias, Optional: true}),
	)},
	{Name: ClassMatching, Command: "matching", Attributes: common(Enabled,
		Attribute{Name: MatchURL, Command: "urlmatch", Repeated: true},
		tuple(MatchMethod, "methodmatch", Attribute{}, Attribute{Optional: true}),
		tuple(MatchHeader, "httpmatch", Attribute{}, Attribute{}),
		Attribute{Name: MatchErrorCode, Command: "errorcode", Repeated: true},
		Attribute{Name: MatchFullURL, Command: "fullurlmatch", Repeated: true},
		Attribute{Name: MatchHost, Command: "hostmatch", Repeated: true},
		Attribute{Name: MatchXPath, Command: "xpathmatch", Repeated: true},
		toggle("MatchWithPCRE", "match-with-pcre", ""), toggle("CombineWithOr", "combine-with-or", ""),
	)},
	{Name: ClassAction, Command: "action", Attributes: common(Enabled,
		choice("Type", "type", "xform", "validate filter route-action aaa xformpi xformbin cryptobin convert-http log results "+
			"results-async setvar fetch extract rewrite route-set strip-attachments call on-error checkpoint slm quota-enforcement sql "+
			"conditional for-each event-sink method-rewrite xformng gatewayscript jose-sign jose-verify jose-encrypt jose-decrypt parse"),
		Attribute{Name: "Input", Command: "input", Required: when("Type", "gatewayscript")},
		Attribute{Name: "GatewayScriptLocation", Command: "gatewayscript-location", Kind: File, Required: when("Type", "gatewayscript")},
		Attribute{Name: "Transform", Command: "transform", Kind: File},
		Attribute{Name: "Output", Command: "output"}, Attribute{Name: "Destination", Command: "destination"},
		parameters,
		Attribute{Name: "Variable", Command: "variable"}, Attribute{Name: "Value", Command: "value"},
	)},
	{Name: ClassRule, Command: "rule", Attributes: common(Enabled,
		reference("Actions", "action", ClassAction).repeated(),
		choice("Direction", "type", "rule", "request-rule response-rule error-rule"),
		toggle("NonXMLProcessing", "non-xml-processing", "off").ignored(),
	)},
	{Name: ClassPolicy, Command: "stylepolicy", Attributes: common(Enabled,
		tuple("PolicyMaps", "match", reference("", "", ClassMatching), reference("", "", ClassRule)),
	)},
	{Name: ClassHTTPHandler, Command: "source-http", Attributes: common(Enabled, address, port(LocalPort, "port", "80"), features)},
	{Name: ClassHTTPSHandler, Command: "source-https", Attributes: common(Enabled,
		address, port(LocalPort, "port", "443"), features, tlsType, tlsServer.required(when("SSLConfigType", "server")),
	)},
	{Name: ClassHTTPService, Command: "httpserv", Attributes: common(Enabled,
		address, port(LocalPort, "port", "80"), choice("Mode", "mode", "normal", "webgui echo filetrace"),
		Attribute{Name: "BaseDir", Command: "local-directory", Default: "store:///"}.ignored(),
		Attribute{Name: "StartPage", Command: "start-page"}.ignored(),
	)},
	{Name: ClassGateway, Command: "mpgw", Attributes: common(Enabled,
		reference(FrontProtocol, "front-protocol", anyHandler).repeated().required(always),
		Attribute{Name: "XMLManager", Command: "xml-manager", Default: "default"},
		choice("Type", "type", "static-backend", "dynamic-backend static-from-wsdl"),
		Attribute{Name: "BackendUrl", Command: "backend-url"},
		toggle("PropagateURI", "propagate-uri", "on"), toggle("FollowRedirects", "follow-redirects", "on").ignored(),
		toggle("ProxyHTTPResponse", "proxy-http-response", "off"), toggle("DoHostRewriting", "host-rewriting", "on"),
		toggle("RewriteLocationHeader", "rewrite-location-header", "off"),
		toggle("AllowCacheControlHeader", "allow-cache-control", "off"), parameters,
		Attribute{Name: "SSLClientConfigType", Command: "ssl-client-type", Choices: "proxy client"},
		reference("SSLClient", "ssl-client", ClassTLSClient),
		choice("RequestAttachments", "request-attachments", "strip", "reject allow streaming unprocessed").ignored(),
		choice("ResponseAttachments", "response-attachments", "strip", "reject allow streaming unprocessed").ignored(),
		choice("RequestType", "request-type", "soap", "xml unprocessed preprocessed json"),
		choice("ResponseType", "response-type", "soap", "xml unprocessed preprocessed json"),
		toggle("ForcePolicyExec", "force-policy-exec", "off"), reference("StylePolicy", "stylepolicy", ClassPolicy),
	)},
}

// Attributes of several classes.
var (
	address     = Attribute{Name: LocalAddress, Command: "local-address", Default: "0.0.0.0"}
	priority    = Attribute{Name: "Priority", Command: "priority", Kind: Number, Default: "100", Max: 255}
	keyFile     = Attribute{Name: Filename, Command: "file-name", Kind: File, Required: always}
	keyPassword = Attribute{Name: "Password", Command: "password", Kind: Secret}
	keyAlias    = reference("Alias", "password-alias", ClassPasswordAlias)
	idcred      = reference("Idcred", "idcred", ClassIdcred)
	valcred     = reference("Valcred", "valcred", ClassValcred)
	parameters  = tuple("StylesheetParameters", "parameter", Attribute{}, Attribute{})
	// ciphers is required in the Terraform provider. [Variant] decides whether a profile is down without it.
	ciphers   = Attribute{Name: "Ciphers", Command: "ciphers", Repeated: true}.ignored()
	protocols = Attribute{
		Name: "Protocols", Command: "protocols", Kind: Flags, Choices: "SSLv3 TLSv1d0 TLSv1d1 TLSv1d2 TLSv1d3",
	}.ignored()
	tlsType   = choice("SSLConfigType", "ssl-config-type", "server", "proxy sni")
	tlsServer = reference("SSLServer", "ssl-server", ClassTLSServer)
	features  = Attribute{
		Name: "AllowedFeatures", Command: "allowed-features", Kind: Flags,
		Default: "HTTP-1.0+HTTP-1.1+POST+PUT+QueryString+FragmentIdentifiers",
		Choices: "HTTP-1.0 HTTP-1.1 HTTP-2.0 POST GET PUT PATCH HEAD OPTIONS TRACE DELETE CONNECT CustomMethods " +
			"QueryString FragmentIdentifiers DotDot DotDotInPath DotDotInQueryString CmdExe",
	}
)

// oneLiners are the commands that make no object, by their mode. FIPS 140-3 is from the CRD of IBM/datapower-operator-chart.
var oneLiners = map[mode][]Attribute{
	modeGlobal: {
		tuple("", "logging event", Attribute{}, Attribute{}, Attribute{Choices: "emerg alert critic error warn notice info debug"}),
		{Command: "mkdir"},
		{Command: "write", Choices: "memory mem"},
	},
	modeCrypto: {{Command: "crypto-mode-set", Choices: "permissive fips-140-2-l1 fips-140-3-l1"}},
}

// common puts the attributes of all classes first.
func common(state string, more ...Attribute) []Attribute {
	return append([]Attribute{
		{Name: AdminState, Command: "admin-state", Default: state, Choices: Enabled + " " + Disabled},
		{Name: "UserSummary", Command: "summary"},
	}, more...)
}

func port(name, command, preset string) Attribute {
	return Attribute{Name: name, Command: command, Kind: Number, Default: preset, Min: 1, Max: 65535}
}

func toggle(name, command, preset string) Attribute {
	return Attribute{Name: name, Command: command, Kind: Toggle, Default: preset}
}

func choice(name, command, preset, others string) Attribute {
	return Attribute{Name: name, Command: command, Default: preset, Choices: preset + " " + others}
}

func reference(name, command, class string) Attribute {
	return Attribute{Name: name, Command: command, Kind: Reference, Class: class}
}

func tuple(name, command string, parts ...Attribute) Attribute {
	return Attribute{Name: name, Command: command, Kind: Tuple, Parts: parts, Repeated: true}
}

func (a Attribute) repeated() Attribute {
	a.Repeated = true
	return a
}

func (a Attribute) ignored() Attribute {
	a.Ignored = true
	return a
}

// allIgnored marks the attributes of a class whose objects do nothing in the simulator.
func allIgnored(attributes ...Attribute) []Attribute {
	for i := range attributes {
		attributes[i].Ignored = true
	}
	return attributes
}

func (a Attribute) required(condition func(*Object) bool) Attribute {
	a.Required = condition
	return a
}

func always(*Object) bool { return true }

func when(attribute, value string) func(*Object) bool {
	return func(o *Object) bool { return o.Text(attribute) == value }
}
