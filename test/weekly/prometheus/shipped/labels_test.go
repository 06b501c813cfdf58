//go:build slow

package shipped_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// brokenBesideHealthy has a broken service, gateway and quota, each beside a healthy one that could hide it.
const brokenBesideHealthy = `
datapower_operator_service_condition{namespace="prod",name="gw",condition="Ready"} 0
datapower_operator_service_condition{namespace="test",name="gw",condition="Ready"} 1
datapower_operator_service_condition{namespace="down",name="gw",condition="Ready"} 0
datapower_operator_service_reason{namespace="down",name="gw",service="gw",condition="Available",reason="Outage"} 1
datapower_gateway_up{namespace="prod",service="gw",pod="gw-0"} 0
datapower_gateway_up{namespace="prod",service="gw",pod="gw-1"} 1
datapower_gateway_up{namespace="test",service="gw",pod="gw-0"} 1
datapower_operator_namespace_quota{namespace="prod",resourcequota="q",resource="pods",type="used"} 10
datapower_operator_namespace_quota{namespace="prod",resourcequota="q",resource="pods",type="hard"} 10
datapower_operator_namespace_quota{namespace="test",resourcequota="q",resource="pods",type="used"} 1
datapower_operator_namespace_quota{namespace="test",resourcequota="q",resource="pods",type="hard"} 100
datapower_operator_peering_unhealthy_gateways{namespace="prod",service="gw",pod="gw-0",reason="StalePeers"} 1
datapower_operator_peering_unhealthy_gateways{namespace="prod",service="gw",pod="gw-1",reason="StalePeers"} 1
`

// OpenShift's monitoring of user workloads scrapes with honor_labels: false, whatever a ServiceMonitor says.
func TestAlertsHoldWhenTheTargetsLabelsOverrideOurs(t *testing.T) {
	t.Parallel()
	target := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, brokenBesideHealthy)
	}))
	defer target.Close()
	rules := slices.Concat(alertsOf(t, "domain"), alertsOf(t, "gateways"))
	for i := range rules {
		rules[i].For = ""
	}
	dir, address := write(t, ruleFile{Groups: []group{{Name: "all", Rules: rules}}}), env.FreeAddress(t)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "prometheus.yml"), fmt.Appendf(nil, `
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [rules.yaml]
scrape_configs:
  - job_name: datapower-operator-metrics
    honor_labels: false
    static_configs: [{targets: [%q], labels: {namespace: datapower-system, service: metrics, pod: operator-0}}]
`, target.Listener.Addr()), 0o600))
	server, err := process.Start("prometheus", exec.Command("prometheus", "--config.file="+dir+"/prometheus.yml",
		"--storage.tsdb.path="+dir+"/data", "--web.listen-address="+address), dir+"/log")
	require.NoError(t, err)
	defer server.Stop(syscall.SIGKILL, env.Patience)

	want := []string{
		"100% of pods of ResourceQuota prod/q is used.",
		"2 gateways of prod/gw have listed stale peers for 15 minutes.",
		"DataPowerService prod/gw has not been ready for 15 minutes.",
		"Gateway prod/gw-0 runs, but its management interface has not answered for 10 minutes.",
		"No gateway of DataPowerService down/gw gets traffic.",
	}
	env.Until(t, "the alerts name what is broken", func() error {
		got, err := firing(address)
		if err == nil && !slices.Equal(want, got) {
			err = fmt.Errorf("they are %q", got)
		}
		return err
	})
}

// firing returns the sorted descriptions of a server's alerts.
func firing(address string) ([]string, error) {
	response, err := http.Get("http://" + address + "/api/v1/alerts")
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	var body struct {
		Data struct {
			Alerts []struct{ Annotations map[string]string }
		}
	}
	err = json.NewDecoder(response.Body).Decode(&body)
	var descriptions []string
	for _, alert := range body.Data.Alerts {
		descriptions = append(descriptions, alert.Annotations["description"])
	}
	slices.Sort(descriptions)
	return descriptions, err
}

func TestEveryAlertAboutAResourceKeepsTheExportedLabels(t *testing.T) {
	grouping := regexp.MustCompile(`\b(?:by|on) \(([^)]*)\)`)
	ofResource := regexp.MustCompile(`\b(name|service|resourcequota)\b`)
	for _, a := range slices.Concat(alertsOf(t, "domain"), alertsOf(t, "gateways")) {
		for _, found := range grouping.FindAllStringSubmatch(a.Expr, -1) {
			labels := strings.Split(found[1], ", ")
			for _, label := range []string{"namespace", "service", "pod"} {
				if ofResource.MatchString(found[1]) && slices.Contains(labels, label) {
					assert.Contains(t, labels, "exported_"+label, a.Alert)
				}
			}
		}
	}
}
