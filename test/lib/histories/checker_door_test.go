// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

var (
	shop = histories.Publication{Host: "shop", Kind: histories.Ingress}
	web  = histories.Entry{Port: histories.Port{Name: "web", Number: 80, Target: 8080}, Publication: shop}
	// secure replaces web under the same host.
	secure = histories.Entry{
		Port: histories.Port{Name: "secure", Number: 443, Target: 8443, AppProtocol: "https"}, Publication: shop,
	}
	alias = histories.Entry{Port: histories.Port{Name: "alias", Number: 81, Target: 8080}}

	second  = histories.Version{Name: "second", Gated: true, Listeners: "8080/http", PullSecret: "key"}
	third   = histories.Version{Name: "third", Gated: true, Listeners: "8080/http", PullSecret: "key"}
	withTLS = histories.Version{Name: "tls", Gated: true, Listeners: "8080/http 8443/https", PullSecret: "key"}
)

func unpublished(entry histories.Entry) histories.Entry { return histories.Entry{Port: entry.Port} }

func (s *scene) expose(entries ...histories.Entry) { s.Expose(entries) }

func (s *scene) target(port int) { s.Ports[0].Target = port }

// deploy puts the objects of some entries into the view.
func (s *scene) deploy(entries ...histories.Entry) {
	s.Ports, s.Hosts = nil, nil
	for _, entry := range entries {
		s.Ports = append(s.Ports, entry.Port)
		if entry.Host != "" {
			s.Hosts = append(s.Hosts, histories.Host{Publication: entry.Publication, Backend: entry.Number})
		}
	}
}

// serve lets both pods run a version, and lets the entries answer.
func (s *scene) serve(version histories.Version, entries ...histories.Entry) {
	s.Desire(version)
	s.start(1, version, true)
	s.start(0, version, true)
	s.expose(entries...)
	s.deploy(entries...)
	s.watch(1)
}

func (s *scene) try(version histories.Version) {
	s.Desire(version)
	s.startCanary(version)
}

func (s *scene) startCanary(version histories.Version) {
	s.start(1, version, false)
	s.Selected = []int{0}
}

// doorCases has changes of a service that serves the entry web, under the first rule that they violate.
type doorCases map[string]map[string]func(*scene)

func (cases doorCases) check(t *testing.T) {
	for rule, changes := range cases {
		for name, change := range changes {
			s := newScene()
			s.serve(stable, web)
			change(s)
			s.watch(5)
			assert.Equal(t, rule, append(s.Violations(), histories.Violation{})[0].Rule, name)
		}
	}
}

func TestEachDesiredPortAndHostKeepsAnEndpoint(t *testing.T) {
	doorCases{
		"address-lost": {
			"a lost Ingress": func(s *scene) { s.Hosts = nil },
			"a second port":  func(s *scene) { s.serve(stable, web, alias); s.deploy(web) },
			"a failed move":  func(s *scene) { s.try(withTLS); s.expose(secure); s.deploy(secure); s.Selected = nil },
		},
		"dangling-host":       {"an early Ingress": func(s *scene) { s.Hosts[0].Backend = 443 }},
		"address-not-exposed": {"an ignored entry": func(s *scene) { s.expose(web, alias) }},
		"wrong-port":          {"an early port": func(s *scene) { s.deploy(web, unpublished(secure)) }},
		"": {
			"a move that is held back": func(s *scene) { s.try(withTLS); s.expose(secure) },
			"a finished move":          func(s *scene) { s.serve(withTLS, secure); s.Undone() },
			"no ready gateway":         func(s *scene) { s.PodReady(0, false); s.PodReady(1, false) },
			"an abandoned port": func(s *scene) {
				s.serve(withTLS, web, unpublished(secure))
				s.Desire(second)
				s.Abandon()
				s.serve(second, web, unpublished(secure))
			},
			"an old gateway that leads again": func(s *scene) {
				s.serve(withTLS, secure)
				s.OperatorRuns(true)
				s.start(0, stable, true)
				s.deploy(web)
			},
		},
	}.check(t)
}

func TestEachEndpointSpeaksTheProtocolThatItIsSent(t *testing.T) {
	doorCases{
		"wrong-protocol": {
			"appProtocol":    func(s *scene) { s.Ports[0].AppProtocol = histories.HTTPS },
			"a TLSRoute":     func(s *scene) { s.Hosts[0].Kind = histories.TLSRoute },
			"passthrough":    func(s *scene) { s.Hosts[0].Termination = histories.Passthrough },
			"reencrypt":      func(s *scene) { s.Hosts[0].Termination = histories.Reencrypt },
			"edge":           func(s *scene) { s.serve(withTLS, secure); s.Hosts[0].Termination = histories.Edge },
			"no appProtocol": func(s *scene) { s.serve(withTLS, secure); s.Ports[0].AppProtocol = "" },
		},
		"": {
			"TLS to HTTPS":    func(s *scene) { s.serve(withTLS, secure); s.Hosts[0].Kind = histories.TLSRoute },
			"a direct client": func(s *scene) { s.serve(withTLS, unpublished(secure)); s.Ports[0].AppProtocol = "" },
		},
	}.check(t)
}

func TestWhatTheUserWithdrawsGoesUnlessItsReplacementIsHeldBack(t *testing.T) {
	successor := secure
	successor.Name, successor.Host = web.Name, "other"
	doorCases{
		"host-not-withdrawn": {
			"at rest":           func(s *scene) { s.expose(unpublished(web)) },
			"beside a new port": func(s *scene) { s.try(withTLS); s.expose(unpublished(web), unpublished(secure)) },
			"a bare successor":  func(s *scene) { s.try(withTLS); s.expose(unpublished(successor)) },
		},
		"port-not-withdrawn": {
			"at rest": func(s *scene) { s.deploy(web, alias) },
			"a listener that closes": func(s *scene) {
				s.serve(withTLS, web, unpublished(secure))
				s.try(second)
				s.expose(web)
			},
		},
		"": {
			"a successor with a host": func(s *scene) { s.try(withTLS); s.expose(successor) },
			"an invalid spec":         func(s *scene) { s.expose(alias); s.Invalid = true },
		},
	}.check(t)
}

func TestTheServiceSelectsExactlyTheAdmittedPods(t *testing.T) {
	install := func(requests bool) func(*scene) {
		return func(s *scene) {
			s.Checker = histories.NewChecker(histories.Shape{Replicas: 2, Gate: true, Requests: requests}, time.Second)
			s.Desire(stable)
			s.expose(web)
			s.start(0, stable, false)
		}
	}
	mixed := func(selected ...int) func(*scene) {
		return func(s *scene) {
			s.Desire(second)
			s.start(1, second, true)
			s.Desire(third)
			s.start(2, third, false)
			s.Selected = selected
		}
	}
	doorCases{
		"unverified-member": {
			"an unready canary":             func(s *scene) { s.try(second); s.Selected = []int{0, 1} },
			"an installation with requests": install(true),
		},
		"excluded-by-trial": {"one of two admitted versions": mixed(1)},
		"admitted-excluded": {"a selector that stays": func(s *scene) { s.try(second); s.PodReady(1, true) }},
		"": {
			"a narrow selector":                func(s *scene) { s.try(second) },
			"a stable pod that starts":         func(s *scene) { s.start(1, stable, false) },
			"different listeners":              func(s *scene) { s.try(moved); s.PodReady(1, true) },
			"several admitted versions":        mixed(0, 1, 2),
			"an installation without requests": install(false),
		},
	}.check(t)
}
