// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

const oldValues = "{channel: 10.6.0.10, nodeSelector: {pool: old, zone: a}, priorityClassName: low, " +
	"cryptoMode: permissive, initCmds: [old]}"

func decoded(t *testing.T, texts ...string) map[string]any {
	fields := map[string]any{}
	for _, text := range texts {
		var more map[string]any
		require.NoError(t, yaml.Unmarshal([]byte(text), &more))
		maps.Copy(fields, more)
	}
	return fields
}

// revisionOf stands in for the chart. It renders a spec over the old values, of which some are replaced.
func revisionOf(t *testing.T, newValues, ownSpec string) Revision {
	values, spec := decoded(t, oldValues, newValues), decoded(t, ownSpec)
	effective := decoded(t, oldValues, newValues, ownSpec)
	selector := maps.Clone(mapIn(values["nodeSelector"]))
	maps.Copy(selector, mapIn(spec["nodeSelector"]))
	template, err := json.Marshal(map[string]any{
		"metadata": map[string]any{
			"labels": map[string]any{datapower.VersionLabel: cmp.Or(spec["version"], values["channel"])},
		},
		"spec": map[string]any{
			"nodeSelector": selector, "priorityClassName": effective["priorityClassName"],
			"volumes": []any{map[string]any{"name": fmt.Sprint(effective["cryptoMode"], effective["initCmds"])}},
		},
	})
	require.NoError(t, err)
	revision := NewRevision(template)
	revision.Spec, err = json.Marshal(spec)
	require.NoError(t, err)
	revision.Site, revision.SiteFields = newValues, SiteFieldsOf(values)
	return revision
}

// waitingFor returns a service without settings of its own, for which some new values wait.
func waitingFor(t *testing.T, newValues string, policy Policy) *service {
	s := newService(policy)
	s.Desired = revisionOf(t, "", "")
	s.Desired.Name = s.Stable.Name
	s.Stable = new(s.Desired)
	require.Equal(t, Waiting, s.deploy(revisionOf(t, newValues, ""), policy))
	return s
}

// The test can render the stable revision with the old values, which the operator cannot.
func TestAnEditEndsTheWaitExactlyIfItWouldChangeTheStableRevision(t *testing.T) {
	siteChanges := []string{
		"channel: 10.6.0.11", "nodeSelector: {pool: new, zone: a}", "priorityClassName: high", "initCmds: [new]",
		"{channel: 10.6.0.11, nodeSelector: {pool: new, zone: a}, priorityClassName: high}",
	}
	edits := []string{
		"replicas: 3", "version: 10.6.0.10", "version: 10.6.0.11", "nodeSelector: {pool: new}",
		"nodeSelector: {pool: old}", "nodeSelector: {zone: a}", "priorityClassName: low", "priorityClassName: high",
		"cryptoMode: permissive", "initCmds: [new]", "initCmds: [old]",
		"{cryptoMode: permissive, priorityClassName: high}",
	}
	for _, values := range siteChanges {
		for _, edit := range edits {
			s := waitingFor(t, values, Policy{})
			changesStable := revisionOf(t, "", edit).Hash != s.Stable.Hash
			s.deploy(revisionOf(t, values, edit), Policy{})
			require.Equal(t, changesStable, s.HasBegunChange(), "%s, then %s", values, edit)
			assert.Equal(t, changesStable, s.HasEdit, "%s, then %s", values, edit)
			if changesStable {
				assert.Equal(t, Waiting, s.deploy(revisionOf(t, values, ""), Policy{}), "%s, undo of %s", values, edit)
			}
		}
	}
}

func TestAPinnedFirmwareDoesNotWaitWithTheNextSiteChange(t *testing.T) {
	s := waitingFor(t, "channel: 10.6.0.11", Policy{})
	pinned := revisionOf(t, "{channel: 10.6.0.11, priorityClassName: high}", "version: 10.6.0.11")
	assert.Equal(t, Progressing, s.deploy(pinned, Policy{}))
}

