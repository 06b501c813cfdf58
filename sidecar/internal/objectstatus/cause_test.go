// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

const (
	dependencyDown    = "enabled,down,0x00330019,Operation state transition to up failed;"
	dependencyMissing = "enabled,down,0x00330061,A dependent object could not be found;"
)

func TestTheRootCauseComesFirstHoweverManyObjectsFollow(t *testing.T) {
	var effects strings.Builder
	for at := range 2 * maxFindings {
		fmt.Fprintf(&effects, "APIGateway,a%d,%sB2BGateway,b%d,%s", at, dependencyDown, at, dependencyMissing)
	}
	const cause = "SSLServerProfile,z,enabled,down,0x00330019,Cannot read the file cert:///z.pem;"
	described := run(t, Check{Updated: domains{"api": effects.String(), "shop": effects.String() + cause}})
	assert.Regexp(t, `^Cannot read the file cert:///z.pem \(SSLServerProfile shop/z is down\); `+
		`99 more objects are down$`, described)
}

func TestAMissingDependencyIsNamedWithItsLine(t *testing.T) {
	found, err := Check{
		Old:     domains{"shop": "MultiProtocolGateway,before," + dependencyMissing},
		Updated: domains{"shop": "APIGateway,other," + dependencyMissing + web + dependencyMissing},
	}.Run(t.Context())
	require.NoError(t, err)
	const file = "mpgw before\n stylepolicy gone\nexit\nmpgw web\n stylepolicy \"shopp\"\nexit\n"
	found = WithReferences(found, []v1beta3.Domain{{Name: "shop", DPApp: &v1beta3.DPApp{Config: []string{"files"}}}},
		map[string]map[string][]byte{"files": {"a.cfg": []byte(file)}})
	assert.Equal(t, `no earlier command of domain shop defines the processing policy "shopp", `+
		"which ConfigMap files uses in key a.cfg, line 5 (MultiProtocolGateway shop/web is down); "+
		"1 more object is down", Describe(found))
	assert.Equal(t, errorNoDependency, found[1].Error)
}
