// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// releaseWith returns a revision with one version of a file, of a Secret and of the chart values.
func releaseWith(file, secret, site string) Revision {
	r := named(file + secret + site)
	r.Spec = []byte("{}")
	r.ConfigMaps = map[string]string{"shop": file}
	r.Secrets = map[string]string{"tls": secret}
	r.Site = site
	return r
}

func TestOnlyTheAbortOfAnEditOutlastsARenewalOrASiteChange(t *testing.T) {
	stable := releaseWith("a", "a", "a")
	edit := releaseWith("b", "a", "a")
	renewal := releaseWith("a", "b", "a")
	for name, c := range map[string]struct {
		aborted, next Revision
		policy        rolloutstate.Policy
		stays         bool
	}{
		"an edit, then a renewal":       {edit, releaseWith("b", "b", "a"), gateWith(5), true},
		"an edit, then a site change":   {edit, releaseWith("b", "a", "b"), gateWith(5), true},
		"an edit, then no gate":         {edit, releaseWith("b", "a", "b"), rolloutstate.Policy{}, true},
		"an edit, then another timeout": {edit, edit, gateWith(6), true},
		"an edit, then another edit":    {edit, releaseWith("c", "a", "a"), gateWith(5), false},
		"an edit, then a revert":        {edit, stable, gateWith(5), false},
		"a revert with a renewal":       {edit, renewal, gateWith(5), false},
		"a renewal, then another one":   {renewal, releaseWith("a", "c", "a"), gateWith(5), false},
		"a renewal, then a site change": {renewal, releaseWith("a", "b", "b"), gateWith(5), false},
	} {
		record := Record{Stable: &stable, Desired: c.aborted, Policy: gateWith(5)}
		o := Observation{Replicas: 2, Pods: ready(stable.Name, stable.Name), Aborted: c.aborted.Name}
		record = Next(record, o, nil)
		require.True(t, Decide(record, o).Verdict.IsAborted(), name)

		o.Aborted = ""
		record = Next(record, o, &Change{Revision: c.next, Policy: c.policy, PreviousReplicas: 2})
		assert.Equal(t, c.stays, Decide(record, o).Verdict.IsAborted(), name)
	}
}

func TestAnAbortPrecedesAVerdictThatTheRecordHasNotFollowed(t *testing.T) {
	record := Record{Stable: new(named("a")), Desired: named("b"), Policy: gateWith(5)}
	o := Observation{Replicas: 2, Pods: ready("a"), Aborted: "b", VerdictFor: "b"}
	o.Verdict.Passed = true
	assert.Equal(t, "a", Next(record, o, nil).Stable.Name)
	o.Aborted = "another"
	assert.Equal(t, "b", Next(record, o, nil).Stable.Name)
}

func TestARetryWaitsUntilTheAbortHasExpired(t *testing.T) {
	record := Record{Stable: new(named("a")), Desired: named("b"), Policy: gateWith(5)}
	o := Observation{Replicas: 2, Pods: ready("a", "a"), Aborted: "b", Retry: "1"}
	record = Next(record, o, nil)
	require.True(t, isAborted(record))
	o.Aborted = ""
	assert.False(t, isAborted(Next(record, o, nil)))
}

func TestADoubtStaysWithItsEdit(t *testing.T) {
	const doubt = "canary 14 (14 faults), old gateway 0 (0)"
	stable := releaseWith("a", "a", "a")
	edit := releaseWith("b", "a", "a")
	for name, c := range map[string]struct {
		next            Revision
		retry, accepted string
		want            string
	}{
		"the loss of the rollout": {next: edit, want: doubt},
		"a renewal":               {next: releaseWith("b", "b", "a"), want: doubt},
		"a site change":           {next: releaseWith("b", "a", "b"), want: doubt},
		"another edit":            {next: releaseWith("c", "a", "a")},
		"a revert":                {next: stable},
		"a revert with a renewal": {next: releaseWith("a", "b", "a")},
		"a retry":                 {next: edit, retry: "1"},
		"accepting and a renewal": {next: releaseWith("b", "b", "a"), accepted: edit.Name},
	} {
		record := Record{Stable: &stable, Desired: edit, Policy: gateWith(5)}
		o := Observation{Replicas: 2, Pods: ready(stable.Name), VerdictFor: edit.Name}
		o.Soak = rolloutstate.Soak{Pod: "gw-1", Subject: "uid/", Since: time.Unix(1, 0), Doubt: doubt}
		o.Retry = c.retry
		o.Accepted = c.accepted
		record = Next(record, o, &Change{Revision: c.next, Policy: gateWith(5), PreviousReplicas: 2})

		o = Observation{Replicas: 2, Pods: ready(stable.Name), Retry: c.retry}
		assert.Equal(t, c.want, Decide(Next(record, o, nil), o).Doubt, name)
	}
}

func TestARenewalGivesTheOnlyGatewayToNoEditThatHasLostItsCanary(t *testing.T) {
	stable := releaseWith("a", "a", "a")
	edit := releaseWith("b", "a", "a")
	soak := rolloutstate.Soak{Pod: "gw-1", Subject: "uid/", Since: time.Now()}
	o := Observation{Replicas: 1, Pods: ready(stable.Name), VerdictFor: edit.Name, Soak: soak}
	record := Next(Record{Stable: &stable, Desired: edit, Policy: gateWith(5)}, o, nil)
	require.Equal(t, rolloutstate.Blocked, Decide(record, o).State)

	for file, want := range map[string]rolloutstate.State{"b": rolloutstate.Blocked, "c": rolloutstate.Verifying} {
		change := &Change{Revision: releaseWith(file, "b", "a"), Policy: gateWith(5), PreviousReplicas: 1}
		assert.Equal(t, want, Decide(Next(record, o, change), o).State, file)
	}
}
