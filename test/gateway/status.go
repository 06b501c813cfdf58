package gateway

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// statusProviders are the classes of status that the stand-in has, and how to make the rows of a domain.
var statusProviders = []struct {
	name string
	rows func(*call, string) []fields
}{
	{"AnalyticsEndpointStatus2", nothing},
	{"APIDocumentCachingSummary", nothing},
	{"ConnectionsAccepted", (*call).connectionsAccepted},
	{"CPUUsage", (*call).cpuUsage},
	{"CryptoModeStatus", cryptoModeStatus},
	{"DateTimeStatus", (*call).dateTimeStatus},
	{"DomainStatus", (*call).domainStatus},
	{"DomainSummary", (*call).domainSummary},
	{"FilesystemStatus", (*call).filesystemStatus},
	{"FirmwareVersion3", (*call).firmwareStatus},
	{"GatewayPeeringStatus", (*call).peeringStatus},
	{"HTTPMeanTransactionTime2", (*call).httpTimes},
	{"HTTPTransactions2", (*call).httpTransactions},
	{"LogTargetStatus", (*call).logTargetStatus},
	{"MemoryStatus", (*call).memoryStatus},
	{"NetworkInterfaceStatus", (*call).networkInterfaceStatus},
	{"ObjectInstanceCounts", (*call).objectCounts},
	{"ObjectStatus", (*call).objectStatus},
	{"OpenTelemetryExporterStatus", nothing},
	{"ServicesStatus", (*call).servicesStatus},
	{"TCPSummary", (*call).tcpSummary},
	{"TCPTable", (*call).tcpTable},
}

// nothing is the status of objects that the stand-in never has.
func nothing(*call, string) []fields { return nil }

// statusResource answers /mgmt/status/{domain}/{class} ("No status retrieved." in ScottW514/terraform-provider-datapower).
func (c *call) statusResource() answer {
	if len(c.path) != 3 {
		return notFound()
	}
	for _, provider := range statusProviders {
		switch {
		case provider.name != c.path[2]:
			continue
		case c.method != http.MethodGet:
			return c.notAllowed()
		}
		rows, set := c.setStatus(c.path[1], provider.name)
		if !set {
			rows = provider.rows(c, c.path[1])
		}
		return c.listing("/mgmt/docs/status/"+provider.name, provider.name, rows, "No status retrieved.")
	}
	return notFound()
}

// SetStatus replaces what a status provider says in a domain, for values that nothing in the stand-in moves. Without rows the
// provider has no status.
func (i *Instance) SetStatus(domain, provider string, rows ...map[string]any) {
	set := make([]fields, len(rows))
	for at, row := range rows {
		for _, name := range slices.Sorted(maps.Keys(row)) {
			set[at] = set[at].with(name, row[name])
		}
	}
	i.mutex.Lock()
	defer i.mutex.Unlock()
	i.statuses[domain+"/"+provider] = set
}

func (i *Instance) setStatus(domain, provider string) (rows []fields, set bool) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	rows, set = i.statuses[domain+"/"+provider]
	return rows, set
}

// peeringStatus has the fields that IBM/apiconnect-trawler reads, nets/datapower/datapower.go and its tests.
func (c *call) peeringStatus(domain string) []fields {
	var all []peering.Row
	for key, member := range c.Members() {
		if strings.HasPrefix(key, domain+"/") {
			all = append(all, member.Rows()...)
		}
	}
	slices.SortFunc(all, func(a, b peering.Row) int { return strings.Compare(a.Address+" "+a.Name, b.Address+" "+b.Name) })
	rows := make([]fields, 0, len(all))
	for _, row := range all {
		shown := fields{
			{"Address", row.Address}, {"Name", row.Name}, {"PendingUpdates", row.Pending}, {"ReplicationOffset", row.Offset},
			{"LinkStatus", word(row.Up, "ok", "down")},
			{"Primary", word(row.RoleUnknown, "unknown", word(row.Primary, "yes", "no"))},
		}
		if c.options.Settings.PortsInStatus {
			shown = append(shown, fields{{"ServicePort", row.Port}, {"MonitorPort", row.MonitorPort}, {"Priority", row.Priority}}...)
		}
		rows = append(rows, shown)
	}
	return rows
}

func word(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}

func onOff(on bool) string { return word(on, "on", "off") }

// domainStatus has the fields of croz-ltd/dpcmder, repo/dp/testdata/domain_status_list.json.
func (c *call) domainStatus(string) []fields {
	var rows []fields
	for _, domain := range c.visibleDomains() {
		rows = append(rows, fields{
			{"Domain", domain}, {"SaveNeeded", onOff(c.saveNeeded(domain))}, {"TraceEnabled", "off"}, {"DebugEnabled", "off"},
			{"ProbeEnabled", "off"}, {"DiagEnabled", "off"}, {"CurrentCommand", ""}, {"QuiesceState", c.quiesceState(domain)},
			{"InterfaceState", "ok"}, {"FailsafeMode", "none"},
		})
	}
	return rows
}

// saveNeeded reports whether a domain differs from what was saved.
func (c *call) saveNeeded(domain string) bool {
	running, saved := c.config.Domain(domain), c.savedDomain(domain)
	if saved == nil || len(saved.Objects) != len(running.Objects) {
		return true
	}
	return slices.ContainsFunc(running.Objects, func(object *config.Object) bool { return configState(saved, object) != "saved" })
}

func (i *Instance) savedDomain(name string) *config.Domain {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	return i.saved.Domain(name)
}

// configState compares an object with what was saved (croz-ltd/dpcmder, repo/dp/testdata/object_class_status_list.json).
func configState(saved *config.Domain, object *config.Object) string {
	before := saved.Object(object.Class.Name, object.Name)
	switch {
	case before == nil:
		return "new"
	case !before.Same(object):
		return "modified"
	}
	return "saved"
}

// objectStatus has a row for every object, where a gateway has some 200 of classes that the stand-in lacks.
func (c *call) objectStatus(domain string) []fields {
	saved := c.savedDomain(domain)
	var rows []fields
	for _, object := range c.config.Domain(domain).Objects {
		name, reason := object.Name, c.reason(domain, object)
		if object.Class.StatusName != "" {
			name = object.Class.StatusName
		}
		rows = append(rows, fields{
			{"Class", object.Class.Name}, {"OpState", word(reason.code == "", "up", "down")}, {"AdminState", object.Text(config.AdminState)},
			{"Name", name}, {"EventCode", word(reason.code == "", "0x00000000", reason.code)}, {"ErrorCode", reason.text},
			{"ConfigState", configState(saved, object)},
		})
	}
	return append(rows, c.builtInStatus(domain)...)
}

// reason returns why an object is not up.
func (c *call) reason(domain string, object *config.Object) fault {
	switch {
	case !object.Enabled():
		return faultDisabled
	case object.Class.Name == config.ClassPeering:
		return c.fault(domain, object)
	}
	found := c.config.Fault(domain, object)
	return fault{found.Code, found.Text}
}

func (c *call) objectCounts(domain string) []fields {
	counts := map[string]int{}
	for _, object := range c.config.Domain(domain).Objects {
		counts[object.Class.Name]++
	}
	var rows []fields
	for _, class := range config.Classes {
		if counts[class.Name] > 0 {
			rows = append(rows, fields{{"Class", class.Name}, {"Count", counts[class.Name]}})
		}
	}
	return rows
}

func (c *call) domainSummary(domain string) []fields {
	return []fields{{{"Domain", reference(config.DefaultDomain, config.ClassDomain, domain)}, {"Quiesce", c.quiesceState(domain)}}}
}
