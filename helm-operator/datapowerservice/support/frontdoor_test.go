// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
)

const (
	ingress    = "ingress: {host: shop.example}"
	tlsIngress = "ingress: {host: shop.example, annotations: {route.openshift.io/termination: passthrough}}"
	route      = "route: {parentRefs: [{name: public}], hostnames: [shop.example]}"
	tlsRoute   = "route: {parentRefs: [{name: public}], hostnames: [shop.example], passthrough: true}"
)

// change is an edit of a service whose gateways listen on the ports 8080 and 9000.
type change struct {
	from, to string
	open     lint.Ports
	// before and after describe the objects while no new gateway is ready, and when most are.
	before, after string
}

func runChanges(t *testing.T, changes map[string]change) {
	t.Helper()
	for name, c := range changes {
		t.Run(name, func(t *testing.T) {
			old := newRevision(t, running, listening(8080, 9000), c.from)
			desired := newRevision(t, starting, c.open, c.to, old.needs)
			assert.Equal(t, c.before, summary(t, desired, old))
			desired.use.Ready = 3
			assert.Equal(t, c.after, summary(t, desired, old))

			rendered, err := desired.render(nil)
			require.NoError(t, err)
			assert.ElementsMatch(t, rendered, arranged(t, desired), "in the end, the objects are those of the chart")
		})
	}
}

func TestAnEntryIsHeldBackWithItsIngressAndItsRoute(t *testing.T) {
	web, routed := door("", "80 8080 "+ingress), door("", "80 8080 "+route)
	runChanges(t, map[string]change{
		"a host moves to a second listener": {
			web, door("", "443 8443 "+ingress), listening(8080, 8443),
			"80>8080 Ingress:gw-p80", "80>8080 Ingress:gw-p80",
		},
		"a host leaves a port that stays": {
			web, door("", "80 8080", "443 8443 "+ingress), listening(8080, 8443),
			"80>8080 Ingress:gw-p80", "80>8080 Ingress:gw-p80",
		},
		"an unrelated entry replaces the port": {
			web, door("", "443 8443"), listening(8443), "80>8080 Ingress:gw-p80 old", "443>8443 new",
		},
		"the listener moves and gets TLS": {
			web, door("", "80 8443 appProtocol: https, "+tlsIngress), listening(8443),
			"80>8080 Ingress:gw-p80 old", "80>8443/https Ingress:gw-p80/passthrough new",
		},
		"only an annotation announces TLS": {
			web, door("", "80 8080 "+tlsIngress), listening(8080),
			"80>8080 Ingress:gw-p80 old", "80>8080 Ingress:gw-p80/passthrough new",
		},
		"only the route's kind announces TLS": {
			routed, door("", "80 8080 "+tlsRoute), listening(8080),
			"80>8080 HTTPRoute:gw-p80 old", "80>8080 TLSRoute:gw-p80 new",
		},
		"a route replaces the Ingress during a move": {
			web, door("", "80 8081 "+route), listening(8081),
			"80>8080 Ingress:gw-p80 old", "80>8081 HTTPRoute:gw-p80 new",
		},
		"a new Ingress waits for its port": {
			door("", "80 8080"), door("", "80 8080", "443 8443 "+ingress), listening(8080, 8443), "80>8080", "80>8080",
		},
		"an old listener is exposed at once": {
			door("", "80 8080"), door("", "80 8080", "90 9000"), listening(8080, 9000),
			"80>8080 90>9000", "80>8080 90>9000",
		},
		"the deprecated chart value moves a port": {
			"service: {enabled: true, ports: [{port: 80, targetPort: 8080}]}",
			"service: {enabled: true, ports: [{port: 80, targetPort: 8081}]}", listening(8081),
			"80>8080 old", "80>8081 new",
		},
	})
}

func TestWhatTheUserWithdrawsGoesAtOnce(t *testing.T) {
	web, two := door("", "80 8080 "+ingress+", "+route), door("", "80 8080", "90 9000 "+route)
	runChanges(t, map[string]change{
		"a host while another port waits": {
			web, door("", "80 8080", "443 8443"), listening(8080, 8443), "80>8080", "80>8080",
		},
		"the route of a waiting port": {
			web, door("", "80 8081 "+ingress), listening(8081),
			"80>8080 Ingress:gw-p80 old", "80>8081 Ingress:gw-p80 new",
		},
		"a port":                         {two, door("", "80 8080"), listening(8080, 9000), "80>8080", "80>8080"},
		"a port with its listener":       {two, door("", "80 8080"), listening(8080), "80>8080", "80>8080"},
		"a port while another one moves": {two, door("", "80 8081"), listening(8081), "80>8080 old", "80>8081 new"},
		"the whole Service":              {two, "", listening(8081), "", ""},
	})
}

