package routing

import (
	"bytes"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Istiod is a running istiod. All worlds of a cluster share it.
type Istiod struct{ xdsAddress string }

// StartIstiod starts istiod on the loopback interface, and registers its validating webhook.
func StartIstiod(t *testing.T, e *env.Env) Istiod {
	t.Helper()
	e = e.In(t, "istio-system").At("")
	istiod, httpAddress := Istiod{env.FreeAddress(t)}, env.FreeAddress(t)
	// An empty address switches a listener off. The webhook and the metrics then use the HTTP address.
	cmd := exec.Command(program(t, "pilot-discovery"), "discovery", "--kubeconfig="+e.Kubeconfig,
		"--grpcAddr="+istiod.xdsAddress, "--httpAddr="+httpAddress, "--httpsAddr=", "--secureGRPCAddr=",
		"--monitoringAddr=", "--ctrlz_address=127.0.0.1", "--ctrlz_port=0", "--log_output_level=default:warn")
	cmd.Dir = t.TempDir()
	cmd.Env = []string{
		"POD_NAMESPACE=istio-system", "ENABLE_CA_SERVER=false", "PILOT_CERT_PROVIDER=none", "INJECT_ENABLED=false",
		"VALIDATION_WEBHOOK_CONFIG_NAME=", "GOGC=400",
	}
	started, err := process.Start("istiod", cmd, filepath.Join(cmd.Dir, "log"))
	require.NoError(t, err)
	t.Cleanup(func() {
		started.Stop(syscall.SIGKILL, env.Patience)
		if t.Failed() {
			t.Logf("istiod:\n%s", started.Log(20))
		}
	})
	registerWebhook(e, httpAddress)
	return istiod
}

func program(t testing.TB, name string) string {
	return filepath.Join(env.NeedPrograms(t), "istio", name)
}

// registerWebhook returns when istiod refuses an invalid VirtualService. The API server calls only webhooks with TLS,
// so a proxy stands in front of istiod.
func registerWebhook(e *env.Env, httpAddress string) {
	proxy := httptest.NewTLSServer(&httputil.ReverseProxy{
		Rewrite:      func(r *httputil.ProxyRequest) { r.SetURL(&url.URL{Scheme: "http", Host: httpAddress}) },
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	})
	e.Cleanup(proxy.Close)
	authority, err := json.Marshal(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: proxy.Certificate().Raw}))
	require.NoError(e, err)
	e.Apply(fmt.Sprintf(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: istiod}
webhooks:
- name: validation.istio.io
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 30
  clientConfig: {url: %s/validate, caBundle: %s}
  rules: [{operations: [CREATE, UPDATE], apiGroups: [networking.istio.io], apiVersions: ["*"], resources: ["*"]}]`,
		proxy.URL, authority))
	e.Cleanup(func() { e.Delete("validatingwebhookconfiguration/istiod") })
	invalid := env.Manifest(istioV1, "VirtualService", "invalid", "hosts: [example.com]")
	e.Until("istiod refuses a VirtualService without routes", func() error {
		if _, err := e.TryApply(invalid, "--dry-run=server"); err == nil || !strings.Contains(err.Error(), "denied") {
			return fmt.Errorf("the API server's answer is: %v", err)
		}
		return nil
	})
}

// view is the output of tools/istio/follow.
type view struct {
	Answers      map[string]string
	Destinations []string
}

// follow asks where the gateway pod of a namespace sends requests.
func (i Istiod) follow(t testing.TB, namespace string, requests map[string]arrival) (v view) {
	t.Helper()
	question, err := json.Marshal(map[string]any{
		"Istiod": i.xdsAddress, "Namespace": namespace, "Pod": "ingress", "IP": podIP,
		"Labels": map[string]string{"gateway": namespace}, "Requests": requests, "Origins": origins,
	})
	require.NoError(t, err)
	var problems bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program(t, "follow"))
	cmd.Stdin, cmd.Stderr = bytes.NewReader(question), &problems
	out, err := cmd.Output()
	require.NoError(t, err, problems.String())
	require.NoError(t, json.Unmarshal(out, &v))
	return v
}

// catchUp waits until istiod has processed all changes so far. istiod receives the changes of each kind in order. So
// catchUp changes a Gateway, a VirtualService and a Service of a second gateway, and waits until that gateway has them.
func (i Istiod) catchUp(s *Scene) {
	s.Helper()
	if s.marks++; s.marks == 1 {
		s.create("{apiVersion: v1, kind: Namespace, metadata: {name: $marker}}")
	}
	number := 10000 + s.marks
	for _, marker := range []string{
		manifest("v1", "Service", "marker/marker", fmt.Sprintf("ports: [{name: http, port: %d}]", number)),
		gatewayFor("marker/marker", "$marker", plain(number, "*")),
		manifest(istioV1, "VirtualService", "marker/marker", "gateways: [marker], hosts: ['*']",
			fmt.Sprintf("http: [{route: [{destination: {host: marker, port: {number: %d}}}]}]", number)),
	} {
		require.NoError(s, s.put(s.parse(marker)))
	}
	namespace, address := s.expand("$marker"), "http://marker/"
	requests := map[string]arrival{address: {Port: int32(number)}}
	s.Until("istiod has all changes", func() error {
		got := i.follow(s, namespace, requests).Answers[address]
		if got != clusterName(serviceHost(namespace, "marker"), fmt.Sprint(number)) {
			return fmt.Errorf("%s gets: %s", address, got)
		}
		return nil
	})
}

// clusterName returns Istio's name for the port of a Service.
func clusterName(host, port string) string { return "outbound|" + port + "||" + host }

func serviceHost(namespace, service string) string {
	return service + "." + namespace + ".svc.cluster.local"
}
