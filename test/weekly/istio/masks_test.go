//go:build slow

// SPDX-License-Identifier: Apache-2.0

package istio_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/routing"
	"github.com/datapower-operator/datapower-operator/test/lib/takeover"
)

const (
	rootAPI, rootRoute = "exposedapi/root", "virtualservice/root"
	pause              = "datapower.ibm.com/pause=true"
	closedAnswer       = "503 direct response"
	openAnswer         = `^outbound\|8080\|\|one\.\S+$`
)

// judgeRandomRoots needs a quarter of the changes, because each of them is near a private path.
func judgeRandomRoots(t *testing.T, istiod routing.Istiod) {
	outcomes := newIstioTally(t)
	t.Cleanup(func() {
		assert.Positive(t, outcomes.counts[routing.Masked], routing.Masked)
		assert.Positive(t, outcomes.counts[routing.Kept], routing.Kept)
	})
	for i := 0; 4*i*routing.ChangesPerWorld < *randomCases; i++ {
		world := routing.RandomRoot(*firstSeed + uint64(i))
		t.Run(world.Name, func(t *testing.T) {
			t.Parallel()
			play(t, world, func(scene *routing.Scene) {
				outcomes.add(istiod.Judge(scene))
				assert.Regexp(t, openAnswer, istiod.Answer(scene, "/index.html"), "/ stays open")
			})
		})
	}
}

// Istio must ignore the shields behind the rule that closes the route.
func judgeAUsersRewrite(t *testing.T, istiod routing.Istiod) {
	world := routing.SharedSales("rewrite")
	scene := world.Start(t, shared.With(t))
	istiod.Judge(scene)
	a := scene.At("rewrite-a")
	a.Kubectl("annotate", rootAPI, pause)
	istiod.Judge(scene)
	a.Kubectl("patch", rootRoute, "--type=json", "-p",
		`[{"op":"add","path":"/spec/http/2/rewrite","value":{"uri":"/app/"}}]`)
	edited := a.Field(rootRoute, ".spec")

	scene.Step(world.Steps[1])
	a.Says(rootAPI, "Routed", "False PathConflict", "already rewrites the path", "a port of its own")
	assert.Positive(t, istiod.Judge(scene)[routing.Kept])
	assert.Equal(t, closedAnswer, istiod.Answer(scene, "/index.html"))

	scene.At("rewrite-b").Delete("virtualservice/report")
	a.Becomes(rootRoute, ".spec", edited)
	a.Says(rootAPI, "Routed", "True")
}

// 0.8.0 is the last release whose shields have exceptions.
func judgeUpgrades(t *testing.T, istiod routing.Istiod) {
	releases := env.Releases(t)
	at := slices.IndexFunc(releases, func(r env.Release) bool { return r.Version == "0.8.0" })
	require.GreaterOrEqual(t, at, 0)
	source := takeover.BuildHelmOperator(t, releases[at].Commit)
	for i, u := range []upgrade{{false, false}, {true, false}, {false, true}, {true, true}} {
		t.Run(fmt.Sprintf("%+v", u), func(t *testing.T) { u.judge(t, istiod, fmt.Sprint("upgrade-", i), source) })
	}
}

// upgrade is the state of the API for "/" when the upgrade begins.
type upgrade struct{ isPaused, isClosed bool }

func (u upgrade) judge(t *testing.T, istiod routing.Istiod, name, source string) {
	const exceptions = ".spec.http[*].match[*].withoutHeaders"
	world := routing.BeforeMasks(name, u.isClosed)
	scene := world.StartRelease(t, shared.With(t), source)
	a := scene.At(name + "-a")
	a.Says(rootAPI, "Routed", "True")
	scene.Step(world.Steps[1])
	if u.isClosed {
		a.Says(rootAPI, "Routed", "False PathConflict")
	} else {
		a.Until("the shields leave out the other routes", func() error {
			got := a.Field(rootRoute, exceptions)
			if !strings.Contains(got, "/sales/report") || !strings.Contains(got, "/former/public") {
				return fmt.Errorf("the exceptions are %q", got)
			}
			return nil
		})
	}
	if u.isPaused {
		a.Kubectl("annotate", rootAPI, "exposedapi/shop", pause)
		a.Delete("exposedapi/former")
	}

	scene.Upgrade(t)
	want := map[string]string{"/index.html": closedAnswer, "/sales": closedAnswer, "/former": closedAnswer}
	if staysClosed := u.isPaused && u.isClosed; staysClosed {
		a.Says(rootAPI, "Routed", "False NotDeployed", "end the pause")
	} else {
		a.Says("exposedapi/sales", "Routed", "False Internal", "is masked")
		want = map[string]string{
			"/index.html": openAnswer, "/Metrics": "^404", "/Keys": closedAnswer,
			"/sales": routing.MaskedSuffix, "/Sales": routing.MaskedSuffix, "/former": routing.MaskedSuffix,
		}
	}
	assert.Positive(t, istiod.Judge(scene)[routing.Kept])
	assert.Empty(t, a.Field(rootRoute, exceptions))
	for path, answer := range want {
		assert.Regexp(t, answer, istiod.Answer(scene, path), path)
	}
}
