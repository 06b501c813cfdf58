// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package traefik_test

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/load"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// route is one way through Traefik to the gateways.
type route struct {
	// name is that of the client's pod.
	name string
	host string
	// trusted is the only certificate that the client accepts, so each request shows who has terminated TLS.
	trusted certificate
}

// clientPod takes Traefik's address, a route's host, and the Secret and key of the trusted certificate.
const clientPod = `
restartPolicy: Never
terminationGracePeriodSeconds: 1
hostAliases: [{ip: %[1]s, hostnames: [%[2]s]}]
volumes: [{name: trusted, secret: {secretName: %[3]s, items: [{key: %[4]s, path: ca.crt}]}}]
containers:
- name: client
  image: localhost/simulator:1
  imagePullPolicy: Never
  resources: {requests: {cpu: 100m}}
  command: [sleep, "3600"]
  env: [{name: SSL_CERT_FILE, value: /trusted/ca.crt}, {name: CURL_CA_BUNDLE, value: /trusted/ca.crt}]
  volumeMounts: [{name: trusted, mountPath: /trusted}]`

func (j *journey) startClients() {
	address := j.At(infra).Field("pod/traefik", ".status.podIP")
	for _, r := range routes {
		spec := fmt.Sprintf(clientPod, address, r.host, r.trusted.secret, r.trusted.key)
		j.Apply(env.Manifest("v1", "Pod", r.name, spec))
	}
	for _, r := range routes {
		j.Becomes("pod/"+r.name, ".status.phase", "Running")
	}
}

// shell runs a script in the client of a route.
func (j *journey) shell(r route, script string) (string, error) {
	return j.TryKubectl("", "exec", r.name, "--", "bash", "-ec", script)
}

// responds sends enough requests to reach all gateways, and returns an error unless each gets the given response.
func (j *journey) responds(r route, response string) error {
	const requests = 10
	const script = "for _ in {1..%d}; do curl --silent --show-error --max-time 10 --data {} https://%s/; done"
	got, err := j.shell(r, fmt.Sprintf(script, requests, r.host))
	if err == nil && got != strings.Repeat(response, requests) {
		return fmt.Errorf("%s responds %q to %d requests, and each should get %q", r.name, got, requests, response)
	}
	return err
}

// underLoad asserts that no request through some routes fails during a change.
func (j *journey) underLoad(through []route, change func()) {
	for name, report := range j.measure(through, change) {
		assert.Zero(j, report.New.Failed+report.Kept.Failed, "failed requests of %s: %v", name, report.Errors)
	}
}

// measure sends requests through some routes during a change, and logs how many fail. The requests take some time, so
// connections are usually busy when a gateway terminates. They are POSTs, which Traefik never repeats.
func (j *journey) measure(through []route, change func()) map[string]load.Report {
	const (
		start = `/gateway load --url='https://%s/?take=250ms' --body={} --rate=10 >/tmp/report 2>&1 & echo $! >/tmp/pid`
		stop  = `kill "$(cat /tmp/pid)"; until [ -s /tmp/report ]; do sleep 0.1; done; cat /tmp/report`
	)
	for _, r := range through {
		_, err := j.shell(r, fmt.Sprintf(start, r.host))
		require.NoError(j, err)
	}
	change()
	reports := map[string]load.Report{}
	for _, r := range through {
		text, err := j.shell(r, stop)
		require.NoError(j, err)
		var report load.Report
		require.NoError(j, json.Unmarshal([]byte(text), &report), text)
		j.Logf("%s: %d of %d requests failed on new connections, and %d of %d on kept connections",
			r.name, report.New.Failed, report.New.Sent, report.Kept.Failed, report.Kept.Sent)
		reports[r.name] = report
		assert.Greater(j, min(report.New.Sent, report.Kept.Sent), 100, "too few requests of %s to judge", r.name)
	}
	return reports
}
