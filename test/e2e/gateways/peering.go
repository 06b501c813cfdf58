package gateways

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
)

var peers = []string{"shop-0", "shop-1", "shop-2"}

func peering(r *Run) {
	r.createShop("replicas: 3", noDrain, "peering: [{name: sessions, domain: shop}]")
	r.Ready("shop")
	r.checkCommands("shop-1")
	primary := ""
	formed := func() { primary = r.oneGroup() }
	replica := func() string { return peers[(slices.Index(peers, primary)+1)%len(peers)] }
	r.Check("each of three gateways lists all three, and the same primary", func() {
		// Any pod can found the group. The first rollout then moves the primary to pod 0, after the service is Ready.
		revision := r.Field("statefulset/shop", ".status.updateRevision")
		r.Becomes("dpr/"+revision, ".status.workComplete", "true")
		formed()
	})
	if primary == "" {
		return
	}
	r.Check("the row of a lost gateway goes, and the primary stays", func() {
		before := primary
		r.replace(replica(), "--force", "--grace-period=0")
		ready := time.Now()
		formed()
		r.Note("healed %s after the new pod was Ready", time.Since(ready).Round(time.Second))
		r.Becomes("dpm/shop", "{.status.workPending} {.status.workInProgress}", "false false")
		formed()
		assert.Equal(r, before, primary, "the primary has moved, although only a replica was lost")
	})
	r.Check("GatewayPeeringSwitchPrimary makes a replica the primary", func() {
		next := replica()
		r.must(next, "POST /mgmt/actionqueue/shop", `{"GatewayPeeringSwitchPrimary": {"ObjectName": "sessions"}}`)
		r.Eventually(next+" is the primary", func() bool {
			now, err := r.primary()
			return err == nil && now == next
		})
	})
}

// oneGroup waits until the three gateways are one healthy group, and returns its primary.
func (r *Run) oneGroup() (primary string) {
	r.Helper()
	r.Until("the gateways are one group", func() (err error) { primary, err = r.primary(); return err })
	r.Says("dpm/shop", "PeeringHealthy", "True")
	return primary
}

// primary returns the pod that all gateways name as the primary, if they are each other's only peers.
func (r *Run) primary() (string, error) {
	time.Sleep(time.Second) // callers poll, and each request opens a tunnel
	pods := map[string]string{}
	for _, pod := range peers {
		pods[r.Field("pod/"+pod, ".status.podIP")] = pod
	}
	var primaries []string
	for i, pod := range peers {
		all, err := rows[struct{ Address, LinkStatus, Primary string }](r, pod, "shop", "GatewayPeeringStatus")
		if err != nil {
			return "", err
		}
		var linked []string
		for _, row := range all {
			if strings.EqualFold(row.LinkStatus, "ok") {
				linked = append(linked, pods[row.Address])
			}
			if row.Primary == "yes" {
				primaries = append(primaries, pods[row.Address])
			}
		}
		slices.Sort(linked)
		if len(all) != len(peers) || !slices.Equal(linked, peers) || len(primaries) != i+1 || primaries[i] != primaries[0] {
			return "", fmt.Errorf("%s lists %+v; the pods are %v", pod, all, pods)
		}
	}
	return primaries[0], nil
}
