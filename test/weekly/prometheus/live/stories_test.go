//go:build slow

package live_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// refuse has the validator refuse all services for half a minute.
func (p *prometheus) refuse() step {
	return step{
		how: "every service that is created is of a version that does not exist",
		again: func() {
			_, err := p.At(elsewhere).TryApply(env.Service("wrong", "version: 9.9-lts"), "--dry-run=server")
			require.Error(p, err)
		},
		fires: []firing{fires("DataPowerOperatorAdmissionRefusingAll", "kind=DataPowerService")},
	}
}

// lack is a service that cannot be rendered, and one whose pods cannot be made. What the first lacks may just be late, so it is no
// error at once.
func (p *prometheus) lack() step {
	return step{
		how: "the Secret of a service's administrator is missing, and another one's ServiceAccount",
		make: func() {
			_, lacking, _ := strings.Cut(env.Service("lacking"), "---\n")
			p.apply(elsewhere, lacking+"---\n"+env.Service("homeless", "serviceAccountName: nobody"))
		},
		fires: []firing{
			fires("DataPowerServiceDown", "namespace=elsewhere", "service=homeless"),
			fires("DataPowerReleaseFailed", "namespace=elsewhere", "name=lacking", "state=Irreconcilable"),
		},
	}
}

// obstruct is a webhook that refuses the hash keys of new services, so that each of their reconciles fails.
func (p *prometheus) obstruct() story {
	const most = 20
	made, last := 0, time.Time{}
	return story{
		{
			how: "an unavailable third-party webhook lets no Secret of a service be generated",
			make: func() {
				p.webhook("services", blocked, "", "secrets", away, "CREATE")
			},
			again: func() { // each is tried again ever less often
				if made < most && time.Since(last) > time.Second {
					made, last = made+1, time.Now()
					_, lacking, _ := strings.Cut(env.Service(fmt.Sprintf("blocked-%d", made), "users: null"), "---\n")
					p.apply(blocked, lacking)
				}
			},
			fires: []firing{
				fires("DataPowerOperatorReconcileErrors", "controller=datapowerservice.datapower.ibm.com"),
				fires("DataPowerReleaseFailed", "namespace="+blocked, "state=Irreconcilable"),
			},
		},
		{make: func() { p.unhook("services") }},
	}
}

// migrate has an object that cannot be stored anew.
func (p *prometheus) migrate() story {
	return story{
		{
			how: "an object is stored in an old version, and an unavailable third-party webhook lets no status be changed",
			make: func() {
				p.apply(stored, env.Service("old"))
				p.webhook("statuses", stored, "datapower.ibm.com", "datapowerservices/status", away, "UPDATE")
				p.untilStopped(stored, "patch", "dp", "old", "--subresource=status", "--type=merge", `--patch={"metadata":{"labels":{"any":"other"}}}`)
				p.PatchStatus("crd/datapowerservices.datapower.ibm.com", `{"status":{"storedVersions":["v1beta2","v1beta3"]}}`)
			},
			fires: []firing{fires("DataPowerOperatorStorageMigrationStuck")},
		},
		{make: func() { p.unhook("statuses") }},
	}
}

// hang is a webhook that keeps all workers waiting.
func (p *prometheus) hang() step {
	return step{
		how: "a third-party webhook that never responds holds all workers up while many services are created",
		make: func() {
			p.webhook("configmaps", hung, "", "configmaps", p.silent(), "CREATE")
			var many []string
			for i := range 120 {
				many = append(many, env.Service(fmt.Sprintf("hung-%d", i)))
			}
			p.apply(hung, strings.Join(many, "---\n"))
		},
		fires: []firing{fires("DataPowerOperatorStalled"), fires("DataPowerOperatorQueueBackedUp")},
	}
}

