//go:build slow

// Package live_test runs three replicas of both programs against the real API server, with a fleet of stand-in
// gateways, and looks at them as a Prometheus does: who may read, what the leader alone tells, what a failover and a rotation
// of the certificate do to it, and which fault makes which alert fire.
package live_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

const (
	repository  = "../../../.."
	system      = "datapower-system"
	gateways    = "gateways"
	peers       = "peers"
	elsewhere   = "elsewhere"
	blocked     = "blocked"
	hung        = "hung"
	stored      = "stored"
	misdirected = "misdirected"
	serverName  = "datapower-operator-metrics." + system + ".svc"
	replicas    = 3
)

// replica is one container of one pod.
type replica struct {
	pod, container, address string
	command                 env.Command
	program                 *env.Program // nil when the test has ended it
}

// installation is the operator with its replicas.
type installation struct {
	*env.Env
	whole  *env.Env // of the whole test, with which programs end
	fleet  *gateway.Fleet
	all    []*replica
	roots  *x509.CertPool
	bundle []byte
}

func install(t *testing.T) *installation {
	t.Helper()
	e := env.New(t, cluster.Options{Nodes: 8}, env.File(t, "config/crd/bases"), env.File(t, "config/crd/oda/bases"))
	w := &installation{Env: e, whole: e, fleet: fleettest.Start(t, e.Cluster.RESTConfig(), gateway.FleetOptions{SharedCertificate: true})}
	for _, name := range []string{
		system, gateways, peers, elsewhere, blocked, hung, stored, misdirected, measured, gated, divided, neglected,
	} {
		w.Kubectl("create", "namespace", name)
	}
	for _, name := range []string{gateways, elsewhere} {
		w.At(name).Kubectl("create", "quota", "limits", "--hard=requests.storage=1500Mi,pods=10")
	}
	return w
}

// apply applies manifests. While nobody answers for the webhooks, as after the loss of a Lease, it waits.
func (w *installation) apply(namespace, manifests string) {
	w.Helper()
	w.Until("manifests are applied", func() error {
		_, err := w.At(namespace).TryApply(manifests)
		w.revive()
		return err
	})
}

// startAll starts the replicas, each of which has a pod for its label.
func (w *installation) startAll() {
	for i := range replicas {
		pod := fmt.Sprintf("operator-%d", i)
		uid := w.createPod(pod)
		for _, container := range []string{"helm-operator", "sidecar"} {
			w.start(&replica{pod: pod, container: container, command: env.Command{Env: []string{"POD_NAME=" + pod, "POD_UID=" + uid, "GOMEMLIMIT=460MiB"}}})
		}
	}
}

// createPod makes the pod that the leader's label is for. Nothing runs in it.
func (w *installation) createPod(name string) (uid string) {
	w.Helper()
	w.apply(system, "{apiVersion: v1, kind: Pod, metadata: {name: "+name+", labels: {app.kubernetes.io/name: datapower-operator}}, spec: {containers: [{name: sidecar, image: operator}]}}")
	return w.At(system).Field("pod/"+name, ".metadata.uid")
}

// start starts a replica for the first time.
func (w *installation) start(r *replica) {
	w.Helper()
	r.address = env.FreeAddress(w)
	r.command.Program, r.command.User = r.container, r.container
	r.command.Args = append([]string{
		"--metrics-bind-address=" + r.address, "--leader-elect=true", "--leader-election-lease-duration=6s", "--leader-election-renew-deadline=5s",
		"--leader-election-retry-period=500ms",
	}, r.command.Args...)
	if r.container == "sidecar" {
		r.command.Args = append(r.command.Args, "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--webhook-drain=0", "--conversion=process",
			"--certificate-overlap=10s", "--monitor-inspection-interval=1s", "--monitor-retry-interval=1s", "--monitor-workers=1")
	}
	// The same number of workers on every machine: four for each of two processors.
	r.command.Env = slices.Concat(
		[]string{"POD_NAMESPACE=" + system, "GOMAXPROCS=2"}, env.GatewayProxy(w.fleet.ProxyURL().String()), r.command.Env)
	w.all = append(w.all, r)
	w.run(r)
}

// run runs the program of a replica, as the kubelet does once more after its end.
func (w *installation) run(r *replica) {
	r.program = w.whole.Start(r.command)
	r.program.AllowExit() // revive checks the reason.
}

func (r *replica) stop(signal os.Signal) {
	if r.program != nil {
		r.program.Stop(signal)
	}
	r.program = nil
}