func TestTheUndoOfARejectedPinMakesTheSiteChangeWaitAgain(t *testing.T) {
	const values = "priorityClassName: high"
	s := waitingFor(t, values, gateWith(5))
	require.Equal(t, Verifying, s.deploy(revisionOf(t, values, values), gateWith(5)))
	assert.Contains(t, s.Cause, "spec.priorityClassName")
	s.o.Set.Plan, s.o.Set.Update, s.o.Set.InSync = Plan{Stage: HoldDesired, Hash: s.Desired.Hash}, "pinned", true
	s.Record = Next(s.Record, s.o, nil)
	s.reject()
	require.Equal(t, Rejected, Decide(s.Record, s.o).State)

	assert.Equal(t, Waiting, s.deploy(revisionOf(t, values, ""), gateWith(5)))
	assert.Equal(t, Waiting, Decide(Next(s.Record, s.o, nil), s.o).State, "the StatefulSet is not written yet")
}

func TestARecordOfAnEarlierReleaseKeepsWaitingUntilTheUserEditsTheSpec(t *testing.T) {
	const values = "{priorityClassName: high, initCmds: [new]}"
	// That release did not end the wait for a pin, and no upgrade may restart a gateway.
	for _, spec := range []string{"", "priorityClassName: high"} {
		s := waitingFor(t, values, Policy{})
		s.Desired = revisionOf(t, values, spec)
		s.Record = editRevisions(s.Record, func(r *Revision) { r.SiteFields = nil })
		assert.Equal(t, Waiting, s.deploy(revisionOf(t, values, spec), Policy{}), spec)
		assert.Equal(t, Progressing, s.deploy(revisionOf(t, values, spec+"\ninitCmds: [new]"), Policy{}), spec)
	}
}

func TestOtherKeysOfAnInputAreTheSitesChangeUnlessAUsedValueHasChanged(t *testing.T) {
	type hashes = map[string]string
	keys := func(h hashes) *UsedKeys { return &UsedKeys{Hashes: h} }
	all := func(h hashes) *UsedKeys { return &UsedKeys{All: true, Hashes: h} }
	for name, c := range map[string]struct {
		before, after *UsedKeys
		want          State
	}{
		"another key":             {keys(hashes{"a": "1"}), keys(hashes{"b": "2"}), Waiting},
		"a second key":            {keys(hashes{"a": "1"}), keys(hashes{"a": "1", "b": "2"}), Waiting},
		"items instead of all":    {all(hashes{"a": "1", "b": "2"}), keys(hashes{"a": "1"}), Waiting},
		"a renewal":               {keys(hashes{"a": "1"}), keys(hashes{"a": "9"}), Progressing},
		"a key with a renewal":    {keys(hashes{"a": "1"}), keys(hashes{"a": "9", "b": "2"}), Progressing},
		"a new file":              {all(hashes{"a": "1"}), all(hashes{"a": "1", "b": "2"}), Progressing},
		"an optional key appears": {keys(hashes{"a": ""}), keys(hashes{"a": "1", "b": "2"}), Progressing},
		"short hashes collide":    {keys(hashes{"a": "1"}), keys(hashes{"a": "1"}), Progressing},
		"an earlier release":      {nil, keys(hashes{"b": "2"}), Progressing},
		"too many keys":           {keys(hashes{"a": "1"}), nil, Progressing},
	} {
		for _, kind := range []string{"Secret", "ConfigMap"} {
			using := func(site string, used *UsedKeys) Revision {
				revision := rendered("good", site)
				revision.Secrets = hashes{}
				hashesOf(revision, kind)["shipper"] = site
				if used != nil {
					revision.Keys = map[string]UsedKeys{kind + "/shipper": *used}
				}
				return revision
			}
			s := newService(Policy{})
			s.Desired = using("old", c.before)
			assert.Equal(t, c.want, s.deploy(using("new", c.after), Policy{}), "%s: %s", kind, name)
			assert.Equal(t, c.want == Waiting, s.Cause == SiteCause, "%s: %s", kind, name)
		}
	}
}