// peering is what goes wrong with gateways.
func (p *prometheus) peering() story {
	refusing := gateway.Faults{NoResetAction: true, RefuseWrites: true}
	return story{
		{
			how:   "gateways list a peer that is gone, and refuse to be reset",
			make:  func() { p.afflict(refusing); p.loseGateway() },
			again: func() { p.afflict(refusing) },
			fires: []firing{
				fires("DataPowerPeeringStalePeers", "namespace="+peers, "service=gw"), fires("DataPowerPeeringResetFailing"),
			},
		},
		{
			how:   "gateways refuse the password, and the user keeps asking for another attempt",
			again: func() { p.afflict(gateway.Faults{Unauthorized: true}); p.requestInspection() },
			fires: []firing{fires("DataPowerPeeringUnhealthy", "service=gw", "reason=CredentialsRefused"), fires("DataPowerGatewayRequestsFailing")},
		},
		{
			how: "work is left from an hour ago, and the only place for work is taken by gateways that do not respond",
			again: func() {
				p.afflict(gateway.Faults{Hang: true})
				p.requestInspection()
				p.At(gateways).PatchStatus("dpm/one", fmt.Sprintf(`{"status":{"workPending":true,"lastEvent":%q}}`, // of a process that died
					time.Now().Add(-time.Hour).UTC().Format("2006-01-02T15:04:05.000Z07:00")))
			},
			fires: []firing{fires("DataPowerMonitorWorkOverdue", "namespace="+gateways, "name=one")},
		},
	}
}

// requestInspection also lets the operator send a refused password once more.
func (p *prometheus) requestInspection() {
	p.At(peers).Patch("dpm/gw", fmt.Sprintf(`{"metadata":{"annotations":{"datapower.ibm.com/inspect":"%d"}}}`, time.Now().UnixNano()))
}

// storm loses gateways with many peerings.
func (p *prometheus) storm() step {
	lost, known := 0, -1
	return step{
		how: "a gateway with 32 peerings is replaced again and again",
		again: func() {
			if now := p.resets(); now > known && lost < 5 && p.healed() {
				known, lost = now, lost+1
				p.loseGateway()
			}
		},
		fires: []firing{fires("DataPowerPeeringResetStorm")},
		until: func() bool {
			// A later step requires that this alert does not fire yet.
			alertsOfStalePeers := p.number(`count(ALERTS{alertname="DataPowerPeeringStalePeers"})`)
			return p.resets() > known && p.healed() && alertsOfStalePeers == 0
		},
	}
}

// resets are those that Prometheus knows of.
func (p *prometheus) resets() int { return p.number(`sum(datapower_operator_peering_resets_total)`) }

// number is the only value of a query, 0 when there is none.
func (p *prometheus) number(query string) int {
	p.Helper()
	answer, err := p.ask(query)
	require.NoError(p, err)
	count := 0
	if len(answer) == 1 {
		count, err = strconv.Atoi(answer[0])
		require.NoError(p, err)
	}
	return count
}

// orphan takes the pod of the sidecar's leader away, and then puts another one in its place, which is not to be marked.
func (p *prometheus) orphan(reader string) story {
	var pod string
	before := 0
	failures := func() int {
		return p.number(`sum(datapower_operator_leader_label_failures_total{container="sidecar"})`)
	}
	return story{
		{
			how: "the pod of the sidecar's leader is deleted while the process goes on",
			make: func() {
				pod = p.awaitLeader(reader, "sidecar").pod
				p.At(system).Delete("pod/" + pod)
			},
			fires: []firing{fires("DataPowerOperatorLeaderLabelFailing", "container=sidecar")},
		},
		{
			how:   "another pod of the same name comes",
			make:  func() { p.createPod(pod); before = failures() },
			until: func() bool { return failures() > before+1 },
		},
		{make: func() { assert.NotContains(p, p.wearing("leader"), pod) }},
	}
}

// mistake is a replica that was started with the wrong settings, and restarts.
func (p *prometheus) mistake() story {
	var r *replica
	restarts := 0
	replicas := slices.Clone(p.all)
	return story{
		{
			how: "a replica with a Lease of its own, too little memory and a certificate that nobody renewed",
			make: func() {
				started, ca := p.misconfigured()
				r = started
				p.also = ca
				p.trusted()
				p.targets(p.all...)
			},
			fires: []firing{
				fires("DataPowerOperatorSplitBrain", "name=datapower-helm-operator"), fires("DataPowerOperatorMemoryHigh", "pod=operator-9"),
				fires("DataPowerOperatorCertificateExpiring", "use=metrics", "certificate=served"),
			},
		},
		{
			how: "a replica restarts three times",
			again: func() {
				changes, err := p.ask(`changes(process_start_time_seconds{pod="operator-9"}[1m])`)
				if err != nil || len(changes) == 0 || changes[0] != fmt.Sprint(restarts) || restarts == 3 {
					return
				}
				restarts++
				r.stop(syscall.SIGKILL)
				p.run(r)
			},
			fires: []firing{fires("DataPowerOperatorRestarting", "pod=operator-9")},
		},
		{make: func() { r.stop(syscall.SIGKILL); p.targets(replicas...) }},
	}
}

