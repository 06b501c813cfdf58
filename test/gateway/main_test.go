package gateway

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
	"github.com/datapower-operator/datapower-operator/test/gateway/proxy"
)

func TestMain(m *testing.M) {
	// The library for port forwarding keeps a goroutine for ten minutes if the other side has closed the session first.
	goleak.VerifyTestMain(m, goleak.IgnoreTopFunction("github.com/moby/spdystream.(*Connection).shutdown"))
}

// The accounts of the gateways of tests: a privileged one and one that may read the domain apiconnect only.
const (
	admin, adminPassword     = "admin", "helloworld"
	watcher, watcherPassword = "eve", "hunter2"
)

// files are those of a gateway with two accounts and the domain apiconnect, whose configuration is given.
func files(apiconnect string) config.Files {
	return config.Files{
		"drouter/config/auto-startup.cfg": []byte(`top; configure terminal;
rest-mgmt
  admin-state enabled
  local-address 0.0.0.0 5554
exit
usergroup "watchers"
  access-policy */apiconnect/*?Access=r
exit
exec "config:///auto-user.cfg"
domain "apiconnect"
exit
` + config.WebService("health", DefaultHealthPort)),
		"drouter/config/auto-user.cfg": []byte(`user "admin"
  password-hashed "$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/"
  access-level privileged
exit
user "eve"
  password-hashed "$5$NaCl$aOrRVimQNvZ2ZLjnAyMvT3WgaUEXoWgwkgyBrhwIg04"
  access-level group-defined
  group "watchers"
exit
user "lost"
  password-hashed "$1$12345678$8.nskQfP4gQ8tk5xw6Wa8/"
  access-level group-defined
  group "no-such-group"
exit
`),
		"drouter/config/apiconnect/apiconnect.cfg": []byte(apiconnect),
		"drouter/local/apiconnect/sub/hello.txt":   []byte("hello"),
		"root/secure/usrcerts/apiconnect/tls.key":  []byte("secret"),
	}
}

const onePeering = `gateway-peering "gwd"
  local-address eth0_ipv4_1
  local-port 16380
  enable-ssl off
# @PEERS@
exit
`

// wire connects a few instances through a proxy, by address.
type wire struct {
	host    *Host
	proxy   *proxy.Server
	peering *peering.Model

	mutex     sync.Mutex
	instances map[string]*Instance
}

func newWire(t *testing.T) *wire {
	t.Helper()
	host, err := NewHost()
	require.NoError(t, err)
	w := &wire{host: host, peering: &peering.Model{Period: 50 * time.Millisecond}, instances: map[string]*Instance{}}
	w.proxy, err = proxy.Listen("127.0.0.1:0", w.route)
	require.NoError(t, err)
	t.Cleanup(func() {
		for _, instance := range w.all() {
			instance.Close()
		}
		assert.NoError(t, host.Close())
		assert.NoError(t, w.proxy.Close())
	})
	return w
}

func (w *wire) route(address string) (func(net.Conn), error) {
	host, service, _ := net.SplitHostPort(address)
	port, _ := strconv.Atoi(service)
	w.mutex.Lock()
	instance := w.instances[host]
	w.mutex.Unlock()
	if instance == nil {
		return nil, proxy.ErrRefused
	}
	return instance.Route(port)
}

func (w *wire) all() []*Instance {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	var all []*Instance
	for _, instance := range w.instances {
		all = append(all, instance)
	}
	slices.SortFunc(all, func(a, b *Instance) int { return strings.Compare(a.Name(), b.Name()) })
	return all
}

func (w *wire) Requests() *RequestLog { return w.host.Requests() }

func (w *wire) Dial(ctx context.Context, address string) (net.Conn, error) {
	return proxy.Dial(ctx, w.proxy.Address(), address)
}

// add starts a gateway.
func (w *wire) add(address, apiconnect string, change ...func(*InstanceOptions)) *Instance {
	var peers []string
	for _, other := range w.all() {
		peers = append(peers, other.Address())
	}
	peered, joins := files(apiconnect).WithPeers(99, peers) // the default priority
	options := InstanceOptions{
		Name: "gw-" + address, Address: address, Files: peered, Peering: w.peering,
		Certificate: func() (tls.Certificate, error) { return w.host.certificate, nil },
	}
	for _, apply := range change {
		apply(&options)
	}
	instance := w.host.NewInstance(options)
	w.mutex.Lock()
	w.instances[address] = instance
	w.mutex.Unlock()
	if joins && len(peers) > 0 {
		time.Sleep(2 * w.peering.Period) // until the others have discovered it
	}
	return instance
}

