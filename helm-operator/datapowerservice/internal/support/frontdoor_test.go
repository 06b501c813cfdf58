// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/support"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

var (
	running  = rolloutstate.Use{Name: "old", Ready: 2}
	starting = rolloutstate.Use{Name: "new"}
)

// door renders a Service. spec has further fields, and each port is "number target fields".
func door(t *testing.T, spec string, ports ...string) *unstructured.Unstructured {
	t.Helper()
	var list []string
	for _, port := range ports {
		parts := strings.SplitN(port+" ", " ", 3)
		const format = "{name: p%[1]s, port: %[1]s, targetPort: %s, %s}"
		list = append(list, fmt.Sprintf(format, parts[0], parts[1], parts[2]))
	}
	return object(t, "Service", "spec: {selector: {app: gw}, ports: ["+strings.Join(list, ",")+"], "+spec+"}")
}

func specOf(t *testing.T, objects map[string]*unstructured.Unstructured) corev1.ServiceSpec {
	t.Helper()
	var s corev1.Service
	require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(objects["Service"].Object, &s))
	return s.Spec
}

// summary prints the node port, number, target and protocol of each port, and then the selected revision.
func summary(spec corev1.ServiceSpec) (text string) {
	for _, port := range spec.Ports {
		text += fmt.Sprintf("%d>%d>%s", port.NodePort, port.Port, port.TargetPort.String())
		if port.AppProtocol != nil {
			text += "/" + *port.AppProtocol
		}
		text += " "
	}
	return text + spec.Selector["controller-revision-hash"]
}

func TestClientsOfTheOldGatewaysKeepTheirNodePortAndTheirProtocol(t *testing.T) {
	const web = "80 8080 nodePort: 30080, appProtocol: http"
	for name, c := range map[string]struct {
		spec  string
		ports []string
		open  lint.Ports
		// before and after describe the Service while no new gateway is ready, and when most are.
		before, after string
	}{
		"the listener moves and gets TLS": {
			"type: NodePort", []string{"80 8443 nodePort: 30080, appProtocol: https"}, listening(8443),
			"30080>80>8080/http old", "30080>80>8443/https new",
		},
		"the listener gets TLS on the same port": {
			"type: NodePort", []string{"80 8080 nodePort: 30080, appProtocol: https"}, listening(8080),
			"30080>80>8080/http old", "30080>80>8080/https new",
		},
		"plain HTTP is no longer named": {
			"type: NodePort", []string{"80 8080 nodePort: 30081"}, listening(8080), "30081>80>8080 ", "30081>80>8080 ",
		},
		"the node port moves to a new listener": {
			"type: NodePort", []string{"443 8443 nodePort: 30080"}, listening(8443),
			"30080>80>8080/http old", "30080>443>8443 new",
		},
		"the node port leaves a port that stays": {
			"type: NodePort", []string{"80 8080", "443 8443 nodePort: 30080"}, listening(8080, 8443),
			"30080>80>8080 ", "30080>80>8080 ",
		},
		"a new node port is reserved until its listener comes": {
			"type: NodePort", []string{web, "443 8443 nodePort: 30443"}, listening(8080, 8443),
			"30080>80>8080/http 30443>443>no-listener ", "30080>80>8080/http 30443>443>no-listener ",
		},
		"the type allows no node port": {
			"type: ClusterIP", []string{"443 8443"}, listening(8443), "0>80>8080/http old", "0>443>8443 new",
		},
	} {
		t.Run(name, func(t *testing.T) {
			old := newRevision(t, running, listening(8080), support.Needs{}, door(t, "type: NodePort", web))
			desired := newRevision(t, starting, c.open, old.needs, door(t, c.spec, c.ports...))
			assert.Equal(t, c.before, summary(specOf(t, arranged(t, desired, old))))
			desired.use.Ready = 3
			assert.Equal(t, c.after, summary(specOf(t, arranged(t, desired, old))))
		})
	}
}

