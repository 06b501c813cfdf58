// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

const surgingGate = `
updateStrategy: {mode: automatic, maxSurge: 1}
rolloutGate:
  timeoutSeconds: 5
  requests: [{name: greeting, port: 8080, expect: {bodyContains: shop}}]`

// surge changes a service with one gateway under load.
func surge(r *Run) {
	const uid = ".metadata.uid"
	r.createShopInputs()
	r.setShopResponse(shopResponse) // The correction below then restores exactly these files.
	r.createShopService("replicas: 1", exposed, surgingGate)
	r.Ready("shop")
	r.startLoad()
	first := r.Field("pod/shop-0", uid)
	r.checkUnderLoad("a wrong response", func() {
		r.setShopResponse(`{"hello": "nobody"}`)
		r.stopped(rolloutstate.Rejected, datapower.ReasonRequestFailed, "greeting")
		r.Gone("pod/shop-1")
		r.setShopResponse(shopResponse)
		assert.Equal(r, first, r.Field("pod/shop-0", uid))
	})
	r.checkUnderLoad("an image that does not exist", func() {
		image := r.Field("dp/shop", ".spec.image")
		r.Patch("dp/shop", `{"spec": {"image": "localhost:1/absent:1"}}`)
		r.stopped(rolloutstate.Rejected, datapower.ReasonGatewayFailed, "absent")
		r.Gone("pod/shop-1")
		restored := "null"
		if image != "" {
			restored = `"` + image + `"`
		}
		r.Patch("dp/shop", `{"spec": {"image": `+restored+`}}`)
		assert.Equal(r, first, r.Field("pod/shop-0", uid))
	})
	r.checkUnderLoad("a good change", func() {
		r.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": 120}}}`)
		r.setShopResponse(`{"hello": "shop", "version": 2}`)
		r.Changes("pod/shop-0", uid, first)
		r.Gone("pod/shop-1")
	})
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
}
