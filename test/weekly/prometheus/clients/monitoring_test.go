// SPDX-License-Identifier: Apache-2.0

//go:build slow

package clients_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"

	"github.com/stretchr/testify/require"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/shipped"
)

// scrapeConfig has the job that the Prometheus operator derives from a Probe, and a job for the operator's metrics.
const scrapeConfig = `
global: {scrape_interval: 1s, scrape_timeout: 1s}
rule_files: [rules.yaml]
scrape_configs:
  - job_name: datapower-operator-metrics
    honor_labels: true
    static_configs: [{targets: [%q, %q]}]
  - job_name: probe
    metrics_path: /probe
    params: {module: [%s]}
    static_configs: [{targets: ["http://%s/"], labels: {namespace: %s, service: %s}}]
    relabel_configs:
      - {target_label: job, replacement: %s}
      - {source_labels: [__address__], target_label: __param_target}
      - {source_labels: [__param_target], target_label: instance}
      - {target_label: __address__, replacement: %q}
`

var errNoGateway = errors.New("the Service has no ready endpoint")

// prometheus is a real Prometheus that evaluates the shipped rules each second.
type prometheus struct {
	*env.Env
	address string
}

// startMonitoring starts the blackbox exporter, and a Prometheus that runs the stored Probe against the target address.
// The map operator has the address of each program's metrics.
func startMonitoring(e *env.Env, operator map[string]string, target string) prometheus {
	e.Helper()
	exporter := env.FreeAddress(e)
	serve(e, "prometheus-blackbox-exporter", exporter, map[string]string{
		"config.yaml": "modules: {http_2xx: {prober: http}}",
	})
	field := func(path string) string { return e.Field("probes.monitoring.coreos.com/shop", path) }
	config := fmt.Sprintf(scrapeConfig, operator["helm-operator"], operator["sidecar"], field(".spec.module"), target,
		e.Namespace, field(".spec.targets.staticConfig.labels.service"), field(".spec.jobName"), exporter)
	p := prometheus{Env: e, address: env.FreeAddress(e)}
	serve(e, "prometheus", p.address, map[string]string{"config.yaml": config, "rules.yaml": hurriedRules(e)},
		"--storage.tsdb.path=data")
	return p
}

// hurriedRules returns the shipped rules, in which each alert waits for five seconds.
func hurriedRules(e *env.Env) string {
	rules := shipped.Rules(e, env.File(e), "domain")
	for i, group := range rules.Groups {
		rules.Groups[i].Interval = "1s"
		for j, rule := range group.Rules {
			if rule.Alert != "" {
				group.Rules[j].For = "5s"
			}
		}
	}
	text, err := yaml.Marshal(rules)
	require.NoError(e, err)
	return string(text)
}

// serve starts a program of the Prometheus project in a folder with files. One of the files must be config.yaml.
func serve(e *env.Env, program, address string, files map[string]string, flags ...string) {
	e.Helper()
	cmd := exec.CommandContext(e.Context(), program, "--config.file=config.yaml", "--web.listen-address="+address)
	cmd.Args = append(cmd.Args, flags...)
	cmd.Dir = e.TempDir()
	for name, content := range files {
		require.NoError(e, os.WriteFile(filepath.Join(cmd.Dir, name), []byte(content), 0o600))
	}
	started, err := process.Start(program, cmd, filepath.Join(cmd.Dir, "log"))
	require.NoError(e, err)
	e.Cleanup(func() {
		started.Stop(syscall.SIGKILL, env.Patience)
		if e.Failed() {
			e.Logf("%s:\n%s", program, started.Log(10))
		}
	})
}

// count returns the number of series in the result of a query.
func (p prometheus) count(query string) (int, error) {
	address := "http://" + p.address + "/api/v1/query?query=" + url.QueryEscape(query)
	request, err := http.NewRequestWithContext(p.Context(), http.MethodGet, address, http.NoBody)
	if err != nil {
		return 0, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, err
	}
	defer func() { _ = response.Body.Close() }()
	var body struct {
		Error string
		Data  struct{ Result []any }
	}
	if err := json.NewDecoder(response.Body).Decode(&body); err != nil {
		return 0, err
	}
	require.Empty(p, body.Error, query)
	return len(body.Data.Result), nil
}

// await waits until a query has the wanted number of series.
func (p prometheus) await(want int, query string) {
	p.Helper()
	p.Until(query, func() error {
		got, err := p.count(query)
		if err == nil && got != want {
			return fmt.Errorf("the result has %d series instead of %d", got, want)
		}
		return err
	})
}

// serveService does the work of kube-proxy. It returns a loopback address that leads to a ready gateway of "shop".
func serveService(e *env.Env, fleet *gateway.Fleet) string {
	e.Helper()
	listener, err := (&net.ListenConfig{}).Listen(e.Context(), "tcp", "127.0.0.1:0")
	require.NoError(e, err)
	var running sync.WaitGroup
	running.Go(func() {
		for {
			connection, err := listener.Accept()
			if err != nil {
				return
			}
			accept, err := routeToReadyGateway(e, fleet)
			if err != nil {
				_ = connection.Close()
				continue
			}
			accept(connection)
		}
	})
	e.Cleanup(func() {
		_ = listener.Close()
		running.Wait()
	})
	return listener.Addr().String()
}

func routeToReadyGateway(e *env.Env, fleet *gateway.Fleet) (func(net.Conn), error) {
	var list discoveryv1.EndpointSliceList
	ofService := client.MatchingLabels{discoveryv1.LabelServiceName: "shop"}
	if err := e.Kube.List(e.Context(), &list, client.InNamespace(e.Namespace), ofService); err != nil {
		return nil, err
	}
	for _, slice := range list.Items {
		for _, endpoint := range slice.Endpoints {
			instance := fleet.Instance(e.Namespace, endpoint.TargetRef.Name)
			if instance != nil && ptr.Deref(endpoint.Conditions.Ready, false) {
				return instance.Route(int(*slice.Ports[0].Port))
			}
		}
	}
	return nil, errNoGateway
}
