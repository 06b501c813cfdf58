// SPDX-License-Identifier: Apache-2.0

package gateway

import "github.com/datapower-operator/datapower-operator/test/gateway/config"

// faultReferenceDown is from the message catalogue of firmware 10.0.4.
var faultReferenceDown = fault{"0x0036000e", "Required referenced object not up"}

// builtIns have the administrative states of the files that firmware 10.0.4 and 10.6 have saved. There, the last object
// refers to the disabled manager. No record shows the status of these objects.
var builtIns = []struct {
	class, name, adminState string
	reason                  fault
}{
	{config.ClassPeering, "default-gateway-peering", config.Disabled, faultDisabled},
	{"GatewayPeeringManager", "gateway-peering-manager", config.Disabled, faultDisabled},
	{"RateLimitConfiguration", "rate-limit-config", config.Enabled, faultReferenceDown},
}

// builtInStatus returns the further rows of ObjectStatus in the variant builtins=down.
func (c *call) builtInStatus(domain string) (rows []fields) {
	if !c.options.Settings.Start.BuiltInsDown {
		return nil
	}
	for _, object := range builtIns {
		if c.config.Domain(domain).Object(object.class, object.name) != nil {
			continue
		}
		rows = append(rows, fields{
			{"Class", object.class}, {"OpState", "down"}, {"AdminState", object.adminState}, {"Name", object.name},
			{"EventCode", object.reason.code}, {"ErrorCode", object.reason.text}, {"ConfigState", "saved"},
		})
	}
	return rows
}
