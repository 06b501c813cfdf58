// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestWhichMembersGetAMark(t *testing.T) {
	disabled := func(_ *peering.Gateway, m *peering.Member) { m.Disabled, m.Rows = true, nil }
	for name, test := range map[string]struct {
		gateways      gateways
		roles, change string
	}{
		"a group with traffic": {gateways{listing(1, "1* 2"), listing(2, "1* 2")}, "primary replica", ""},
		"a group without traffic": {gateways{listing(1, "1* 2", neverReady), listing(2, "1* 2", neverReady)}, "- -",
			""},
		"only others list a member": {gateways{listing(1, "1* 2"), listing(2, "")}, "primary -", ""},
		"the primary is silent":     {gateways{listing(1, "", asPrimary), listing(2, "1* 2")}, "primary replica", ""},
		"a member is disabled": {
			gateways{listing(1, "1*", asPrimary), listing(2, "1*", asReplica, disabled)}, "primary -", "",
		},
		"the list of a cut-off replica lags": {
			gateways{listing(1, "1*"), listing(2, "1* 2", asReplica)}, "- replica", "",
		},
		"a replica has copied an empty primary": {
			gateways{listing(1, "1* 2"), listing(2, "1* 2", asReplica), listing(3, "(1*) (3)", asReplica)},
			"- - replica", "",
		},
		"a quorum has replaced a silent primary": {
			gateways{listing(1, "", asPrimary), listing(2, "(1) 2* 3", asReplica), listing(3, "(1) 2* 3", asReplica)},
			"replica primary replica", "gw-0 to gw-1",
		},
		"a cut-off replica still names the replaced primary": {
			gateways{
				listing(1, "", asPrimary), listing(2, "(1) 2* 3 4 (5)", asReplica),
				listing(3, "(1) 2* 3 4 (5)", asReplica), listing(4, "(1) 2* 3 4 (5)", asReplica),
				listing(5, "(1*) (5)", asReplica),
			},
			"replica primary replica replica replica", "gw-0 to gw-1",
		},
		"a silent primary with a connected replica is not replaced": {
			gateways{
				listing(1, "", asPrimary), listing(2, "(1) 2* 3 4 (5)", asReplica),
				listing(3, "(1) 2* 3 4 (5)", asReplica), listing(4, "(1) 2* 3 4 (5)", asReplica),
				listing(5, "1* 5", asReplica),
			},
			"primary primary replica replica replica", "gw-0 to gw-1",
		},
		"a booting gateway in a lagging list completes no quorum": {
			gateways{listing(1, "", asPrimary), listing(2, "(1) 2* 3", asReplica), listing(3, "", restarted)},
			"asked primary -", "gw-0 to gw-1",
		},
		"a minority has not replaced a silent primary": {
			gateways{listing(1, "", asPrimary), listing(2, "(1) 2*", asReplica)}, "asked primary", "gw-0 to gw-1",
		},
		"a silent replica completes a quorum": {
			gateways{listing(1, "", asPrimary), listing(2, "(1) 2* 3", asReplica), listing(3, "", asReplica)},
			"replica primary replica", "gw-0 to gw-1",
		},
		"a silent replica that is cut off completes no quorum": {
			gateways{listing(1, "", asPrimary), listing(2, "(1) 2* (3)", asReplica), listing(3, "", asReplica)},
			"asked primary replica", "gw-0 to gw-1",
		},
		"a silent primary belongs to its own quorum": {
			gateways{listing(1, "", asPrimary), listing(2, "", asReplica), listing(3, "(1) 2* 3", asReplica)},
			"replica primary replica", "gw-0 to gw-1",
		},
		"a replica follows a successor that has restarted": {
			gateways{listing(1, "1* (2) (3)", asPrimary), listing(2, "", restarted), listing(3, "2* 3", asReplica)},
			"asked - replica", "",
		},
		"a primary without a quorum has a silent replica": {
			gateways{listing(1, "1* (2)", asPrimary), listing(2, "", asReplica)}, "asked replica", "",
		},
		"a primary with a quorum has a silent replica": {
			gateways{listing(1, "1* 2 (3)", asPrimary), listing(2, "1* 2 (3)", asReplica), listing(3, "", asReplica)},
			"primary replica replica", "",
		},
		"a newcomer was elected": {
			gateways{listing(2, "2 3*", asReplica), listing(3, "2 3*")}, "replica primary", "gw-0 to gw-2",
		},
	} {
		var changes, roles []string
		for _, change := range peering.UpdateMarks(test.gateways) {
			changes = append(changes, change.From+" to "+change.To.Name)
		}
		for _, gw := range test.gateways {
			roles = append(roles, string(cmp.Or(gw.Marks[gwd.String()].Role, gatewaypod.Role("-"))))
		}
		assert.Equal(t, test.roles, strings.Join(roles, " "), name)
		assert.Equal(t, test.change, strings.Join(changes, ", "), name)
		assert.Empty(t, peering.UpdateMarks(test.gateways), "%s: each change is reported once", name)
	}
}
