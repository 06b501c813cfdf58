package gateway

import (
	"fmt"
	"math"
	"net/netip"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// The fields below, the form of times and the sizes of the file system are those that a gateway in a container gave
// (dafraba/datapower-api-requests, miscelaneos/). Numbers that nothing here moves are made up.

// dateTimeStatus writes times as C does, and how long the gateway runs with days of any number.
func (c *call) dateTimeStatus(string) []fields {
	now := c.host.clock.Now()
	running := now.Sub(c.start)
	uptime := fmt.Sprintf("%d days %02d:%02d:%02d",
		running/(24*time.Hour), running/time.Hour%24, running/time.Minute%60, running/time.Second%60)
	return []fields{{
		{"time", now.UTC().Format(time.ANSIC)}, {"timezone", "UTC"}, {"tzspec", "UTC0"}, {"uptime2", uptime}, {"bootuptime2", uptime},
	}}
}

func (c *call) filesystemStatus(string) []fields {
	var sizes fields
	for _, part := range []string{"Encrypted", "Temporary", "Internal"} {
		sizes = sizes.with("Free"+part, 33354).with("Total"+part, 49580)
	}
	return []fields{sizes}
}

// firmwareStatus answers in every domain and has the fields that IBM/apiconnect-trawler reads.
func (c *call) firmwareStatus(string) []fields {
	return []fields{{
		{"Serial", "0000000"}, {"Version", c.options.Settings.Firmware}, {"Build", "stand-in"}, {"BuildDate", "2026/11/20 00:00:00"},
		{"WatchdogBuild", "stand-in"}, {"InstalledDPOS", "stand-in"}, {"RunningDPOS", "stand-in"}, {"XMLAccelerator", "none"},
		{"DeliveryType", "primary"}, {"MachineType", "5725"}, {"ModelType", "Docker"},
	}}
}

// cryptoModeStatus says permissive, whatever the configuration asks for: crypto-mode-set sets the mode for the next boot of the
// same file system (DISA's guide for the MQ Appliance), and a container has another one at each start.
func cryptoModeStatus(*call, string) []fields {
	return []fields{{{"TargetMode", "permissive"}, {"ActualMode", "permissive"}, {"PendingTargetMode", "permissive"}}}
}

// logTargetStatus has a row for every log target.
func (c *call) logTargetStatus(domain string) []fields {
	var rows []fields
	for target := range c.config.Domain(domain).All(config.ClassLogTarget) {
		rows = append(rows, fields{
			{"LogTarget", reference(domain, config.ClassLogTarget, target.Name)},
			{"Status", word(target.Enabled(), "active", "suspended")},
			{"EventsProcessed", 164}, {"EventsDropped", 0}, {"EventsPending", 0}, {"ErrorInfo", "none"}, {"RequestedMemory", 5},
		})
	}
	return rows
}

// servicesStatus lists the management interface under the class that a gateway gave it. How it lists other listeners is in
// no record.
func (c *call) servicesStatus(domain string) []fields {
	rest := restMgmt(c.config)
	if domain != config.DefaultDomain || !rest.Enabled() {
		return nil
	}
	return []fields{{
		{"LocalIP", rest.Text(config.LocalAddress)}, {"LocalPort", rest.Number(config.LocalPort)},
		{"ServiceClass", "MultiProtocolGateway"}, {"ServiceName", "rest-mgmt"},
	}}
}

func (c *call) networkInterfaceStatus(string) []fields {
	row := func(index int, kind, name, ip string, prefix int, mac string, mtu int) fields {
		shown := fields{
			{"InterfaceIndex", index}, {"InterfaceType", kind}, {"Name", name}, {"AdminStatus", "up"}, {"OperStatus", "up"},
			{"IPType", "ipv4"}, {"IP", ip}, {"PrefixLength", prefix}, {"MACAddress", mac}, {"MTU", mtu},
		}
		if address, err := netip.ParseAddr(ip); err == nil && address.Is6() {
			shown[5].value = "ipv6"
		}
		for _, direction := range []string{"Rx", "Tx"} {
			for _, counter := range []string{"HCBytes", "HCPackets", "Errors2", "Drops2"} {
				shown = shown.with(direction+counter, 0)
			}
		}
		return shown
	}
	return []fields{
		row(1, "Other", "lo", "127.0.0.1", 8, "00:00:00:00:00:00", 65536),
		row(6, "Ethernet", "eth0", c.options.Address, 16, "02:42:ac:11:00:02", 1500),
	}
}

// tcpSummary has the fields that IBM/apiconnect-trawler reads.
func (c *call) tcpSummary(string) []fields {
	listening := len(c.Ports())
	c.mutex.Lock()
	defer c.mutex.Unlock()
	shown := fields{{"established", len(c.conns)}}
	for _, state := range strings.Fields("syn_sent syn_received fin_wait_1 fin_wait_2 time_wait closed close_wait last_ack") {
		shown = shown.with(state, 0)
	}
	return []fields{shown.with("listen", listening).with("closing", 0)}
}

// statistics reports whether a domain collects them. Without, these classes have no rows: the recorded gateway had them
// disabled, and gave "No status retrieved." for CPUUsage and MemoryStatus.
func (c *call) statistics(domain string) bool {
	settings := c.config.Domain(domain).Object(config.ClassStatistics, "default")
	return settings != nil && settings.Enabled()
}

// spans are the times that statistics are for.
var spans = []struct {
	name string
	time time.Duration
}{
	{"tenSeconds", 10 * time.Second}, {"oneMinute", time.Minute}, {"tenMinutes", 10 * time.Minute}, {"oneHour", time.Hour},
	{"oneDay", 24 * time.Hour},
}

func (c *call) cpuUsage(domain string) []fields {
	if !c.statistics(domain) {
		return nil
	}
	var shown fields
	for _, span := range spans {
		shown = shown.with(span.name, 3)
	}
	return []fields{shown}
}

// memoryStatus has the fields of ZenPacks.community.DataPower and IBM-DataPower-Prometheus-Exporter.
func (c *call) memoryStatus(domain string) []fields {
	if !c.statistics(domain) {
		return nil
	}
	return []fields{{
		{"Usage", 25}, {"TotalMemory", 8388608}, {"UsedMemory", 2097152}, {"FreeMemory", 6291456}, {"ReqMemory", 2621440}, {"HoldMemory", 524288},
	}}
}

// httpTransactions has transactions per second. No record shows how a gateway rounds them.
func (c *call) httpTransactions(domain string) []fields {
	return c.ofHandlers(domain, func(count int, _, span time.Duration) any { return math.Ceil(float64(count) / span.Seconds()) })
}

// httpTimes has mean durations in milliseconds.
func (c *call) httpTimes(domain string) []fields {
	return c.ofHandlers(domain, func(_ int, mean, _ time.Duration) any { return mean.Milliseconds() })
}

func (c *call) ofHandlers(domain string, value func(count int, mean, span time.Duration) any) []fields {
	if !c.statistics(domain) {
		return nil
	}
	var rows []fields
	for _, handler := range c.config.Domain(domain).Handlers() {
		row := fields{{"serviceClass", "MultiProtocolGateway"}, {"proxy", handler.Name}}
		for _, span := range spans {
			count, mean := c.since(service{domain, handler.Name}, span.time)
			row = row.with(span.name, value(count, mean, span.time))
		}
		rows = append(rows, row)
	}
	return rows
}

// connectionsAccepted counts those to HTTP handlers.
func (c *call) connectionsAccepted(domain string) []fields {
	if !c.statistics(domain) {
		return nil
	}
	var shown fields
	for _, span := range spans {
		count := 0
		for _, any := range c.config.Domains {
			for _, handler := range any.Handlers() {
				served, _ := c.since(service{any.Name, handler.Name}, span.time)
				count += served
			}
		}
		shown = shown.with(span.name, count)
	}
	return []fields{shown}
}
