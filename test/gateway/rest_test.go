package gateway

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const twoPeerings = onePeering + `gateway-peering "tms"
  local-address eth0_ipv4_1
  enable-ssl off
  summary "tokens & more"
  local-port 16381
  monitor-port 26381
  priority 7
  persistence memory
exit
`

var resourceTests = []struct {
	name    string
	address string
	request string
	status  int
	path    []any
	want    any
}{
	{"domains", "10.0.0.1", "GET /mgmt/domains/config/", 200, []any{"domain", 1, "name"}, "apiconnect"},
	{"a single row of status is an object", "10.0.0.2", "GET /mgmt/status/apiconnect/GatewayPeeringStatus", 200, []any{"GatewayPeeringStatus", "Address"}, "10.0.0.2"},
	{"several are an array", "10.0.0.1", "GET /mgmt/status/apiconnect/GatewayPeeringStatus", 200, []any{"GatewayPeeringStatus", 0, "Name"}, "gwd"},
	{"none are a text", "10.0.0.3", "GET /mgmt/status/apiconnect/GatewayPeeringStatus", 200, []any{"result"}, "No status retrieved."},
	{"none of a domain without peerings", "10.0.0.1", "GET /mgmt/status/default/GatewayPeeringStatus", 200, []any{"result"}, "No status retrieved."},
	{"status links to its documentation", "10.0.0.1", "GET /mgmt/status/default/FirmwareVersion3", 200, []any{"_links", "doc", "href"}, "/mgmt/docs/status/FirmwareVersion3"},
	{"the firmware", "10.0.0.1", "GET /mgmt/status/default/FirmwareVersion3", 200,
		[]any{"FirmwareVersion3", "Version"}, "IDG.10.6.0.11"},
	{"a crypto mode that the configuration sets holds from the next boot", "10.0.0.1",
		"GET /mgmt/status/default/CryptoModeStatus", 200, []any{"CryptoModeStatus", "ActualMode"}, "permissive"},
	{"an unknown class of status", "10.0.0.1", "GET /mgmt/status/default/Weather", 404, []any{"error", 0}, "Resource not found."},
	{"an unknown domain", "10.0.0.1", "GET /mgmt/status/nowhere/GatewayPeeringStatus", 401, []any{"error", 0}, "Authentication failure."},
	{"an unknown resource", "10.0.0.1", "GET /mgmt/weather", 404, []any{"error", 0}, "Resource not found."},
	{"nothing to write in status", "10.0.0.1", "PUT /mgmt/status/default/FirmwareVersion3", 405, []any{"error", 0}, "Method not allowed."},
	{"status of objects", "10.0.0.1", "GET /mgmt/status/apiconnect/ObjectStatus", 200, []any{"ObjectStatus", 1, "OpState"}, "up"},
	{"status of domains", "10.0.0.1", "GET /mgmt/status/default/DomainStatus", 200, []any{"DomainStatus", 1, "SaveNeeded"}, "off"},

	{"all objects of a class", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering", 200, []any{"GatewayPeering", 1, "name"}, "tms"},
	{"a single object is an object", "10.0.0.2", "GET /mgmt/config/apiconnect/GatewayPeering", 200, []any{"GatewayPeering", "mAdminState"}, "enabled"},
	{"no object is a text", "10.0.0.3", "GET /mgmt/config/apiconnect/GatewayPeering", 200, []any{"result"}, "No configuration retrieved."},
	{"an object by name", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/tms", 200, []any{"GatewayPeering", "LocalPort"}, 16381.0},
	{"a switch", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/tms", 200, []any{"GatewayPeering", "EnablePeerGroup"}, "on"},
	{"a setting that is only shown", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/tms", 200, []any{"GatewayPeering", "PersistenceLocation"}, "memory"},
	{"a field", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/tms/Priority", 200, []any{"Priority"}, 7.0},
	{"no such field", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/tms/Colour", 404, []any{"error", 0}, "Resource not found."},
	{"no such object", "10.0.0.1", "GET /mgmt/config/apiconnect/GatewayPeering/none", 404, []any{"error", 0}, "Resource not found."},
	{"users without their hashes", "10.0.0.1", "GET /mgmt/config/default/User/admin", 200, []any{"User", "AccessLevel"}, "privileged"},
	{"the interface itself", "10.0.0.1", "GET /mgmt/config/default/RestMgmtInterface", 200, []any{"RestMgmtInterface", "LocalPort"}, 5554.0},
	{"domains as objects", "10.0.0.1", "GET /mgmt/config/default/Domain/apiconnect", 200, []any{"Domain", "mAdminState"}, "enabled"},

	{"offered actions", "10.0.0.1", "GET /mgmt/actionqueue/apiconnect/operations", 200, []any{"_links", "SaveConfig", "schema", "href"}, "/mgmt/actionqueue/apiconnect/operations/SaveConfig"},
	{"nothing pending", "10.0.0.1", "GET /mgmt/actionqueue/apiconnect/pending", 200, []any{"result"}, "No status retrieved."},

	{"the file store", "10.0.0.1", "GET /mgmt/filestore/apiconnect", 200, []any{"filestore", "location", 0, "name"}, "local:"},
	{"a directory with a directory", "10.0.0.1", "GET /mgmt/filestore/apiconnect/local", 200, []any{"filestore", "location", "directory", "name"}, "local:/sub"},
	{"a directory with a file", "10.0.0.1", "GET /mgmt/filestore/apiconnect/local/sub", 200, []any{"filestore", "location", "file", "size"}, 5.0},
	{"a file", "10.0.0.1", "GET /mgmt/filestore/apiconnect/local/sub/hello.txt", 200, []any{"file"}, "aGVsbG8="},
	{"no such file", "10.0.0.1", "GET /mgmt/filestore/apiconnect/local/none", 404, []any{"error", 0}, "Resource not found."},
	{"certificates can be listed", "10.0.0.1", "GET /mgmt/filestore/apiconnect/cert", 200, []any{"filestore", "location", "file", "name"}, "tls.key"},
	{"certificates cannot be read", "10.0.0.1", "GET /mgmt/filestore/apiconnect/cert/tls.key", 404, []any{"error", 0}, "Resource not found."},
}

func TestResources(t *testing.T) {
	w := newWire(t)
	alone := func(o *InstanceOptions) { o.Peering = nil }
	w.add("10.0.0.1", twoPeerings, alone)
	w.add("10.0.0.2", onePeering, alone)
	w.add("10.0.0.3", "", alone)
	for _, test := range resourceTests {
		t.Run(test.name, func(t *testing.T) {
			answer := w.ask(t, test.address, admin, adminPassword, test.request, "")
			assert.Equal(t, test.status, answer.status)
			assert.Equal(t, test.want, answer.at(test.path...), "%v", answer.body)
		})
	}
}

func TestChanges(t *testing.T) {
	w := newWire(t)
	instance := w.add("10.0.0.1", twoPeerings)
	const gwd = "/mgmt/config/apiconnect/GatewayPeering/gwd"
	tests := []struct {
		name, request, body string
		status              int
		path                []any
		want                any
	}{
		{"the administrative state", "PUT " + gwd + "/mAdminState", `{"mAdminState":"disabled"}`, 200, []any{"mAdminState"}, "Property was updated."},
		{"which is there afterwards", "GET " + gwd + "/mAdminState", ``, 200, []any{"mAdminState"}, "disabled"},
		{"unsaved changes show", "GET /mgmt/status/default/DomainStatus", ``, 200, []any{"DomainStatus", 1, "SaveNeeded"}, "on"},
		{"saving", "POST /mgmt/actionqueue/apiconnect", `{"SaveConfig":0}`, 200, []any{"SaveConfig"}, "Operation completed."},
		{"shows too", "GET /mgmt/status/default/DomainStatus", ``, 200, []any{"DomainStatus", 1, "SaveNeeded"}, "off"},
		{"and back", "PUT " + gwd + "/mAdminState", `{"mAdminState":"enabled"}`, 200, []any{"mAdminState"}, "Property was updated."},
		{"no value for it", "PUT " + gwd + "/mAdminState", `{"mAdminState":"paused"}`, 400, []any{"error", 1}, "invalid value for mAdminState"},
		{"no JSON", "PUT " + gwd + "/mAdminState", `disabled`, 400, []any{"error", 0}, "Bad request."},
		{"another attribute", "PUT " + gwd + "/Priority", `{"Priority":9}`, 400, []any{"error", 0}, "Bad request."},
		{"a new object", "POST /mgmt/config/apiconnect/GatewayPeering", `{"GatewayPeering":{"name":"new"}}`, 400, []any{"error", 0}, "Bad request."},
		{"a handler that is new", "PUT /mgmt/config/apiconnect/HTTPSourceProtocolHandler/web", `{"HTTPSourceProtocolHandler":{"name":"web","LocalPort":8080}}`, 201, []any{"web"}, "Configuration was created."},
		{"and changed", "PUT /mgmt/config/apiconnect/HTTPSourceProtocolHandler/web", `{"HTTPSourceProtocolHandler":{"name":"web","LocalPort":8081}}`, 200, []any{"web"}, "Configuration was updated."},
		{"which is there afterwards, too", "GET /mgmt/config/apiconnect/HTTPSourceProtocolHandler/web/LocalPort", ``, 200, []any{"LocalPort"}, 8081.0},
		{"with a property that it does not have", "PUT /mgmt/config/apiconnect/HTTPSourceProtocolHandler/web", `{"HTTPSourceProtocolHandler":{"name":"web","Colour":"red"}}`, 400, []any{"error", 1}, "invalid property Colour"},
		{"a file that is new", "PUT /mgmt/filestore/apiconnect/local/new/a.txt", `{"file":{"name":"a.txt","content":"aGk="}}`, 201, []any{"result"}, "File was created."},
		{"and replaced", "PUT /mgmt/filestore/apiconnect/local/new/a.txt", `{"file":{"name":"a.txt","content":"aG8="}}`, 200, []any{"result"}, "File was updated."},
		{"as it says", "GET /mgmt/filestore/apiconnect/local/new/a.txt", ``, 200, []any{"file"}, "aG8="},
		{"no such object", "PUT /mgmt/config/apiconnect/GatewayPeering/none/mAdminState", `{"mAdminState":"enabled"}`, 404, []any{"error", 0}, "Resource not found."},
		{"two actions at once", "POST /mgmt/actionqueue/apiconnect", `{"SaveConfig":0,"ErrorReport":0}`, 400, []any{"error", 0}, "Bad request."},
		{"an unknown action", "POST /mgmt/actionqueue/apiconnect", `{"Dance":0}`, 400, []any{"error", 1}, "The action \"Dance\" is not available."},
		{"texts are XML-escaped, and quotes stay", "POST /mgmt/actionqueue/apiconnect", `{"<a>&\"":0}`, 400, []any{"error", 1}, `The action "&lt;a>&amp;\"" is not available.`},
		{"a reset of an unknown peering", "POST /mgmt/actionqueue/apiconnect", `{"GatewayPeeringRemoveStalePeers":{"ObjectName":"none"}}`, 400, []any{"error", 0}, "Bad request."},
		{"a reset by another parameter", "POST /mgmt/actionqueue/apiconnect", `{"GatewayPeeringRemoveStalePeers":{"GatewayPeering":"gwd"}}`, 400, []any{"error", 1}, `the parameter "GatewayPeering" is unknown`},
		{"a reset without a name", "POST /mgmt/actionqueue/apiconnect", `{"GatewayPeeringRemoveStalePeers":{}}`, 400, []any{"error", 1}, `the parameter "ObjectName" is missing`},
		{"a new primary by another parameter", "POST /mgmt/actionqueue/apiconnect", `{"GatewayPeeringSwitchPrimary":{"ObjectName":"gwd","Force":"on"}}`, 400, []any{"error", 1}, `the parameter "Force" is unknown`},
		{"a reset", "POST /mgmt/actionqueue/apiconnect", `{"GatewayPeeringRemoveStalePeers":{"ObjectName":"gwd"}}`, 200, []any{"GatewayPeeringRemoveStalePeers"}, "Operation completed."},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			answer := w.ask(t, "10.0.0.1", admin, adminPassword, test.request, test.body)
			assert.Equal(t, test.status, answer.status, "%v", answer.body)
			assert.Equal(t, test.want, answer.at(test.path...), "%v", answer.body)
		})
	}
	assert.Equal(t, 1, instance.Member("apiconnect", "gwd").Resets())
	assert.Zero(t, instance.Member("apiconnect", "tms").Resets())
}

func TestAccess(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", twoPeerings)
	tests := []struct {
		name, user, password, request, body string
		want                                int
	}{
		{"nobody", "", "", "GET /mgmt/domains/config/", "", 401},
		{"a wrong password", admin, "wrong", "GET /mgmt/domains/config/", "", 401},
		{"an unknown user", "mallory", adminPassword, "GET /mgmt/domains/config/", "", 401},
		{"the hash is no password", admin, "$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/", "GET /mgmt/domains/config/", "", 401},
		{"a watcher reads its domain", watcher, watcherPassword, "GET /mgmt/status/apiconnect/GatewayPeeringStatus", "", 200},
		{"a watcher does not see another", watcher, watcherPassword, "GET /mgmt/status/default/FirmwareVersion3", "", 404},
		{"a watcher changes nothing", watcher, watcherPassword, "PUT /mgmt/config/apiconnect/GatewayPeering/gwd/mAdminState", `{"mAdminState":"disabled"}`, 404},
		{"a watcher runs nothing", watcher, watcherPassword, "POST /mgmt/actionqueue/apiconnect", `{"SaveConfig":0}`, 404},
		{"a user of a group that does not exist sees nothing", "lost", adminPassword, "GET /mgmt/status/apiconnect/GatewayPeeringStatus", "", 404},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			assert.Equal(t, test.want, w.ask(t, "10.0.0.1", test.user, test.password, test.request, test.body).status)
		})
	}
	answer := w.ask(t, "10.0.0.1", watcher, watcherPassword, "GET /mgmt/domains/config/", "")
	assert.Equal(t, "apiconnect", answer.at("domain", "name"), "the only domain that it sees, as an object")
}

func TestPeeringsThatCannotWork(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", `gateway-peering "a"
  local-address eth0_ipv4_1
  enable-ssl off
exit
gateway-peering "b"
  local-address eth0_ipv4_1
  enable-ssl off
exit
gateway-peering "c"
  local-address 127.0.0.1
  local-port 16390
exit
gateway-peering "d"
  local-address eth0_ipv4_1
  enable-ssl off
  admin-state disabled
  local-port 16391
exit
gateway-peering "e"
  no enable-peer-group
exit
`)
	answer := w.ask(t, "10.0.0.1", admin, adminPassword, "GET /mgmt/status/apiconnect/ObjectStatus", "")
	for i, want := range []string{"", "Failed to install on port", "Invalid local address", "Object is disabled", ""} {
		assert.Equal(t, want, answer.at("ObjectStatus", i, "ErrorCode"))
	}
	require.Eventually(t, func() bool {
		answer = w.ask(t, "10.0.0.1", admin, adminPassword, "GET /mgmt/status/apiconnect/GatewayPeeringStatus", "")
		return answer.at("GatewayPeeringStatus", 0, "Primary") == "yes" && answer.at("GatewayPeeringStatus", 1, "Primary") == "yes"
	}, 5*time.Second, 10*time.Millisecond)
	assert.Equal(t, "a", answer.at("GatewayPeeringStatus", 0, "Name"))
	assert.Equal(t, "e", answer.at("GatewayPeeringStatus", 1, "Name"), "alone, so its own primary")
	assert.Nil(t, answer.at("GatewayPeeringStatus", 2))
}

func TestRestMgmtHasToBeEnabled(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", "", func(o *InstanceOptions) { delete(o.Files, "drouter/config/auto-startup.cfg") })
	_, err := w.Dial(t.Context(), "10.0.0.1:5554")
	require.Error(t, err)
}

func TestHealthProbe(t *testing.T) {
	w := newWire(t)
	instance := w.add("10.0.0.1", "")
	probe := func(path string) int {
		conn, err := w.Dial(t.Context(), "10.0.0.1:7879")
		require.NoError(t, err)
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://gw"+path, nil)
		require.NoError(t, err)
		request.Close = true
		require.NoError(t, request.Write(conn))
		return statusOf(t, conn)
	}
	assert.Equal(t, 200, probe("/"))
	assert.Equal(t, 200, probe("/healthz"))
	instance.SetFaults(Faults{NotReady: true})
	assert.Equal(t, 503, probe("/"))
}
