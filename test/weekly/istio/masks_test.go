//go:build slow

// SPDX-License-Identifier: Apache-2.0

package istio_test

import (
	"fmt"
	"slices"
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
				assert.Regexp(t, `^outbound\|8080\|\|one\.\S+$`, istiod.Answer(scene, "/index.html"), "/ stays open")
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
	a.Kubectl("patch", rootRoute, "--type=json", "-p", `[{"op":"add","path":"/spec/http/2/rewrite","value":{"uri":"/app/"}}]`)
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
	for i, c := range []struct{ isPaused, wasClosed bool }{{false, false}, {true, false}, {false, true}, {true, true}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			world := routing.BeforeMasks(fmt.Sprint("upgrade-", i), c.wasClosed)
			scene := world.StartRelease(t, shared.With(t), source)
			a := scene.At(world.Name + "-a")
			a.Says(rootAPI, "Routed", "True")
			scene.Step(world.Steps[1])
			if c.wasClosed {
				a.Says(rootAPI, "Routed", "False PathConflict")
			} else {
				a.Becomes(rootRoute, `.spec.http[*].match[0].withoutHeaders.*.regex`,
					"/sales/report.* /former/public([/?].*)?")
			}
			if c.isPaused {
				a.Kubectl("annotate", rootAPI, "exposedapi/shop", pause)
				a.Delete("exposedapi/former")
			}

			scene.Upgrade(t)
			a.Until("the exceptions are gone", func() error {
				if exceptions := a.Field(rootRoute, ".spec.http[*].match[*].withoutHeaders"); exceptions != "" {
					return fmt.Errorf("the route for / has %s", exceptions)
				}
				return nil
			})
			want := map[string]string{
				"/index.html": `\|one\.\S+$`, "/Metrics": "^404", "/Keys": "^503",
				"/sales": routing.MaskedSuffix, "/Sales": routing.MaskedSuffix, "/former": routing.MaskedSuffix,
			}
			if c.isPaused && c.wasClosed {
				want = map[string]string{"/index.html": closedAnswer, "/sales": closedAnswer, "/former": closedAnswer}
			} else {
				a.Says("exposedapi/sales", "Routed", "False Internal", "is masked")
			}
			assert.Positive(t, istiod.Judge(scene)[routing.Kept])
			for path, answer := range want {
				assert.Regexp(t, answer, istiod.Answer(scene, path), path)
			}
		})
	}
}