func TestClientsOfTheOldGatewaysKeepTheirNodePortAndTheirProtocol(t *testing.T) {
	const web, nodes = "80 8080 nodePort: 30080, appProtocol: http", "type: NodePort"
	from := door(nodes, web)
	runChanges(t, map[string]change{
		"the listener moves and gets TLS": {
			from, door(nodes, "80 8443 nodePort: 30080, appProtocol: https"), listening(8443),
			"30080>80>8080/http old", "30080>80>8443/https new",
		},
		"the listener gets TLS on the same port": {
			from, door(nodes, "80 8080 nodePort: 30080, appProtocol: https"), listening(8080),
			"30080>80>8080/http old", "30080>80>8080/https new",
		},
		"plain HTTP is no longer named": {
			from, door(nodes, "80 8080 nodePort: 30081"), listening(8080), "30081>80>8080", "30081>80>8080",
		},
		"the node port moves to a new listener": {
			from, door(nodes, "443 8443 nodePort: 30080"), listening(8443),
			"30080>80>8080/http old", "30080>443>8443 new",
		},
		"the node port leaves a port that stays": {
			from, door(nodes, "80 8080", "443 8443 nodePort: 30080"), listening(8080, 8443),
			"30080>80>8080/http", "30080>80>8080/http",
		},
		"a new node port is reserved until its listener comes": {
			from, door(nodes, web, "443 8443 nodePort: 30443"), listening(8080, 8443),
			"30080>80>8080/http 30443>443>no-listener", "30080>80>8080/http 30443>443>no-listener",
		},
		"a waiting entry keeps its node port, and the new one is reserved": {
			from, door(nodes, "80 8443 nodePort: 30443"), listening(8443),
			"30080>80>8080/http 30443>30443>no-listener old", "30443>80>8443 new",
		},
		"the user may have named the node port that Kubernetes chose": {
			door(nodes, "80 8080"), door(nodes, "80 8443 nodePort: 31000"), listening(8443),
			"80>8080 old", "31000>80>8443 new",
		},
		"the number of the reservation is taken": {
			from, door(nodes, "80 8443 nodePort: 30443", "30443 9000"), listening(8443, 9000),
			"30080>80>8080/http 30443>9000 30443>30444>no-listener old", "30443>80>8443 30443>9000 new",
		},
		"the type allows no node port": {
			from, door("type: ClusterIP", "443 8443"), listening(8443), "80>8080/http old", "443>8443 new",
		},
	})
}

func TestAClosedListenerDoesNotSendTheOtherPortsToTheLastOldGateway(t *testing.T) {
	one, two := door("", "90 9000"), door("", "80 8080", "90 9000")
	closed := lint.Ports{Open: []int32{8080}, IsComplete: true, Unserved: []int32{9000}}
	runChanges(t, map[string]change{
		"one of two ports": {two, two, closed, "80>8080 90>9000 old", "80>8080 90>9000"},
		"the only port":    {one, one, closed, "90>9000 old", "90>9000 old"},
	})
}

func TestAnEntryThatArrivesBeforeItsListenerWaits(t *testing.T) {
	secure := door("", "80 8443 appProtocol: https, "+tlsIngress)
	first := newRevision(t, running, listening(8080), door("", "80 8080 "+ingress))
	early, trusted := first, first
	for range 2 { // A further deployment changes nothing.
		early = newRevision(t, running, lint.Ports{Open: []int32{8080}, Unserved: []int32{8443}}, secure, early.needs)
		assert.Equal(t, "80>8080 Ingress:gw-p80", summary(t, early))
		assert.Equal(t, []string{"port 80 of Service gw keeps the target 8080 until the gateways listen on 8443"},
			early.needs.Warnings)

		trusted = newRevision(t, running, lint.Ports{Open: []int32{8080}}, secure, trusted.needs)
		unrelated := newRevision(t, starting, lint.Ports{Open: []int32{8080, 99}}, secure, trusted.needs)
		assert.Equal(t, "80>8443/https Ingress:gw-p80/passthrough", summary(t, unrelated, trusted),
			"a custom image may open the port")
		moved := newRevision(t, starting, lint.Ports{Open: []int32{8443}}, secure, trusted.needs)
		assert.Equal(t, "80>8080 Ingress:gw-p80 old", summary(t, moved, trusted))
	}
}

