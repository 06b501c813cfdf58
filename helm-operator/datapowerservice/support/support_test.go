// SPDX-License-Identifier: Apache-2.0

package support_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/support"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// randomRevision has up to three ports with different node ports and hosts. The second result has the protocol of each
// listener.
func randomRevision(t *testing.T, random *rand.Rand, name string) (revision, map[int32]string) {
	t.Helper()
	var ports []string
	protocols, nodePorts, hosts := map[int32]string{}, random.Perm(4), random.Perm(5)
	open := lint.Ports{IsComplete: random.IntN(2) == 0}
	for i, number := range random.Perm(4)[:1+random.IntN(3)] {
		target := 8080 + random.Int32N(3)
		if protocols[target] == "" {
			protocols[target], open.Open = []string{"http", "https"}[random.IntN(2)], append(open.Open, target)
		}
		ports = append(ports, fmt.Sprintf("%d %d appProtocol: %s, nodePort: %d, ingress: {host: h%d}",
			number+1, target, protocols[target], nodePorts[i]*10001, hosts[i]))
	}
	use := traffic.Use{Name: name, Ready: random.IntN(3), Draining: random.IntN(2)}
	r := unrendered(t, use, door("type: NodePort", ports...))
	r.needs = support.NeedsOf(r.service, nil, open)
	return r, protocols
}

// addresses lists what clients and other objects use to address entries.
func addresses(entries []expose.Entry) (all []string) {
	for _, e := range entries {
		if all = append(all, e.Name, e.Ingress.Host); e.NodePort != 0 {
			all = append(all, fmt.Sprint(e.NodePort))
		}
	}
	return all
}

// requireServed checks that a revision has the listener of each entry, as far as its listeners are known.
func requireServed(t *testing.T, seed uint64, isKnown bool, protocols map[int32]string, entries []expose.Entry) {
	t.Helper()
	for _, e := range entries {
		if spoken := protocols[e.TargetPort.IntVal]; spoken != "" || isKnown {
			require.Equal(t, spoken, *e.AppProtocol, "seed %d", seed)
		}
	}
}

func TestEveryAddressThatIsStillWantedLeadsToGatewaysThatSpeakItsProtocol(t *testing.T) {
	for seed := range uint64(1000) {
		random := rand.New(rand.NewPCG(seed, 0))
		all, protocols := make([]revision, 2+random.IntN(2)), make([]map[int32]string, 3)
		for i := range all {
			all[i], protocols[i] = randomRevision(t, random, fmt.Sprint("gw-", i))
		}
		a := arrange(t, all...)
		used, common := addresses(a.Entries), sets.New(addresses(all[0].needs.Entries)...)
		require.NotEmpty(t, used, "seed %d", seed)
		require.Len(t, sets.New(used...), len(used), "seed %d uses an address twice: %v", seed, used)
		isKnown := !slices.ContainsFunc(all, func(r revision) bool { return !r.needs.IsComplete })
		ready, reached := 0, 0
		for i, r := range all {
			common = common.Intersection(sets.New(addresses(r.needs.Entries)...))
			if ready += r.use.Ready; a.Selected == "" || a.Selected == r.use.Name {
				reached += r.use.Ready
				requireServed(t, seed, isKnown, protocols[i], a.Entries)
			}
		}
		require.Subset(t, used, sets.List(common), "seed %d", seed)
		require.Equal(t, ready > 0, reached > 0, "seed %d", seed)
	}
}

