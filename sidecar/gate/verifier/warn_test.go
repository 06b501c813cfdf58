// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"crypto/x509"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// gatewayWithHandler returns the client of a gateway whose only object has the given operational state.
func gatewayWithHandler(t *testing.T, state string) *gateway.Client {
	t.Helper()
	const handler = `{"Class":"HTTPSourceProtocolHandler","Name":"web","AdminState":"enabled","OpState":%q}`
	return gatewayAnswering(t, map[string]string{"ObjectStatus": fmt.Sprintf(handler, state)})
}

// gatewayAnswering returns the client of a gateway that has one row for each of some status providers.
func gatewayAnswering(t *testing.T, rows map[string]string) *gateway.Client {
	t.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		provider := path.Base(r.URL.Path)
		if rows[provider] == "" {
			_, _ = fmt.Fprint(w, `{"domain":[{"name":"default"}]}`)
			return
		}
		_, _ = fmt.Fprintf(w, `{%q:[%s]}`, provider, rows[provider])
	}))
	t.Cleanup(server.Close)
	connection, err := gateway.New(gateway.Options{
		Address: server.URL, Username: "admin", Password: "a secret",
		TLS: gateway.TLSOptions{Pinned: []*x509.Certificate{server.Certificate()}},
	})
	require.NoError(t, err)
	return connection
}

func TestAServingGatewayGetsAWarningOnlyIfAnObjectStaysDown(t *testing.T) {
	byState := map[string]*gateway.Client{"up": gatewayWithHandler(t, "up"), "down": gatewayWithHandler(t, "down")}
	for name, readings := range map[string][]struct {
		state     string
		objectsUp corev1.ConditionStatus
	}{
		"it is up at once": {{"up", ""}},
		"it comes up late": {{"down", ""}, {"up", ""}},
		"it stays down":    {{"down", ""}, {"down", corev1.ConditionFalse}, {"down", corev1.ConditionFalse}},
		"it recovers":      {{"down", ""}, {"down", corev1.ConditionFalse}, {"up", corev1.ConditionTrue}},
	} {
		t.Run(name, func(t *testing.T) {
			b, clock := newBench(t, nil), clocktesting.NewFakePassiveClock(time.Unix(1000, 0))
			b.verifier.Clock = clock
			g, old, updated := b.promoted()
			updated.Status.ContainerStatuses = []corev1.ContainerStatus{
				{Name: datapower.ContainerName, ContainerID: "run"},
			}
			b.setReadiness(updated, corev1.ConditionTrue)
			for at, next := range readings {
				states := map[string]string{old.Name: "up", updated.Name: next.state}
				g.Connect = func(_ context.Context, pod *corev1.Pod) (*gateway.Client, peering.Problem) {
					return byState[states[pod.Name]], peering.Problem{}
				}
				wait := b.verify(g)
				condition := gatewaypod.Condition(updated, datapower.PodConditionObjectsUp)
				assert.Equal(t, next.objectsUp, condition.Status, "reading %d", at)
				assert.Equal(t, next.state == "down", wait > 0, "only an object that is down is read again")
				clock.SetTime(clock.Now().Add(wait))
			}
		})
	}
}