// misdirect has requests about ConfigMaps sent to the validator of services.
func (p *prometheus) misdirect() story {
	return story{{
		how: "a third-party webhook configuration sends ConfigMaps to the validator of services",
		make: func() {
			validator := p.Get("validatingwebhookconfiguration/" + system + ".datapowerservices.validator.datapower.ibm.com")
			require.NotNil(p, validator)
			p.webhook("misdirected", misdirected, "", "configmaps",
				env.Field(validator, "url: {.webhooks[0].clientConfig.url}, caBundle: {.webhooks[0].clientConfig.caBundle}"), "CREATE")
		},
		again: func() {
			_, _ = p.At(misdirected).TryKubectl("", "create", "configmap", "any", "--dry-run=server")
		},
		fires: []firing{fires("DataPowerOperatorAdmissionFailing", "webhook=validator", "kind=DataPowerService")},
	}}
}

// certificates are renewed from the root on, and then cannot be kept.
func (p *prometheus) certificates(reader string) story {
	var began time.Time
	old := p.roots
	follow := func() {
		if p.trust() {
			p.trusted()
		}
	}
	return story{
		{
			how: "the CA is replaced, and Prometheus gets each bundle as the Prometheus operator gives it",
			make: func() {
				began = time.Now()
				p.At(system).Delete("secret/datapower-operator-ca")
			},
			again: follow,
			until: func() bool { return p.renewed(reader, old) },
		},
		{
			how: "an unavailable third-party webhook lets no Secret of the operator be written",
			make: func() {
				lost, err := p.ask(fmt.Sprintf(`count(min_over_time(up{job=%q, pod!="operator-9"}[%s]) == 0)`, operatorJob, over(began)))
				require.NoError(p, err)
				assert.Empty(p, lost, "no scrape failed for the certificate's sake")
				p.webhook("secrets", system, "", "secrets", away, "CREATE", "UPDATE")
				p.untilStopped(system, "create", "secret", "generic", "any")
				p.At(system).Delete("secret/datapower-operator")
			},
			fires: []firing{fires("DataPowerOperatorCertificateFailing", "use=webhooks")},
		},
		{make: func() { p.unhook("secrets") }, again: follow, until: func() bool { return p.At(system).Get("secret/datapower-operator") != nil }},
	}
}

// end takes the Leases away, and then all replicas.
func (p *prometheus) end() story {
	return story{
		{until: func() bool { // the webhooks before had such errors, too
			errors, err := p.ask(`ALERTS{alertname="DataPowerOperatorAPIErrors", container="sidecar"}`)
			return err == nil && len(errors) == 0
		}},
		{
			how: "an unavailable third-party webhook lets no Lease be renewed, and the leaders exit",
			make: func() {
				p.webhook("leases", system, "coordination.k8s.io", "leases", away, "UPDATE")
			},
			fires: []firing{
				fires("DataPowerOperatorNoLeader", "name=datapower-sidecar"), fires("DataPowerOperatorNoLeader", "name=datapower-helm-operator"),
				fires("DataPowerOperatorAPIErrors", "container=sidecar"),
				fires("DataPowerOperatorReplicaDown", "container=sidecar"), fires("DataPowerOperatorReplicaDown", "container=helm-operator"),
			},
		},
		{
			how: "all replicas exit",
			make: func() {
				for _, r := range p.all {
					r.stop(syscall.SIGKILL)
				}
			},
			fires: []firing{fires("DataPowerOperatorDown", "container=sidecar"), fires("DataPowerOperatorDown", "container=helm-operator")},
		},
	}
}
