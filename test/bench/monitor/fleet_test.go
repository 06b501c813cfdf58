//go:build slow

package monitor_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// measured is how long the fleet is measured once all gateways are read.
const measured = 5 * time.Minute

// TestFleet has a Prometheus scrape the metrics of many gateways, one of which hangs. It judges no times: it prints them.
func TestFleet(t *testing.T) {
	count := serviceCount(t, "METRICS_FLEET", 100)
	files := maps.Clone(stormFiles)
	for at, file := range []string{"drouter/config/auto-startup.cfg", "drouter/config/apiconnect/apiconnect.cfg"} {
		files[file] = append(append([]byte(nil), files[file]...), "statistics\n"+config.WebService("web", 8080+at)...)
	}
	s := newStorm(t, count, "{metrics: {enabled: true, intervalSeconds: 30}}", files)
	s.Eventually("all gateways live", func() bool { return len(s.Fleet.Instances()) == 3*count })
	for _, instance := range s.Fleet.Instances() {
		instance.SetStatus("default", "ObjectStatus", objects()...)
		instance.SetStatus("apiconnect", "ObjectStatus", objects()...)
	}
	ask := startPrometheus(s.Env, s.MetricsAddress)
	up := func(want int) func() bool {
		return func() bool { time.Sleep(time.Second); return ask("sum(datapower_gateway_up)") == float64(want) }
	}
	s.Eventually("all gateways are read", up(3*count))
	s.Fleet.Instances()[0].SetFaults(gateway.Faults{Hang: true})
	s.Eventually("one hangs", up(3*count-1))

	before, begin := s.Fleet.Requests().Last(), time.Now()
	time.Sleep(measured)
	requests := float64(s.Fleet.Requests().Last()-before) / time.Since(begin).Minutes() / float64(3*count)
	assert.InDelta(t, 3*count-1, ask("sum(datapower_gateway_up)"), 0, "the others are read as before")
	t.Logf("%d gateways, %.1f requests a minute to each", 3*count, requests)
	const ages = `(max_over_time((timestamp(datapower_gateway_read_timestamp_seconds) - datapower_gateway_read_timestamp_seconds)[5m:30s])
		and on (pod) datapower_gateway_up == 1)`
	for _, line := range []struct{ what, query string }{
		{"oldest value when it was scraped, in s", "max" + ages},
		{"the same for 99 % of the gateways, in s", "quantile(0.99, " + ages + ")"},
		{"processors that the sidecar uses", "rate(process_cpu_seconds_total[5m])"},
		{"its memory in MiB", "max_over_time(process_resident_memory_bytes[5m]) / 2^20"},
		{"its requests to the API server per second", "sum(rate(rest_client_requests_total[5m]))"},
		{"longest scrape, in s", "max_over_time(scrape_duration_seconds[5m])"},
		{"series", "scrape_samples_scraped"},
	} {
		t.Logf("%-45s %8.2f", line.what, ask(line.query))
	}
}

// objects are as many as a fresh domain of a gateway has. Nearly all are disabled defaults.
func objects() []map[string]any {
	rows := []map[string]any{}
	for i := range 200 {
		rows = append(rows, map[string]any{
			"Class": fmt.Sprintf("Class%d", i), "Name": "default", "AdminState": "disabled", "OpState": "down", "EventCode": "0x0034000d",
			"ErrorCode": "Object is disabled", "ConfigState": "saved",
		})
	}
	for i, class := range []string{"Statistics", "LogTarget", "GatewayPeering"} {
		maps.Copy(rows[i], map[string]any{"Class": class, "AdminState": "enabled", "OpState": "up", "EventCode": "0x00000000", "ErrorCode": ""})
	}
	return rows
}

// startPrometheus has Prometheus scrape the sidecar every half minute. It returns a function that evaluates a query with one result, -1
// without any.
func startPrometheus(e *env.Env, metrics string) func(query string) float64 {
	e.Helper()
	program, err := exec.LookPath("prometheus")
	if err != nil {
		e.Fatal("there is no prometheus in the PATH (Debian's package has it)")
	}
	dir, address := e.TempDir(), env.FreeAddress(e)
	settings := filepath.Join(dir, "prometheus.yml")
	require.NoError(e, os.WriteFile(settings, fmt.Appendf(nil, `global: {scrape_interval: 30s}
scrape_configs: [{job_name: sidecar, honor_labels: true, static_configs: [{targets: [%q]}]}]
`, metrics), 0o600))
	cmd := exec.Command(program, "--config.file="+settings, "--storage.tsdb.path="+filepath.Join(dir, "tsdb"), "--web.listen-address="+address, "--log.level=error")
	cmd.Stderr = os.Stderr
	require.NoError(e, process.Spawn(cmd))
	e.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	})
	return func(query string) float64 {
		var answer struct {
			Data struct {
				Result []struct{ Value [2]any }
			}
		}
		response, err := http.Get("http://" + address + "/api/v1/query?" + url.Values{"query": {query}}.Encode())
		if err != nil {
			return -1
		}
		defer func() { _ = response.Body.Close() }()
		if json.NewDecoder(response.Body).Decode(&answer) != nil || len(answer.Data.Result) != 1 {
			return -1
		}
		value, _ := strconv.ParseFloat(fmt.Sprint(answer.Data.Result[0].Value[1]), 64)
		return value
	}
}
