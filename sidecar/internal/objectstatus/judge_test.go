// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	referenceDown = "enabled,down,0x0036000e,Required referenced object not up;"

	rateLimits     = "RateLimitConfiguration,rate-limit-config,"
	manager        = "GatewayPeeringManager,gateway-peering-manager,"
	defaultPeering = "GatewayPeering,default-gateway-peering,"

	unusedBuiltIns = rateLimits + referenceDown + manager + disabled + defaultPeering + failed
)

func namesOf(findings []Finding) (names []string) {
	for _, f := range findings {
		names = append(names, f.Name)
	}
	return names
}

func TestABuiltInObjectCountsOnlyIfItWasUpOrIsInUse(t *testing.T) {
	for name, c := range map[string]struct {
		old, updated string
		want         []string
	}{
		"a new domain":          {updated: unusedBuiltIns},
		"no row of the manager": {updated: rateLimits + referenceDown},
		"newer firmware":        {old: web + up, updated: web + up + unusedBuiltIns},
		"a user's object":       {updated: unusedBuiltIns + web + referenceDown, want: []string{"web"}},
		"a user's peering": {
			updated: unusedBuiltIns + "GatewayPeering,sessions," + failed, want: []string{"sessions"},
		},
		"a user's object with a built-in name": {
			updated: "MultiProtocolGateway,default-gateway-peering," + failed,
			want:    []string{"default-gateway-peering"},
		},
		"it was up": {old: rateLimits + up, updated: unusedBuiltIns, want: []string{"rate-limit-config"}},
		"the manager is enabled": {
			updated: rateLimits + referenceDown + manager + referenceDown + defaultPeering + failed,
			want:    []string{"default-gateway-peering", "gateway-peering-manager", "rate-limit-config"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			updated := domains{"shop": c.updated}
			check := Check{Updated: updated, Declared: func(Key) bool { return false }}
			if c.old != "" {
				check.Old = domains{"shop": c.old}
			}
			found, err := check.Run(t.Context())
			require.NoError(t, err)
			assert.Equal(t, c.want, namesOf(found))
			if c.old == "" {
				rows, _ := updated.Status(t.Context(), "shop", "ObjectStatus")
				assert.Equal(t, c.want, namesOf(Faulty("shop", rows, nil)))
			}
		})
	}
}
