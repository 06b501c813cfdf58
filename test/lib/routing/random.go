package routing

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// A random world has several groups of objects. The paths of each group have their own prefix, so that the objects of
// one group meet often, and one step can change all groups.
const (
	groups = 5
	steps  = 5
	// changesPerGroup is the number of changes of one group in one step.
	changesPerGroup = 2
	// ChangesPerWorld is the number of random changes of APIs and foreign VirtualServices in one world.
	ChangesPerWorld = groups * steps * changesPerGroup
)

// randomGateways all fit randomPorts.
var (
	randomPorts    = append(slices.Clone(standardPorts), port("https-2", 9443, 9443))
	randomGateways = []string{
		canvasGateway,
		canvasGateway,
		gateway(plain(80, "*")),
		gateway(secure(8443, "*")), // the port of the pod, and not that of the Service
		gateway(secure(9443, "*"), plain(80, "*")),
		gateway(secure(443, "a.example.com")),
		gateway(secure(443, "a.example.com"), secure(443, "b.example.com")),
		gateway(secure(443, "*.example.com"), plain(80, "*")),
		gateway(secure(443, "$a/*"), plain(80, "$b/*")),
	}
)

// neighbours are Gateways that select the same pod as the world's Gateway.
var neighbours = []string{
	gatewayFor("gw/neighbour", "$gw", plain(80, "*")),
	gatewayFor("gw/neighbour", "$gw", secure(443, "b.example.com")),
	gatewayFor("gw/neighbour", "$gw", secure(443, "*.example.com"), plain(80, "a.example.com")),
}

type dice struct {
	*rand.Rand
	// gateways are the Gateways that fit the world's load balancer.
	gateways []string
}

func (d dice) pick(choices ...string) string { return choices[d.IntN(len(choices))] }

// oneIn is true in one of n throws.
func (d dice) oneIn(n int) bool { return d.IntN(n) == 0 }

// Random returns the world of a seed.
func Random(seed uint64) World {
	d := dice{rand.New(rand.NewPCG(seed, 0)), randomGateways}
	w := World{Name: fmt.Sprintf("seed-%d", seed), ports: randomPorts, Steps: make([][]string, steps)}
	for _, setting := range []string{"HOSTFROMSPEC=true", "SEGMENTSAFEPREFIX=false", "CORS=false"} {
		if d.oneIn(2) {
			w.settings = append(w.settings, setting)
		}
	}
	if d.oneIn(3) {
		w.settings = append(w.settings, "PUBLICHOSTNAME=a.example.com")
	}
	if d.oneIn(8) {
		w.settings, w.endsTLS = append(w.settings, "PUBLICSCHEME=https"), map[int32]int32{443: 443}
		w.ports = []corev1.ServicePort{port("http2", 80, 8080), port("https", 443, 8080)}
		d.gateways = []string{gateway(plain(80, "*")), gateway(plain(80, "a.example.com"))}
	}
	w.Steps[0] = append(services(), d.pick(d.gateways...))
	for step := range w.Steps {
		for group := range groups * changesPerGroup {
			w.Steps[step] = append(w.Steps[step], d.change(group%groups))
		}
		if step > 0 && d.oneIn(2) {
			w.Steps[step] = append(w.Steps[step], d.sharedChange(step))
		}
	}
	return w
}

// change creates, changes or deletes an object of a group. The name decides whether the object exists already.
func (d dice) change(group int) string {
	prefix := fmt.Sprintf("/g%d", group)
	name := func(choices ...string) string {
		return fmt.Sprintf("%s/g%d-%s", d.pick("a", "a", "b"), group, d.pick(choices...))
	}
	switch throw := d.IntN(20); {
	case throw < 13:
		return d.api(name("k", "m", "o"), prefix)
	case throw < 16:
		return d.foreign(name("f", "x"), prefix) // Istio orders by name within a second, so one name is before "k"
	case throw < 19:
		return deletion(odaV1, "ExposedAPI", name("k", "m", "o"))
	}
	return deletion(istioV1, "VirtualService", name("f", "x"))
}

// sharedChange changes something that all groups depend on.
func (d dice) sharedChange(step int) string {
	return d.pick(
		d.pick(d.gateways...),
		d.pick(neighbours...),
		d.pick(deletion("v1", "Service", "a/two"), alias("a/two", privateHost)),
		api(d.pick("a", "b")+fmt.Sprintf("/root-%d", step), "/", "one:8080"),
		foreign("b/root", d.pick("*", "a.example.com", "*.example.com"), "uri: {prefix: /}"),
	)
}

func (d dice) path(prefix string) string {
	return prefix + d.pick("/crew", "/crew", "/crew/", "/crew/metrics", "/crew/metrics", "/crews", "/shop", "/Shop",
		"/crew/Metrics")
}

func (d dice) api(object, prefix string) string {
	target := d.pick("one:8080", "one:8080", "one:9090", "two:8080")
	if d.oneIn(10) {
		target = d.pick("alias:8080", "missing:8080", "one:7070")
	}
	var fields []string
	if d.oneIn(3) {
		fields = append(fields, "hostname: "+d.pick("a.example.com", "a.example.com", "b.example.com"))
	}
	if d.oneIn(2) {
		fields = append(fields, "CORS: {enabled: true"+d.pick("",
			", allowOrigins: 'https://shop.example.com'",
			", allowOrigins: 'https://admin.example.com', allowCredentials: true",
			", handlePreflightRequests: {enabled: true, allowMethods: PUT, maxAge: 0}")+"}")
	}
	if d.oneIn(4) {
		fields = append(fields, d.pick(needsKey, isInternal))
	}
	return api(object, d.path(prefix), target, fields...)
}

func (d dice) foreign(object, prefix string) string {
	path := d.path(prefix)
	match := d.pick(
		"uri: {prefix: "+path+"}",
		"uri: {exact: "+path+"}",
		"uri: {regex: '"+d.pick(path, path+".*", path+"/.+", prefix+"/[a-z]+")+"'}",
		"uri: {prefix: "+path+"}, port: "+d.pick("443", "443", "80"),
		"uri: {"+d.pick("prefix", "exact")+": "+strings.ToUpper(path)+"}, ignoreUriCase: true",
		"uri: {prefix: "+path+"}, headers: {x-canary: {exact: 'yes'}}",
	)
	host := "*"
	if d.oneIn(6) {
		host = d.pick("a.example.com", "b.example.com", "*.example.com")
	}
	binding := "gateways: [$gateway]"
	if d.oneIn(3) {
		binding = d.pick("gateways: [$gw/neighbour]", binding+", exportTo: [.]", binding+", exportTo: [$gw]")
	}
	return foreignOn(binding, object, host, match)
}

const privateHost = privateService + ".$b.svc.cluster.local"

// services returns the Services that the APIs and foreign VirtualServices of a world can use.
func services() []string {
	manifests := []string{service("b/" + privateService)}
	for _, tenant := range []string{"a/", "b/"} {
		manifests = append(manifests,
			service(tenant+"one"), service(tenant+"two"), service(tenant+"other"), alias(tenant+"alias", privateHost))
	}
	return manifests
}
