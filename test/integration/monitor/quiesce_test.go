// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

const (
	// keepTerminating is the annotation with which a simulated node keeps a deleted pod.
	keepTerminating = "example.test/keep-terminating"
	// shortPreStop makes the operator quiesce a gateway after one second.
	shortPreStop = "lifecycle: {preStop: {sleep: {seconds: 2}}}"
	// endlessDebounce is longer than any test, so nothing that waits for the debounce happens.
	endlessDebounce = "{lifecycleDebounceMs: 3600000}"
	newRevision     = `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`
)

// lingering is the service gw with three gateways. Their pods stay in the pre-stop wait until the test ends them.
type lingering struct {
	*env.Env
	// since is the last request to a gateway before the test began.
	since uint64
}

func startLingering(t *testing.T, namespace, monitor, service string) *lingering {
	t.Helper()
	s := &lingering{Env: shared.In(t, namespace), since: shared.Fleet.Requests().Last()}
	s.Apply(env.Monitor("gw", monitor))
	s.Apply(service)
	s.Ready("gw")
	s.Eventually("the gateways run", func() bool { return len(shared.Fleet.ServiceInstances(namespace, "gw")) == 3 })
	s.Kubectl("annotate", "pods", "--all", keepTerminating+"=true")
	t.Cleanup(func() {
		shared.CheckLog(t)
		if !t.Failed() {
			s.Delete("dp/gw", "dpm/gw") // Other tests count the requests to gateways.
			s.Until("the pods are released", func() error {
				_, err := s.TryKubectl("", "annotate", "pods", "--all", keepTerminating+"-")
				return err
			})
		}
	})
	return s
}

// actions returns the bodies of the actions that the gateways have accepted, by pod.
func (s *lingering) actions() map[string][]string {
	accepted := map[string][]string{}
	for _, request := range shared.Fleet.Requests().Since(s.since) {
		pod, isOurs := strings.CutPrefix(request.Instance, s.Namespace+"/")
		if isOurs && request.Method == http.MethodPost && request.Status/100 == 2 {
			accepted[pod] = append(accepted[pod], request.Body)
		}
	}
	return accepted
}

const quiesceAction = `{"QuiesceDP":{"timeout":60}}`

// awaitQuiesced waits until the gateways of terminating pods are quiesced.
func (s *lingering) awaitQuiesced(pods ...string) {
	s.Helper()
	for _, pod := range pods {
		s.Eventually(pod+" is quiesced", func() bool { return slices.Contains(s.actions()[pod], quiesceAction) })
		assert.NotNil(s, s.There("pod/"+pod).GetDeletionTimestamp())
	}
}

func TestEveryTerminatingGatewayIsQuiescedOnce(t *testing.T) {
	t.Parallel()
	update := func(s *lingering) { s.Patch("dp/gw", newRevision) }
	for name, test := range map[string]struct {
		spec      string
		terminate func(*lingering)
		pods      []string
	}{
		"rolling-update": {"", update, []string{"gw-2"}},
		"gated-update":   {"rolloutGate: {}", update, []string{"gw-2"}},
		"deletion":       {"", func(s *lingering) { s.Delete("pod/gw-0", "pod/gw-1") }, []string{"gw-0", "gw-1"}},
		"eviction": {"", func(s *lingering) {
			s.Until("the eviction is allowed", func() error {
				_, err := s.TryKubectl(`{"apiVersion":"policy/v1","kind":"Eviction","metadata":{"name":"gw-1"}}`,
					"create", "--raw=/api/v1/namespaces/"+s.Namespace+"/pods/gw-1/eviction", "--filename=-")
				return err
			})
		}, []string{"gw-1"}},
		"scale-down": {"", func(s *lingering) { s.Patch("dp/gw", `{"spec":{"replicas":2}}`) }, []string{"gw-2"}},
		"hibernation": {"", func(s *lingering) {
			s.Patch("dp/gw", `{"metadata":{"annotations":{"`+datapower.HibernateAnnotation+`":"true"}}}`)
		}, []string{"gw-0", "gw-1", "gw-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// The gateways have a peering that is not monitored, so the operator must send no other action.
			s := startLingering(t, "quiesce-"+name, endlessDebounce, env.Peered("gw", 1, shortPreStop, test.spec))
			test.terminate(s)
			s.awaitQuiesced(test.pods...)
			want := map[string][]string{}
			for _, pod := range test.pods {
				want[pod] = []string{quiesceAction}
				assert.Contains(t, s.There("pod/" + pod).GetAnnotations()[datapower.GatewayAnnotation], "certificate")
			}
			assert.Equal(t, want, s.actions())
		})
	}
}

func TestAPrimaryIsSwitchedOverBeforeItsGatewayIsQuiesced(t *testing.T) {
	t.Parallel()
	s := startLingering(t, "quiesce-primary", "{lifecycleDebounceMs: 3600000, monitorGatewayPeering: true}",
		env.Peered("gw", 1))
	fleettest.WaitHealed(s, shared.Fleet, s.Namespace, "gw", 3, s.Patience)
	member := shared.Fleet.Instance(s.Namespace, "gw-0").Member("apiconnect", "peering-0")
	require.True(t, member.IsPrimary())
	s.Delete("pod/gw-0")
	s.awaitQuiesced("gw-0")
	assert.False(t, member.IsPrimary())
}

func TestAGatewayWithAnotherCertificateGetsNoPasswordWhenItTerminates(t *testing.T) {
	t.Parallel()
	s := startLingering(t, "quiesce-trust", "{lifecycleDebounceMs: 1000}", env.Peered("gw", 0, shortPreStop))
	s.Kubectl("annotate", "dpm", "gw", datapower.InspectAnnotation+"=now")
	s.Becomes("dp/gw", ".status.firmware[*].pods", `["gw-0","gw-1","gw-2"]`)
	shared.Fleet.Instance(s.Namespace, "gw-0").SetFaults(gateway.Faults{WrongCertificate: true})
	before := shared.Fleet.Requests().Last()
	s.Delete("pod/gw-0")
	s.Eventually("the operator gives up", func() bool {
		return slices.ContainsFunc(strings.Split(s.Program("sidecar").Log(0), "\n"), func(line string) bool {
			return strings.Contains(line, s.Namespace) && strings.Contains(line, datapower.ReasonCertificateChanged)
		})
	})
	for _, request := range shared.Fleet.Requests().Since(before) {
		assert.NotEqual(t, s.Namespace+"/gw-0", request.Instance, request.Path)
	}
}
