// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// rotation changes the password of a peering under load, as a secret store does.
func rotation(r *Run) {
	setPassword := func(password string) { r.Create(secret("peers-password", map[string]string{"password": password})) }
	pods := func() string {
		return r.Kubectl("get", "pods",
			"--output=jsonpath={.items[*].metadata.uid} {.items[*].metadata.deletionTimestamp}")
	}
	r.createShopInputs()
	r.editShop("+GET", "+GET+POST")
	setPassword("the-first-password")
	r.createShopService("replicas: 3", exposed, losslessSwitchover,
		"peering: [{name: sessions, domain: shop, passwordSecret: peers-password}]")
	r.Ready("shop")
	r.oneGroup()
	r.startLoad()
	entry, before := r.writeEntry("before"), pods()

	r.Check("a new password is blocked, and touches no pod", func() {
		setPassword("the-second-password")
		r.stopped(rolloutstate.Blocked, datapower.ReasonPeeringIncompatible, "sessions")
		r.oneGroup()
		r.allHaveEntries(entry)
		assert.Equal(r, before, pods())
	})
	r.Check("the previous password ends the wait", func() {
		setPassword("the-first-password")
		r.Ready("shop")
		assert.Equal(r, before, pods())
	})
	r.checkUnderLoad("an accepted change of the password", func() {
		r.rollsOut(func() {
			setPassword("the-second-password")
			r.stopped(rolloutstate.Blocked, datapower.ReasonPeeringIncompatible, "sessions")
			_, err := r.plugin("rollout", "accept", "shop", "--yes")
			require.NoError(r, err)
		})
		r.oneGroup()
		r.allHaveEntries(r.writeEntry("after"))
	})
}
