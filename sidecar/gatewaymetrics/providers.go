package gatewaymetrics

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
)

// provider says how the rows of a status provider become metrics.
type provider struct {
	// name is that of the status provider.
	name string
	// class is that of the objects that the rows are about. A domain without an enabled one is not asked. Empty: always.
	class string
	// choose replaces the rows, for those that are no series as they are. self is the gateway's address.
	choose func(rows []gateway.Row, self string) []gateway.Row
	// labels are the fields that identify a row, by label.
	labels []label
	// metrics are what a row has.
	metrics []metric
}

type label struct{ name, field string }

// metric is a metric without the prefix of its name. value returns false when the gateway does not say it, which never means 0.
type metric struct {
	name, help string
	value      func(gateway.Row) (float64, bool)
}

// number returns a numeric field in another unit.
func number(field string, unit float64) func(gateway.Row) (float64, bool) {
	return func(row gateway.Row) (float64, bool) {
		value, known := row.Number(field)
		return value * unit, known
	}
}

// is returns 1 when a field has one of the texts, and 0 when it has another one.
func is(field string, texts ...string) func(gateway.Row) (float64, bool) {
	return func(row gateway.Row) (float64, bool) {
		value := row.Text(field)
		if slices.ContainsFunc(texts, func(text string) bool { return strings.EqualFold(value, text) }) {
			return 1, true
		}
		return 0, value != ""
	}
}

func always(gateway.Row) (float64, bool) { return 1, true }

// Units of the gateway. The firmware's schema gives memory in kilobytes and storage in megabytes.
const (
	percent      = 0.01
	kilobytes    = 1 << 10
	megabytes    = 1 << 20
	milliseconds = 0.001
)

const (
	labelDomain     = "domain"
	fieldDomain     = "Domain"
	classStatistics = "Statistics"
)

const metricObjectDown = "object_down"

// Names and values of the metrics below are those of IBM's trawler for API Connect, where it has them. Its queries also work with
// the labels that it lacks.

// ofGateway are about the whole gateway. Only its domain default is asked. The first one lists the domains.
var ofGateway = []provider{
	{name: "DomainStatus", labels: []label{{labelDomain, fieldDomain}}, metrics: []metric{
		{"domain_save_needed", "1 while a domain has changes that are not saved, else 0.", is("SaveNeeded", "on")},
	}},
	{name: "FirmwareVersion3", labels: []label{{"version", "Version"}, {"build", "Build"}}, metrics: []metric{
		{"version_info", "1, with the gateway's firmware.", always},
	}},
	{name: "CPUUsage", metrics: []metric{
		{"cpu_usage_ratio", "Processor time in use during the last minute, from 0 to 1.", number("oneMinute", percent)},
	}},
	{name: "MemoryStatus", metrics: []metric{
		{"memory_usage_ratio", "Memory in use, from 0 to 1.", number("Usage", percent)},
		{"memory_size_bytes", "Memory of the gateway.", number("TotalMemory", kilobytes)},
		{"memory_used_bytes", "Memory in use.", number("UsedMemory", kilobytes)},
	}},
	{name: "FilesystemStatus", choose: filesystems, labels: []label{{"filesystem", "Filesystem"}}, metrics: []metric{
		{"filesystem_size_bytes", "Size of a file system.", number("Total", megabytes)},
		{"filesystem_free_bytes", "Free space of a file system.", number("Free", megabytes)},
	}},
	{name: "ConnectionsAccepted", metrics: []metric{
		{"connections_accepted", "TCP connections that the gateway accepted during the last minute.", number("oneMinute", 1)},
	}},
	{name: "TCPSummary", metrics: tcpStates()},
}