func TestTheServiceKeepsUnverifiedPodsOutAndAdmittedGatewaysIn(t *testing.T) {
	canary := traffic.Use{Name: "new", Unverified: 1}
	for name, c := range map[string]struct {
		uses     []traffic.Use
		selected string
	}{
		"before the canary's creation":  {[]traffic.Use{starting, running}, ""},
		"during the trial":              {[]traffic.Use{canary, running}, "old"},
		"after the admission":           {[]traffic.Use{{Name: "new", Ready: 1}, running}, ""},
		"the canary is the only pod":    {[]traffic.Use{canary, {Name: "old", IsNext: true}}, "old"},
		"a first installation":          {[]traffic.Use{canary}, "unnamed"},
		"the change is reverted":        {[]traffic.Use{running, canary}, "old"},
		"only an older revision serves": {[]traffic.Use{canary, {Name: "stable", IsNext: true}, running}, "old"},
		"two revisions serve":           {[]traffic.Use{canary, {Name: "stable", Ready: 1}, running}, ""},
	} {
		var all []revision
		for _, use := range c.uses {
			all = append(all, newRevision(t, use, listening(8080), door("", "80 8080")))
		}
		assert.Equal(t, strings.TrimSpace("80>8080 "+c.selected), summary(t, all...), name)
		assert.Equal(t, c.selected != "", arrange(t, all...).IsNarrowed, name)
	}
	unexposed := newRevision(t, running, listening(8080), "")
	exposed := newRevision(t, canary, listening(8081), door("", "80 8081"))
	assert.Equal(t, "80>8081 unnamed", summary(t, exposed, unexposed))
}

func TestAMoveFollowsATie(t *testing.T) {
	old := newRevision(t, running, listening(80), door("", "1 80"))
	desired := newRevision(t, traffic.Use{Name: "new", Ready: 2}, listening(81), door("", "1 81"), old.needs)
	assert.Equal(t, "1>81 new", summary(t, desired, old))
}

func TestTheStableRevisionKeepsItsAccountItsRoleBindingAndItsPortInThePolicy(t *testing.T) {
	stable := newRevision(t, running, listening(80), "runAsRoot: true, "+door("", "1 80"))
	desired := newRevision(t, starting, listening(81), door("", "1 81")+
		", defaults: {imagePullSecret: mirror}, networkPolicy: {enabled: true, mode: Restricted}", stable.needs)

	applied := arranged(t, desired, stable)
	assert.NotNil(t, applied.get("RoleBinding", "gw-datapower"))
	assert.Equal(t, "[map[name:mirror] map[name:ibm-entitlement-key]]",
		fmt.Sprint(applied.get("ServiceAccount", "gw-datapower")["imagePullSecrets"]))
	assert.Regexp(t, `port:80\b.*port:81\b`, fmt.Sprint(applied.get("NetworkPolicy", "gw")))

	rendered, err := desired.render(nil)
	require.NoError(t, err)
	assert.Equal(t, objects(rendered), arranged(t, desired), "one revision needs no change")
}

func TestARecordOfTheLastReleaseKeepsItsPortsButNoObject(t *testing.T) {
	const port = `{"name":"p80","port":80,"protocol":"TCP","targetPort":%d}`
	const binding = `"objects":[{"kind":"RoleBinding","metadata":{"name":"forged"}}]`
	for name, stored := range map[string]string{
		"a proven target":  fmt.Sprintf(`{"ports":[`+port+`],"open":[8080],%s}`, 8080, binding),
		"a trusted target": fmt.Sprintf(`{"ports":[`+port+`],"former":[`+port+`],"open":[8080,8443]}`, 8443, 8080),
	} {
		old := unrendered(t, running, door("", "80 8443 "+ingress))
		var needs traffic.Needs
		require.NoError(t, json.Unmarshal([]byte(stored), &needs))
		old.needs = needs.Migrate(&old.service.Spec)
		assert.Equal(t, old.needs, old.needs.Migrate(&old.service.Spec), "a restart changes nothing")
		desired := newRevision(t, starting, listening(8443), door("", "443 8443 "+ingress), old.needs)
		assert.Equal(t, "80>8080 Ingress:gw-p80 old", summary(t, desired, old), name)
		assert.Nil(t, arranged(t, desired, old).get("RoleBinding", "forged"))
	}
}