func (w *wire) instance(address string) *Instance {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.instances[address]
}

// kill ends a gateway.
func (w *wire) kill(address string) {
	w.mutex.Lock()
	instance := w.instances[address]
	delete(w.instances, address)
	w.mutex.Unlock()
	instance.Close()
}

// client makes the operator's client for a gateway.
func (w *wire) client(t *testing.T, address string, change ...func(*gateway.Options)) *gateway.Client {
	t.Helper()
	options := gateway.Options{
		Address: address + ":5554", Username: admin, Password: adminPassword,
		TLS: gateway.TLSOptions{Pinned: []*x509.Certificate{w.host.Certificate()}}, Proxy: http.ProxyURL(w.proxy.URL()),
		Timeout: 30 * time.Second, RetryWait: time.Millisecond, PollInterval: 5 * time.Millisecond,
	}
	for _, apply := range change {
		apply(&options)
	}
	client, err := gateway.New(options)
	require.NoError(t, err)
	return client
}

// rawAnswer is an answer as it came.
type rawAnswer struct {
	status int
	text   string
	body   map[string]any
}

// ask sends a request as it is written: "GET /mgmt/".
func (w *wire) ask(t *testing.T, address, user, password, request, body string) rawAnswer {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	sent, err := http.NewRequestWithContext(t.Context(), method, "https://"+address+":5554"+path, strings.NewReader(body))
	require.NoError(t, err)
	if user != "" {
		sent.SetBasicAuth(user, password)
	}
	client := &http.Client{Transport: &http.Transport{
		Proxy: func(*http.Request) (*url.URL, error) { return w.proxy.URL(), nil }, DisableKeepAlives: true,
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // the certificate is not what is tested
	}}
	response, err := client.Do(sent)
	require.NoError(t, err)
	content, err := io.ReadAll(response.Body)
	require.NoError(t, errors.Join(err, response.Body.Close()))
	answer := rawAnswer{status: response.StatusCode, text: string(content)}
	require.NoError(t, json.Unmarshal(content, &answer.body), string(content))
	return answer
}

// at finds a value in an answer by keys; numbers in the path are positions.
func (a rawAnswer) at(path ...any) any {
	var value any = a.body
	for _, step := range path {
		switch step := step.(type) {
		case string:
			object, _ := value.(map[string]any)
			value = object[step]
		case int:
			array, _ := value.([]any)
			if step >= len(array) {
				return nil
			}
			value = array[step]
		}
	}
	return value
}

// finish runs an asynchronous action and returns its state when it has ended.
func (w *wire) finish(t *testing.T, domain, action string) rawAnswer {
	t.Helper()
	accepted := w.ask(t, "10.0.0.1", admin, adminPassword, "POST /mgmt/actionqueue/"+domain, action)
	require.Equal(t, http.StatusAccepted, accepted.status, accepted.text)
	location, _ := accepted.at("_links", "location", "href").(string)
	state := w.ask(t, "10.0.0.1", admin, adminPassword, "GET "+location, "")
	require.Equal(t, "completed", state.at("status"), state.text)
	return state
}

// picture writes the rows of a member as "10.0.0.1 ok primary, 10.0.0.2 down".
func picture(rows []gateway.PeeringStatus) string {
	var parts []string
	for _, row := range rows {
		part := row.Address + " " + row.LinkStatus
		if row.Primary {
			part += " primary"
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, ", ")
}

// eventually waits until a gateway shows the rows.
func eventually(t *testing.T, client *gateway.Client, want string) {
	t.Helper()
	var got string
	for deadline := time.Now().Add(30 * time.Second); time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		rows, err := client.PeeringStatus(t.Context(), "apiconnect")
		require.NoError(t, err)
		if got = picture(rows); got == want {
			return
		}
	}
	require.Equal(t, want, got)
}