// ofDomain are asked in each domain. The first one says which classes of objects the domain has.
var ofDomain = []provider{
	{name: "ObjectStatus", choose: downObjects, labels: []label{{"class", "Class"}, {"object", "Name"}}, metrics: []metric{
		{metricObjectDown, "1 for each configuration object that is enabled, not up, and has an error; " +
			"absent for others.", always},
	}},
	{name: "HTTPTransactions2", class: classStatistics, labels: services, metrics: []metric{
		{"http_transactions", "HTTP transactions per second of a service, over the last minute. " +
			"The gateway rounds to a whole number, so a quiet service has 0.", number("oneMinute", 1)},
	}},
	{name: "HTTPMeanTransactionTime2", class: classStatistics, labels: services, metrics: []metric{
		{"http_mean_transaction_time_seconds", "Mean duration of the HTTP transactions of a service during the last minute.", number("oneMinute", milliseconds)},
	}},
	{name: "LogTargetStatus", class: "LogTarget", labels: []label{{"logtarget", "LogTarget"}}, metrics: []metric{
		{"logtarget_status_up", "1 while a log target is active or busy sending (suspended), else 0.",
			is("Status", "active", "suspended")},
		{"logtarget_events_processed", "Events that a log target has processed.", number("EventsProcessed", 1)},
		{"logtarget_events_dropped", "Events that a log target has lost.", number("EventsDropped", 1)},
		{"logtarget_events_pending", "Events that a log target has yet to process.", number("EventsPending", 1)},
		{"logtarget_events_highest_pending", "The most events that a log target had yet to process.", number("EventsPendingHighest", 1)},
		{"logtarget_requested_memory", "Memory that a log target requested, in KB.", number("RequestedMemory", 1)},
	}},
	{name: "GatewayPeeringStatus", class: "GatewayPeering", choose: ownPeerings, labels: []label{{"peering_group", "Name"}}, metrics: []metric{
		{"gateway_peering_primary_info", "1 for the primary of a peering, else 0.", is("Primary", "yes")},
		{"gateway_peering_primary_link", "1 while the gateway is linked to the primary of a peering, else 0.", is("LinkStatus", "ok")},
		{"gateway_peering_primary_offset", "Replication offset of the gateway in a peering.", number("ReplicationOffset", 1)},
		{"gateway_peering_group_members", "Members of a peering that the gateway lists, itself included.", number(fieldMembers, 1)},
	}},
	{name: "AnalyticsEndpointStatus2", class: "AnalyticsEndpoint", labels: []label{{"endpoint", "AnalyticsEndpoint"}}, metrics: []metric{
		{"analytics_events_success", "Events that an analytics endpoint of API Connect has taken.", number("Success", 1)},
		{"analytics_events_dropped", "Events that were lost before an analytics endpoint took them.", number("Drop", 1)},
		{"analytics_events_pending", "Events that wait for an analytics endpoint.", number("Pending", 1)},
	}},
	{name: "APIDocumentCachingSummary", class: "APIGateway", labels: []label{{"api_gateway", "APIGateway"}}, metrics: []metric{
		{"documentcache_document_total", "Documents in the cache of an API gateway.", number("DocCount", 1)},
		{"documentcache_expired_total", "Expired documents in the cache of an API gateway.", number("ExpiredCount", 1)},
		{"documentcache_size", "Maximum size of the document cache of an API gateway in KiB.",
			number("CacheSizeKiB", 1)},
		{"documentcache_used_bytes", "Used size of the document cache of an API gateway.",
			number("KiByteCount", kilobytes)},
	}},
	{name: "OpenTelemetryExporterStatus", class: "OpenTelemetryExporter", labels: []label{{"exporter", "Exporter"}}, metrics: []metric{
		{"gateway_otel_exporter_success", "Spans that an OpenTelemetry exporter has sent.", number("SuccessSpans", 1)},
		{"gateway_otel_exporter_failed", "Spans that an OpenTelemetry exporter could not send.", number("FailedSpans", 1)},
		{"gateway_otel_exporter_dropped", "Spans that an OpenTelemetry exporter has lost.", number("DroppedSpans", 1)},
	}},
}

// services identify a service of the gateway, such as a multi-protocol gateway.
var services = []label{{"class", "serviceClass"}, {"proxy", "proxy"}}

func tcpStates() []metric {
	var metrics []metric
	for _, state := range []string{
		"established", "syn_sent", "syn_received", "fin_wait_1", "fin_wait_2", "time_wait", "closed", "close_wait", "last_ack", "listen", "closing",
	} {
		metrics = append(metrics, metric{"tcp_" + state + "_total", "TCP connections in the state " + state + ".", number(state, 1)})
	}
	return metrics
}

// filesystems makes a row of each file system. The gateway has all in one.
func filesystems(rows []gateway.Row, _ string) []gateway.Row {
	var found []gateway.Row
	for _, row := range rows {
		for _, name := range []string{"Encrypted", "Temporary", "Internal"} {
			found = append(found, gateway.Row{"Filesystem": json.RawMessage(strconv.Quote(strings.ToLower(name))), "Total": row["Total"+name], "Free": row["Free"+name]})
		}
	}
	return found
}

// enabledClasses returns the classes of which a domain has an enabled object.
func enabledClasses(objects []gateway.Row) map[string]bool {
	classes := map[string]bool{}
	for _, row := range objects {
		if row.Text("AdminState") == string(gateway.Enabled) {
			classes[row.Text("Class")] = true
		}
	}
	return classes
}

// downObjects returns the objects that should be up.
func downObjects(rows []gateway.Row, _ string) []gateway.Row { return objectstatus.FaultyRows(rows) }

// fieldMembers is added to the rows of peerings.
const fieldMembers = "Members"

// ownPeerings returns the gateway's own row of each peering, with the number of its members.
func ownPeerings(rows []gateway.Row, self string) []gateway.Row {
	members := map[string]int{}
	for _, row := range rows {
		members[row.Text("Name")]++
	}
	var found []gateway.Row
	for _, row := range rows {
		if row.Text("Address") == self {
			row[fieldMembers] = json.RawMessage(strconv.Itoa(members[row.Text("Name")]))
			found = append(found, row)
		}
	}
	return found
}
