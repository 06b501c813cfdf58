// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package fleet_test measures how long the change of one shared Secret takes to reach all gateways of many services,
// with and without the rollout gate. Run it with make bench-fleet.
//
// Each of the two runs has a new cluster, both containers with the webhooks, and the same services in one namespace.
// Only spec.rolloutGate differs. The time ends when all pods are ready with the new revision. The control plane, the
// simulated gateways and the benchmark share the machine with the operator. The clients of kube-controller-manager
// and kube-scheduler may send 500 requests a second, so their default limits of 20 and 50 do not hide the operator.
package fleet_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var (
	services = flag.Int("services", 100, "number of services")
	bootTime = flag.Duration("boot", 30*time.Second, "time from the start of a container until it serves, such as 5s")
	stopTime = flag.Duration("stop", 20*time.Second, "time for which a pod terminates, as in the chart's preStop hook")
	audited  = flag.Bool("requests", false, "list the requests by verb and kind, from an audit log")
)

const (
	replicas = 3
	gate     = "rolloutGate: {requests: [{name: greeting, port: 8443, tls: {}, expect: {bodyContains: hello}}]}"
	// passes is how often a canary has to pass its request.
	passes = 2
)

func BenchmarkASharedSecretChanges(b *testing.B) {
	if *services < 1 {
		b.Fatalf("-services is %d. Set it to 1 or more.", *services)
	}
	if *bootTime < 0 || *stopTime < 0 {
		b.Fatalf("-boot is %s and -stop is %s. Set both to 0s or more.", *bootTime, *stopTime)
	}
	var plain, gated time.Duration
	b.Run("without-gate", func(b *testing.B) {
		f := newFleet(b)
		plain = measure(b, f)
		for name, count := range f.requestsByService() {
			require.Zero(b, count, "requests to the gateways of %s", name)
		}
	})
	b.Run("with-gate", func(b *testing.B) {
		f := newFleet(b, gate)
		gated = measure(b, f)
		for name, count := range f.requestsByService() {
			require.GreaterOrEqual(b, count, passes, "requests to the new gateways of %s", name)
		}
		if plain > 0 {
			b.ReportMetric(gated.Seconds()/plain.Seconds(), "ratio")
		}
	})
}

// measure renews the shared certificate, and returns the time until all pods are ready with a new revision. The
// reported CPU times and requests are those of the change. The peak memory includes the installation.
func measure(b *testing.B, f *fleet) time.Duration {
	b.Helper()
	if *audited {
		defer f.listRequests(f.Now())
	}
	old, before, begin := f.revisions(), f.usage(), time.Now()
	certificate := f.storeCertificate()
	f.awaitReplacement(old)
	took := time.Since(begin)
	f.awaitRest()
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(took.Seconds(), "change-s")
	for name, after := range f.usage() {
		b.ReportMetric(after.cpuSeconds-before[name].cpuSeconds, name+"-CPU-s")
		b.ReportMetric(after.requests-before[name].requests, name+"-requests")
		b.ReportMetric(after.peakMiB, name+"-peak-MiB")
	}
	require.Equal(b, replicas**services, f.kubelet.replaced(), "each pod is replaced once")
	f.requirePresented(certificate)
	return took
}

func serviceName(index int) string { return fmt.Sprintf("gw%04d", index) }
