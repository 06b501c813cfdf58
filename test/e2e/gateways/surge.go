// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// surge changes the project of kubectl datapower init under load. The project has one gateway and an extra pod.
func surge(r *Run) {
	const uid = ".metadata.uid"
	project := r.newProject()
	respond := func(body string) {
		project.SetResponse(body)
		r.Create(project.Manifests())
	}
	r.Create(project.Manifests())
	r.Ready("shop")
	r.startLoad()
	first := r.Field("pod/shop-0", uid)
	r.checkUnderLoad("a wrong script", func() {
		respond(`{"error": "oops"}`)
		r.stopped(rolloutstate.Rejected, datapower.ReasonRequestFailed, "greeting")
		r.Gone("pod/shop-1")
		respond(shopResponse) // This restores the script that init wrote.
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
		project.Edit(guide.ServiceFile, projectTimeout, longTimeout)
		respond(`{"hello": "shop", "version": 2}`)
		r.Changes("pod/shop-0", uid, first)
		r.Gone("pod/shop-1")
	})
	r.Check("no request has failed or got a wrong response", r.noRequestFailed)
}
