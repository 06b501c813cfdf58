// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"
)

// ports moves the listener and its targetPort under load. The first attempt also has a mistake.
func ports(r *Run) {
	const target = "{.spec.ports[0].targetPort} {.spec.selector.controller-revision-hash}"
	r.createShop("replicas: 2", "rolloutGate: {timeoutSeconds: 2}", exposed)
	r.Ready("shop")
	r.startLoad()
	good := r.Field("statefulset/shop", ".status.updateRevision")
	moved := strings.Replace(r.Field(shopFiles, `.data.shop\.cfg`), "port 8080", "port 8081", 1)

	r.Check("a rejected move of the port fails no request", func() {
		r.Patch(shopFiles, fmt.Sprintf(`{"data": {"shop.cfg": %q, "zz.cfg": %q}}`,
			moved, "crypto\n certificate partner cert:///missing.pem\nexit\n"))
		r.Patch("dp/shop", `{"spec": {"expose": {"ports": [{"name": "http", "port": 8080, "targetPort": 8081}]}}}`)
		r.Becomes("dp/shop", ".status.rolloutState", "Rejected")
		r.serves("shop-1", good)
		assert.Equal(r, "8080 "+good, r.Field("service/shop", target))
		r.noRequestFailed()
	})
	r.checkUnderLoad("a correct move of the port", func() {
		r.Patch(shopFiles, `{"data": {"zz.cfg": null}}`)
		r.Becomes("service/shop", target, "8081 ")
	})
}
