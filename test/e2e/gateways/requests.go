package gateways

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// REST sends a request such as "GET /mgmt/" to a gateway, and records the response. Without one, it returns 0 and the reason.
func (r *Run) REST(pod, user, password, request, body string) (int, string) {
	return r.sender(pod, user, password)(request, body)
}

// sender returns a function that sends requests to a gateway's REST management, and records the responses.
func (r *Run) sender(pod, user, password string) recording.Send {
	return r.responses.Record(pod, func(request, body string) (int, string) {
		method, path, _ := strings.Cut(request, " ")
		sent, err := http.NewRequestWithContext(r.Context(), method, "https://localhost"+path, strings.NewReader(body))
		if err != nil {
			return 0, err.Error()
		}
		sent.SetBasicAuth(user, password)
		sent.Header.Set("Accept", "application/json") // The operator's client sends these headers too.
		if body != "" {
			sent.Header.Set("Content-Type", "application/json")
		}
		return r.send(pod, 5554, sent)
	})
}

// Fetch sends a GET to a port of a pod. Without a response, it returns 0 and the reason.
func (r *Run) Fetch(pod string, port int, path string) (int, string) {
	r.Helper()
	sent, err := http.NewRequestWithContext(r.Context(), http.MethodGet, "http://localhost"+path, nil)
	require.NoError(r, err)
	return r.send(pod, port, sent)
}

func (r *Run) send(pod string, port int, request *http.Request) (int, string) {
	stop := make(chan struct{})
	defer close(stop)
	var err error
	if request.URL.Host, err = r.ForwardPort(pod, port, stop); err != nil {
		return 0, err.Error()
	}
	client := &http.Client{Timeout: time.Minute, Transport: &http.Transport{
		DisableKeepAlives: true,
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // self-signed; the API server's tunnel identifies the pod
	}}
	response, err := client.Do(request)
	if err != nil {
		return 0, err.Error()
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, err.Error()
	}
	return response.StatusCode, string(body)
}

const password = guide.AdminPassword

// must sends a request as admin, which has to succeed.
func (r *Run) must(pod, request, body string) string {
	r.Helper()
	status, response := r.REST(pod, "admin", password, request, body)
	require.Equal(r, 2, status/100, "%s: %d %s", request, status, response)
	return response
}

// rows reads a status provider as admin. A gateway writes a single row without a list.
func rows[Row any](r *Run, pod, domain, provider string) ([]Row, error) {
	status, response := r.REST(pod, "admin", password, "GET /mgmt/status/"+domain+"/"+provider, "")
	var fields map[string]json.RawMessage
	if json.Unmarshal([]byte(response), &fields) != nil || status != http.StatusOK {
		return nil, fmt.Errorf("%s of %s: %d %s", provider, pod, status, response)
	}
	list := string(fields[provider])
	if !strings.HasPrefix(list, "[") {
		list = "[" + list + "]"
	}
	var found []Row
	err := json.Unmarshal([]byte(list), &found)
	return found, err
}

type objectStatus struct{ Class, Name, OpState, AdminState, EventCode, ErrorCode string }

// isBuiltIn reports whether an object is one of the firmware's objects of peering, which no step uses.
func (o objectStatus) isBuiltIn() bool {
	return o.Class == "RateLimitConfiguration" || o.Class == "GatewayPeeringManager" ||
		o.Name == "default-gateway-peering"
}

// objectsAreUp asserts that the objects "Class/name" are up, and that no other is down for a reason.
func (r *Run) objectsAreUp(pod, domain string, objects ...string) {
	r.Helper()
	all, err := rows[objectStatus](r, pod, domain, "ObjectStatus")
	require.NoError(r, err)
	harmless := []string{"0x00000000", "0x00350022"} // the second: API Connect has not configured it
	var up []string
	for _, object := range all {
		mayBeDown := object.isBuiltIn() || slices.Contains(harmless, object.EventCode)
		if object.OpState == "up" {
			up = append(up, object.Class+"/"+object.Name)
		} else if object.AdminState == "enabled" && !mayBeDown {
			r.Errorf("down in %s: %+v", domain, object)
		}
	}
	assert.Subset(r, up, objects)
}
