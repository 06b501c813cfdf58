//go:build e2e

package bymanifests

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
)

// samplePassword is the password that [Site.Sample] gives to an administrator.
const samplePassword = "change-me-please"

// Certificate is what all gateways show: names of pods behind the headless Service of the sample.
type Certificate struct{ cert, key []byte }

const headless = "peers-headless." + Shop + ".svc"

// NewCertificate issues a certificate for the three peers.
func (w *Site) NewCertificate() Certificate {
	w.Helper()
	authority, err := gateway.NewAuthority()
	require.NoError(w, err)
	issued, err := authority.Issue(headless, "peers-0."+headless, "peers-1."+headless, "peers-2."+headless)
	require.NoError(w, err)
	key, err := x509.MarshalPKCS8PrivateKey(issued.PrivateKey)
	require.NoError(w, err)
	return Certificate{
		cert: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: issued.Leaf.Raw}),
		key:  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
	}
}

// send calls the REST management interface of a gateway as admin. The gateway has to show the given certificate.
func (w *Site) send(c Certificate, pod, method, path, body string) (int, []byte) {
	w.Helper()
	stop := make(chan struct{})
	defer close(stop)
	address, err := w.ForwardPort(pod, 5554, stop)
	require.NoError(w, err)
	roots := x509.NewCertPool()
	require.True(w, roots.AppendCertsFromPEM(c.cert))
	client := &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
		TLSClientConfig:   &tls.Config{RootCAs: roots, ServerName: headless, MinVersion: tls.VersionTLS12},
		DisableKeepAlives: true,
	}}
	request, err := http.NewRequestWithContext(w.Context(), method, "https://"+address+path, strings.NewReader(body))
	require.NoError(w, err)
	request.SetBasicAuth("admin", w.Password)
	response, err := client.Do(request)
	require.NoError(w, err)
	defer func() { _ = response.Body.Close() }()
	content, err := io.ReadAll(response.Body)
	require.NoError(w, err)
	return response.StatusCode, content
}

// Lead makes a gateway the primary of both peerings. It refuses while it lacks data.
func (w *Site) Lead(c Certificate, pod string) {
	w.Helper()
	for _, peering := range []string{"sessions", "limits"} {
		w.Until(pod+" is the primary of "+peering, func() error {
			action := `{"GatewayPeeringSwitchPrimary":{"ObjectName":"` + peering + `"}}`
			status, body := w.send(c, pod, http.MethodPost, "/mgmt/actionqueue/shop", action)
			if status != http.StatusOK && !strings.Contains(string(body), "primary already") {
				return fmt.Errorf("%d %s", status, body)
			}
			return nil
		})
	}
}

// linked says what is wrong when the live gateways are not each other's only peers.
func (w *Site) linked(shown Certificate) error {
	w.Helper()
	time.Sleep(time.Second) // callers poll, and the pods need the CPU
	alive := strings.Fields(w.Kubectl("get", "pods", "--selector=datapower.ibm.com/service=peers",
		"--output=jsonpath={.items[*].status.podIP}"))
	slices.Sort(alive)
	for i := range alive {
		const path = "/mgmt/status/shop/GatewayPeeringStatus"
		status, body := w.send(shown, fmt.Sprintf("peers-%d", i), http.MethodGet, path, "")
		type row struct{ Name, Address, LinkStatus string }
		var answer struct{ GatewayPeeringStatus []row } // there is no single row, which would be no list
		if err := json.Unmarshal(body, &answer); err != nil || status != http.StatusOK {
			return fmt.Errorf("peers-%d answers %d %s: %w", i, status, body, err)
		}
		links := map[string][]string{}
		for _, r := range answer.GatewayPeeringStatus {
			if !strings.EqualFold(r.LinkStatus, "ok") {
				return fmt.Errorf("peers-%d lists %+v", i, r)
			}
			links[r.Name] = append(links[r.Name], r.Address)
		}
		for _, peering := range []string{"sessions", "limits"} {
			if slices.Sort(links[peering]); !slices.Equal(alive, links[peering]) {
				return fmt.Errorf("peers-%d has the links %v, alive are %v", i, links, alive)
			}
		}
	}
	return nil
}

// Peered waits until the three peers are ready and each other's only peers.
func (w *Site) Peered(shown Certificate) {
	w.Helper()
	w.Says("dp/peers", "Ready", "True")
	w.Becomes("statefulset/peers", ".status.readyReplicas", w.Field("dp/peers", ".spec.replicas"))
	w.Until("the peers are linked", func() error { return w.linked(shown) })
	w.Says("dpm/peers", "PeeringHealthy", "True")
}