// revive runs programs again that ended by themselves, as the kubelet does: one that loses its Lease on a busy machine does.
func (w *installation) revive() {
	w.Helper()
	for _, r := range w.all {
		if r.program == nil {
			continue
		}
		select {
		case <-r.program.Ended():
			require.Contains(w, r.program.Log(0), "leader election lost", "%s %s crashed", r.pod, r.container)
			w.Logf("%s %s ended by itself and is started again", r.pod, r.container)
			w.run(r)
		default:
		}
	}
}

// trust takes over the bundle of the operator's certificates, as the Prometheus operator does. It tells whether there is a new one.
func (w *installation) trust() bool {
	w.Helper()
	secret := w.At(system).Get("secret/datapower-operator")
	if secret == nil {
		return false
	}
	bundle, err := base64.StdEncoding.DecodeString(env.Field(secret, `.data.ca\.crt`))
	if err != nil || len(bundle) == 0 || bytes.Equal(bundle, w.bundle) {
		return false
	}
	w.bundle, w.roots = bundle, x509.NewCertPool()
	require.True(w, w.roots.AppendCertsFromPEM(w.bundle))
	return true
}

// read asks a replica for its metrics as a Prometheus with the operator's CA does.
func (w *installation) read(r *replica, token string) (int, map[string]*dto.MetricFamily) {
	w.Helper()
	transport := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: w.roots, ServerName: serverName}}
	defer transport.CloseIdleConnections()
	ctx, cancel := context.WithTimeout(w.Context(), 10*time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+r.address+"/metrics", nil)
	require.NoError(w, err)
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := (&http.Client{Transport: transport}).Do(request)
	if err != nil {
		return 0, nil
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != http.StatusOK {
		return response.StatusCode, nil
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(body))
	require.NoError(w, err, "%s %s", r.pod, r.container)
	return response.StatusCode, families
}

// series are the values of a metric by their labels, over all replicas that live; two replicas with the same series are
// told by the count.
type series struct {
	values  map[string]float64
	tellers map[string]int
}

func (w *installation) gather(token, name string) series {
	w.Helper()
	s := series{map[string]float64{}, map[string]int{}}
	for _, r := range w.all {
		if r.program == nil {
			continue
		}
		_, families := w.read(r, token)
		for _, metric := range families[name].GetMetric() {
			var labels []string
			for _, label := range metric.GetLabel() {
				labels = append(labels, label.GetName()+"="+label.GetValue())
			}
			slices.Sort(labels)
			key := strings.Join(labels, ",")
			s.values[key] += metric.GetGauge().GetValue() + metric.GetCounter().GetValue()
			s.tellers[key]++
		}
	}
	return s
}

// leader is the replica of a container that says so.
func (w *installation) leader(token, container string) *replica {
	w.Helper()
	var found *replica
	for _, r := range w.all {
		if r.container != container || r.program == nil {
			continue
		}
		_, families := w.read(r, token)
		for _, metric := range families["datapower_operator_replica_role"].GetMetric() {
			if metric.GetLabel()[0].GetValue() == "leader" {
				require.Nil(w, found, "two leaders")
				found = r
			}
		}
	}
	return found
}

// awaitLeader waits until a replica of a container leads.
func (w *installation) awaitLeader(token, container string) (found *replica) {
	w.Helper()
	w.Eventually("a leader of "+container, func() bool {
		w.revive()
		found = w.leader(token, container)
		return found != nil
	})
	return found
}

// wearing are the pods with a label, separated by blanks.
func (w *installation) wearing(label string) string {
	w.Helper()
	return w.At(system).Kubectl("get", "pods", "--selector="+label+"=true", "--output=jsonpath={.items[*].metadata.name}")
}

// token makes a service account, which may read metrics or not.
func (w *installation) token(name string, reader bool) string {
	w.Helper()
	s := w.At("default")
	s.Kubectl("create", "serviceaccount", name)
	if reader {
		s.Kubectl("create", "clusterrole", name, "--verb=get", "--non-resource-url=/metrics")
		s.Kubectl("create", "clusterrolebinding", name, "--clusterrole="+name, "--serviceaccount=default:"+name)
	}
	return s.Kubectl("create", "token", name)
}

// peerings are those of each gateway. Each is reset on each of the two gateways that are left when one is lost.
func peerings() int {
	if long() {
		return 32
	}
	return 2
}

// peered are the manifests of a DataPowerService with three gateways whose peerings are monitored.
func (w *installation) peered() string {
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: w.fleet.Host().Certificate().Raw})
	return fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: certificates}, stringData: {tls.crt: %q}}\n---\n", certificate) +
		env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: true, restManagement: {tls: {secretName: certificates}}}") + "---\n" +
		env.Peered("gw", peerings())
}
