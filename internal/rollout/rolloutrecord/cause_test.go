// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func describedRevision(version, spec, script string) Revision {
	r := NewRevision(fmt.Appendf(nil, `{"metadata":{"labels":{%q:%q},"name":%q}}`,
		datapower.VersionLabel, version, spec+script))
	r.Spec, r.Site, r.Secrets = []byte(spec), "site", map[string]string{"admin": "a"}
	r.ConfigMaps = map[string]string{"shop-local": script, "shop": "a"}
	r.Files = map[string]map[string]string{"shop-local": {"hello.js": script, "other.js": "a"}}
	return r
}

func TestACauseNamesWhatHasChanged(t *testing.T) {
	const old, env = "10.6.0.11", `{"env":[{"name":"PASSWORD","value":"hush"}]}`
	before := describedRevision(old, "{}", "a")
	edited := func(edit func(*Revision)) Revision {
		r := describedRevision(old, "{}", "b")
		edit(&r)
		return r
	}
	for want, after := range map[string]Revision{
		"shop-local/hello.js":           describedRevision(old, "{}", "b"),
		"spec.env, shop-local/hello.js": describedRevision(old, env, "b"),
		SiteCause:                       describedRevision(old, `{"replicas":3}`, "a"),

		"spec.version 10.6.0.11 to 11.0.0.3": describedRevision("11.0.0.3", `{"license":{"license":"new"}}`, "a"),

		"ConfigMap shop-local":              edited(func(r *Revision) { r.Files = nil }),
		"shop-local/hello.js, Secret admin": edited(func(r *Revision) { r.Secrets["admin"] = "b" }),
		"shop-local/hello.js, " + SiteCause: edited(func(r *Revision) { r.Site = "other" }),
		"":                                  edited(func(r *Revision) { r.Spec = nil }),
	} {
		assert.Equal(t, want, CauseOf(before, after))
	}
}

func TestACauseIsBoundedAndHasNoControlCharacters(t *testing.T) {
	after := describedRevision("", "{}", "b")
	for i := range 50 {
		after.Files["shop-local"][fmt.Sprint("\x1b[2J\u009b", strings.Repeat("a", i*50))] = "new"
	}
	cause := CauseOf(describedRevision("", "{}", "a"), after)
	assert.LessOrEqual(t, len(cause), 300)
	assert.False(t, strings.ContainsFunc(cause, unicode.IsControl), "%q", cause)
}

func TestTheCauseCoversAllEditsSinceTheStableRevision(t *testing.T) {
	stable := describedRevision("", "{}", "a")
	r := Record{Stable: &stable, Desired: stable}
	next := func(spec, script string) string {
		r = Next(r, Observation{}, &Change{Revision: describedRevision("", spec, script)})
		return r.Cause
	}
	assert.Empty(t, next("{}", "a"))
	assert.Equal(t, "shop-local/hello.js", next("{}", "b"))
	assert.Equal(t, "spec.debug, shop-local/hello.js", next(`{"debug":true}`, "b"))
	assert.Equal(t, "spec.debug, shop-local/hello.js", next(`{"debug":true}`, "b"))
	assert.Equal(t, "spec.debug", next(`{"debug":true}`, "a"))
	assert.Equal(t, "revert of spec.debug", next("{}", "a"))
}

func TestTheCauseNamesTheFileOfAConfigMapThatKustomizeHasRenamed(t *testing.T) {
	revision := func(name, hash string) Revision {
		return Revision{
			Spec:       []byte(`{"domains": [{"name": "shop", "dpApp": {"local": ["` + name + `"]}}]}`),
			ConfigMaps: map[string]string{name: hash},
			Files:      map[string]map[string]string{name: {"hello.js": hash, "other.js": "same"}},
		}
	}
	assert.Equal(t, "files/hello.js", CauseOf(revision("files-5h7k2m9t4b", "a"), revision("files-c8d6f2g4h5", "b")))
}

// In the stage AdvanceCurrent, Kubernetes replaces the pods before either container has seen the restart.
func TestARestartHasItsOwnCauseWhicheverPodsAreLeft(t *testing.T) {
	edited := named("edited")
	record := Record{Stable: &edited, Desired: edited, Cause: "spec.env", Policy: Policy{Operated: true}}
	written := Plan{
		Stage: rolloutstate.AdvanceCurrent, Hash: edited.Hash, Desired: "edited", Stable: "edited", Cause: "spec.env",
	}
	for name, pods := range map[string][]Pod{
		"the old pod runs":       ready("edited"),
		"the old pod terminates": {{Name: "gw-0", Revision: "edited", Terminating: true}},
		"no pod exists":          nil,
		"the new pod is ready":   ready("restarted"),
	} {
		set := &Set{Plan: written, Replicas: 1, Current: "first", Update: "restarted", InSync: true}
		next := Next(record, Observation{Set: set, Pods: pods, Replicas: 1}, nil)
		assert.Equal(t, rolloutstate.RestartCause, next.Cause, name)
	}
	for _, stage := range []rolloutstate.Stage{rolloutstate.AdvanceCurrent, rolloutstate.UseDesired} {
		written.Stage = stage
		assert.Equal(t, rolloutstate.RestartCause, written.CauseFor("restarted"), stage)
		assert.Equal(t, "spec.env", written.CauseFor("edited"), stage)
	}
	assert.Empty(t, Plan{}.CauseFor("edited"), "the plan of Kubernetes' own rolling update names no revision")
}