func TestAProtocolThatArrivesBeforeItsListenerWaitsWithItsTarget(t *testing.T) {
	plain, secure := door(t, "", "80 8080"), door(t, "", "80 8443 appProtocol: https")
	first := newRevision(t, running, listening(8080), support.Needs{}, plain)
	early := newRevision(t, running, lint.Ports{Open: []int32{8080}, Unserved: []int32{8443}}, first.needs, secure)
	assert.Equal(t, "0>80>8080 ", summary(specOf(t, arranged(t, early))))

	trusted := newRevision(t, running, lint.Ports{Open: []int32{8080}}, first.needs, secure)
	moved := newRevision(t, starting, lint.Ports{Open: []int32{8443}}, trusted.needs, secure)
	assert.Equal(t, "0>80>8080 old", summary(specOf(t, arranged(t, moved, trusted))))
}

// randomRevision has up to three ports with different node ports. Its gateways speak what its ports name.
func randomRevision(t *testing.T, random *rand.Rand, name string) (revision, map[int32]string) {
	t.Helper()
	var ports []string
	protocols, nodePorts := map[int32]string{}, random.Perm(4)
	open := lint.Ports{IsComplete: random.IntN(2) == 0}
	for i, number := range random.Perm(3)[:1+random.IntN(3)] {
		target := 8080 + random.Int32N(3)
		if protocols[target] == "" {
			protocols[target], open.Open = []string{"http", "https"}[random.IntN(2)], append(open.Open, target)
		}
		ports = append(ports, fmt.Sprintf("%d %d appProtocol: %s, nodePort: %d",
			number+1, target, protocols[target], nodePorts[i]*10001))
	}
	use := rolloutstate.Use{Name: name, Ready: random.IntN(3)}
	return newRevision(t, use, open, support.Needs{}, door(t, "type: NodePort", ports...)), protocols
}

func TestNoNodePortIsUsedTwiceAndNoGatewayGetsAProtocolThatItDoesNotSpeak(t *testing.T) {
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		desired, newProtocols := randomRevision(t, random, "new")
		old, oldProtocols := randomRevision(t, random, "old")
		spec := specOf(t, arranged(t, desired, old))
		selected, used := spec.Selector["controller-revision-hash"], []string(nil)
		for _, port := range spec.Ports {
			keys := []string{port.Name}
			if port.NodePort != 0 {
				keys = append(keys, fmt.Sprint(port.NodePort))
			}
			for _, key := range keys {
				require.NotContains(t, used, key, "seed %d: %s", seed, summary(spec))
			}
			used = append(used, keys...)
			for name, protocols := range map[string]map[int32]string{"new": newProtocols, "old": oldProtocols} {
				if spoken := protocols[port.TargetPort.IntVal]; spoken != "" && (selected == "" || selected == name) {
					require.Equal(t, spoken, *port.AppProtocol, "seed %d, %s: %s", seed, name, summary(spec))
				}
			}
		}
	}
}

func TestTheNewestSourceRangesHoldWhileTheServiceIsKeptForOldGateways(t *testing.T) {
	const narrow = "type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]"
	old := newRevision(t, running, listening(8080), support.Needs{}, door(t, "type: LoadBalancer", "80 8080"))
	desired := newRevision(t, starting, listening(8443), old.needs, door(t, narrow, "443 8443"))
	for range 3 { // Later changes remove spec.expose.
		spec := specOf(t, arranged(t, desired, old))
		assert.Equal(t, []string{"10.0.0.0/8"}, spec.LoadBalancerSourceRanges)
		assert.Equal(t, "0>80>8080 old", summary(spec))
		desired = newRevision(t, starting, listening(8443), desired.needs)
	}
	assert.NotContains(t, arranged(t, desired), "Service")
}

func TestAServiceWithANodePortIsWrittenFirst(t *testing.T) {
	policy, client := object(t, "NetworkPolicy", ""), door(t, "type: NodePort", "80 8080 nodePort: 1")
	r := newRevision(t, running, listening(8080), support.Needs{}, policy, client)
	objects, err := support.Arrangement{}.Apply(slices.Clone(r.rendered), "gw", r.needs)
	require.NoError(t, err)
	assert.Equal(t, []*unstructured.Unstructured{client, policy}, objects)
}
