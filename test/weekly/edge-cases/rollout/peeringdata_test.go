// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const ownPeering = "gateway-peering sessions\n  local-address eth0_ipv4_1\n  enable-ssl off\n# @PEERS@\nexit\n"

// startHandWrittenPair returns two ready gateways whose own file defines a peering.
func startHandWrittenPair(t *testing.T, namespace string, spec ...string) rollouttest.Peered {
	const domains = "domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [own]}}]"
	e := shared.In(t, namespace)
	e.Kubectl("create", "configmap", "own", "--from-literal=a.cfg="+ownPeering)
	return shared.WithEntry(rollouttest.Create(e, append(spec, "replicas: 2", domains)...))
}

func TestAnEditOfAHandWrittenPairWaitsForTheUsersChoice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		spec        []string
		isMonitored bool
	}{
		"monitored":       {nil, true},
		"gated-monitored": {[]string{rollouttest.Gated}, true},
		"allowed":         {nil, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startHandWrittenPair(t, "pair-"+name, c.spec...)
			s.Promotes(s.Desired())
			pods := s.UIDs("pod/gw-0", "pod/gw-1")
			const monitoring = `{"spec":{"monitorGatewayPeering":true}}`
			const allowance = "datapower.ibm.com/allow-peering-loss=true"
			revision := s.Change("dp/gw", rollouttest.NewEnv)
			s.Says("dp/gw", "Stalled", "True PeeringUnprotected",
				"kubectl patch dpm gw -n "+s.Namespace+" --type=merge -p '"+monitoring+"'",
				"kubectl annotate --overwrite dp gw -n "+s.Namespace+" "+allowance)
			s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
			assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))

			if !c.isMonitored {
				s.Kubectl("annotate", "--overwrite", "dp", "gw", allowance)
				s.Runs(revision)
				return
			}
			s.Kubectl("patch", "dpm", "gw", "--type=merge", "-p", monitoring)
			s.Runs(revision)
			s.Ready("gw")
			s.Shares("old", "new")
		})
	}
}

func TestARenewalOfAHandWrittenPairWaitsUntilTheOldCertificateExpiresSoon(t *testing.T) {
	t.Parallel()
	const notice, wait = 30 * 24 * time.Hour, time.Minute
	deadline := time.Now().Add(wait).UTC()
	old, oldKey := shapes.KeyPair(deadline.AddDate(-1, 0, 0), deadline.Add(notice))
	e := shared.In(t, "pair-renewal")
	e.Kubectl("create", "configmap", "own", "--from-literal=a.cfg="+ownPeering+shapes.Credentials)
	e.Kubectl("create", "secret", "generic", "tls", "--from-literal=tls.crt="+old, "--from-literal=tls.key="+oldKey)
	s := shared.WithEntry(rollouttest.Create(e, "replicas: 2",
		"domains: [{name: shop, dpApp: {config: [own]}, certs: [{certType: usrcerts, secret: tls}]}]"))
	s.Promotes(s.Desired())
	pods := s.UIDs("pod/gw-0", "pod/gw-1")

	revision := s.Change("secret/tls", rollouttest.TLSData(rollouttest.KeyPair(3*notice)))
	s.Says("dp/gw", "Stalled", "True PeeringUnprotected", "waits only until "+deadline.Format(time.RFC3339))
	time.Sleep(time.Until(deadline.Add(-wait / 10)))
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	s.Runs(revision)
}

func TestAPodWhoseRestartedContainerIsHeldIsReplacedAfterThePause(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "peering-held"), rollouttest.AnyTLS(), "replicas: 2")
	s.Says("dpm/gw", "PeeringHealthy", "True")
	s.Becomes("dpm/gw", ".status.gateways[0].peerings[0].primary", "true")
	pods := s.UIDs("pod/gw-0", "pod/gw-1")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	time.Sleep(env.Quiet) // The sidecar must see the pause before the restart.

	longAgo := time.Now().Add(-peeringstart.HoldTime).UTC().Format(time.RFC3339)
	s.PatchStatus("pod/gw-0", fmt.Sprintf(`{"status":{"containerStatuses":[{"name":"datapower","ready":false,`+
		`"started":false,"restartCount":1,"image":"i","imageID":"i","state":{"running":{"startedAt":%q}}}],`+
		`"conditions":[{"type":"Ready","status":"False"},{"type":"ContainersReady","status":"False"}]}}`, longAgo))
	s.Says("dp/gw", "Pending", "True", `member "gw-1" of peering shop/sessions`, "during the pause")
	time.Sleep(env.Quiet)
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	assert.Nil(t, shared.Fleet.Instance(s.Namespace, "gw-0"), "The held container must have no gateway.")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Changes("pod/gw-0", ".metadata.uid", pods[0])
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.Shares("old", "new")
	assert.Equal(t, pods[1:], s.UIDs("pod/gw-1"))
}