func TestANewEntryWaitsForItsNewListenerAlthoughTheOldGatewaysMayOpenUnknownPorts(t *testing.T) {
	mayOpenMore := func(ports ...int32) lint.Ports { return lint.Ports{Open: ports} }
	both := door("", "80 8080", "82 8082")
	old := newRevision(t, running, mayOpenMore(8080), door("", "80 8080"))

	withListener := newRevision(t, starting, mayOpenMore(8080, 8082), both, old.needs)
	assert.Equal(t, "80>8080", summary(t, withListener, old))
	withListener.use.Ready = 3
	assert.Equal(t, "80>8080", summary(t, withListener, old), "an old gateway would refuse the clients of port 82")
	assert.Equal(t, "80>8080 82>8082", summary(t, withListener))

	onTrust := newRevision(t, starting, mayOpenMore(8080), both, old.needs)
	assert.Equal(t, "80>8080 82>8082", summary(t, onTrust, old), "a custom image may open the port")

	exposed := newRevision(t, running, mayOpenMore(8080), both, old.needs)
	inFiles := newRevision(t, starting, mayOpenMore(8080, 8082), both, exposed.needs)
	assert.Equal(t, "80>8080 82>8082", summary(t, inFiles, exposed), "the port already has clients")
}

func TestOnlyAnEditWithANewEntryReplacesWhatItRemoves(t *testing.T) {
	const web, admin, secure = "80 8080", "90 9000 " + ingress, "443 8443"
	for want, histories := range map[string][][][]string{
		"80>8080 90>9000 Ingress:gw-p90": {
			{{web, admin}, {web, secure}, {web, secure}},
			{{web, admin, secure}, {web, secure}}, // The entry came before its listener.
		},
		"81>8080 Ingress:gw-p81": { // The entry that stays is the one that was in effect, and not an earlier one.
			{{web}, {"81 8080 " + ingress}, {secure + " " + ingress}},
			{{"81 8080"}, {"81 8080 " + ingress}, {"81 8443 " + ingress}},
		},
		"80>8080": {
			{{web + " " + ingress}, {web}, {"80 8443 " + ingress}},
			{{web, admin}, {web, admin, secure}, {web, secure}},
			{{web, admin}, {web}, {web, secure}},
			{{web + " " + ingress}, {secure + " " + ingress}, {secure}},
		},
	} {
		for _, specs := range histories {
			ports := lint.Ports{Open: []int32{8080, 9000}, IsComplete: true, Unserved: []int32{8443}}
			old := newRevision(t, running, ports, door("", specs[0]...))
			desired := old
			for _, spec := range specs[1:] {
				before := desired.needs
				desired = newRevision(t, starting, listening(8080, 8443, 9000), door("", spec...), before)
				old.needs = old.needs.Follow(before, desired.needs)
			}
			assert.Equal(t, want, summary(t, desired, old), "%q", specs)
		}
	}
}

func TestAnOldTypoKeepsNoRemovedEntry(t *testing.T) {
	ports := lint.Ports{Open: []int32{8080}, Unserved: []int32{1}}
	first := newRevision(t, running, ports, door("", "80 8080", "81 1"))
	assert.Equal(t, "81>1", summary(t, newRevision(t, running, ports, door("", "81 1"), first.needs)))
}

func TestTheNewestSourceRangesHoldWhileAnEntryIsHeldBack(t *testing.T) {
	const narrow = "type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8]"
	old := newRevision(t, running, listening(8080), door("type: LoadBalancer", "80 8080"))
	desired := newRevision(t, starting, listening(8443), door(narrow, "443 8443"), old.needs)
	assert.Equal(t, []string{"10.0.0.0/8"}, arranged(t, desired, old).service(t).LoadBalancerSourceRanges)
	assert.Equal(t, "80>8080 old", summary(t, desired, old))
}

func TestAServiceWithANodePortIsWrittenFirst(t *testing.T) {
	applied := arranged(t, newRevision(t, running, listening(8080), door("type: NodePort", "80 8080 nodePort: 1")))
	assert.Equal(t, applied.get("Service", "gw"), applied[0].Object)
}

func TestTheFilesShowAChangeOfProtocolThatNoEntryNames(t *testing.T) {
	plain, secure := listening(8080, 8081), listening(8080, 8081, 8443)
	plain.Classes = map[int32]string{8080: "source-http", 8081: "source-http"}
	secure.Classes = map[int32]string{8080: "source-https", 8081: "source-https", 8443: "source-https"}
	for _, entry := range []string{"80 8080", "443 8081", "443 8443"} {
		old := newRevision(t, running, plain, door("", "80 8080"))
		desired := newRevision(t, starting, secure, door("", entry), old.needs)
		assert.Equal(t, "80>8080 old", summary(t, desired, old), entry)
	}
}
