package gateways

import (
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// update ends gateways without peering and without the gate in each planned way, under load.
func update(r *Run) {
	const revision = ".status.updateRevision"
	r.createShop("replicas: 3", noGate, exposed)
	r.Ready("shop")
	r.startLoad()
	r.checkUnderLoad("an update of three gateways", func() {
		before := r.Field("statefulset/shop", revision)
		r.Patch(shopFiles, `{"data": {"statistics.cfg": "statistics\n"}}`)
		r.serves("shop-0", r.Changes("statefulset/shop", revision, before))
	})
	// The update has moved the kept connections to the pods that it replaced first.
	r.checkUnderLoad("an eviction", func() { r.evict("shop-1") })
	r.checkUnderLoad("a scale-down", func() {
		r.Kubectl("scale", "dp/shop", "--replicas=2")
		r.Gone("pod/shop-2")
	})
	r.checkCommands("shop-0")
	r.Check("statistics count the requests", func() {
		services, err := rows[struct{ TenSeconds, OneMinute float64 }](r, "shop-1", "shop", "HTTPTransactions2")
		require.NoError(r, err)
		require.NotEmpty(r, services)
		assert.Positive(r, services[0].TenSeconds)
		r.Note("HTTPTransactions2 of one of two gateways under this load: %+v", services[0])
	})
	r.Check("QuiesceDP quiesces the application domain", func() {
		begin := time.Now()
		r.must("shop-1", "POST /mgmt/actionqueue/default", `{"QuiesceDP": {"timeout": 60}}`)
		r.Eventually("the domain is quiesced", func() bool {
			summary, err := rows[struct{ Quiesce string }](r, "shop-1", "shop", "DomainSummary")
			return err == nil && len(summary) == 1 && summary[0].Quiesce == "quiesced"
		})
		r.Note("quiesced after %s", time.Since(begin).Round(time.Second))
	})
	r.Check("SIGTERM ends the gateway", func() {
		begin := time.Now()
		r.restart("shop-1")
		r.Note("Ready again %s after SIGTERM", time.Since(begin).Round(time.Second))
	})
}

// checkUnderLoad checks that no request fails from the start of a change until the service is ready again.
func (r *Run) checkUnderLoad(change string, perform func()) {
	r.Check(change+" fails no request on new or kept connections", func() {
		before := r.loadTotals()
		perform()
		r.Ready("shop")
		changed := r.loadTotals()
		r.Eventually("the load has reported again", func() bool { return r.loadTotals().seconds > changed.seconds })
		r.noRequestFailedSince(before)
	})
}

// evict evicts a pod as soon as the disruption budget allows it, and waits until its successor is ready.
func (r *Run) evict(pod string) {
	r.Helper()
	uid := r.Field("pod/"+pod, ".metadata.uid")
	r.Until("the eviction is allowed", func() error {
		_, err := r.TryKubectl(`{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "`+pod+`"}}`,
			"create", "--raw=/api/v1/namespaces/"+r.Namespace+"/pods/"+pod+"/eviction", "--filename=-")
		return err
	})
	r.Changes("pod/"+pod, ".metadata.uid", uid)
	r.Becomes("pod/"+pod, podReady, "True")
}
