// SPDX-License-Identifier: Apache-2.0

package routes_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/routes"
)

// cached returns generation 2 of a route as the cache has it. The spec was changed at one o'clock.
func cached(t *testing.T, answers ...string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute,
		metadata: {name: gw-web, namespace: shop, generation: 2, creationTimestamp: "2026-01-01T00:00:00Z",
			labels: {helm.sdk.operatorframework.io/owner-uid: u},
			managedFields: [{time: "2026-01-01T01:00:00Z"}, {time: "2026-01-01T02:00:00Z", subresource: status}]},
		spec: {parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: public, sectionName: web}]},
		status: {parents: [%s]}}`, strings.Join(answers, ",")), u))
	routes.Slim(u)
	once := u.DeepCopy()
	routes.Slim(u)
	require.Equal(t, once, u, "informers may transform an object twice")
	return u
}

func answer(parent string, conditions ...string) string {
	return fmt.Sprintf("{parentRef: {%s}, conditions: [{%s}]}", parent, strings.Join(conditions, "}, {"))
}

const (
	public   = "name: public, sectionName: web"
	yes      = `type: Accepted, status: "True", observedGeneration: 2`
	timeless = `type: Accepted, status: "False", reason: NotAllowedByListeners, message: Go away.`
	no       = timeless + ", observedGeneration: 2"
)

func TestOnlyThePresentAnswerOfAPresentParentCounts(t *testing.T) {
	const subject = `HTTPRoute "gw-web" (spec.expose) `
	const parent = `listener "web" of Gateway "shop/public"`
	refused := []routes.Problem{{Text: subject + "is refused by " + parent +
		" with Accepted=False (NotAllowedByListeners: Go away): " +
		"allow this namespace and this kind in allowedRoutes of the parent's listener"}}
	unresolved := []routes.Problem{{Text: subject + "is refused by " + parent +
		" with ResolvedRefs=False (Odd): correct the port's route or the parent"}}
	unanswered := []routes.Problem{{
		Text: subject + "has no answer from " + parent +
			": check that this parent exists, and that its controller runs and supports this kind of route",
		From: time.Date(2026, 1, 1, 1, 0, 30, 0, time.UTC).Local(),
	}}
	for answers, want := range map[string][]routes.Problem{
		answer(public, yes):                            nil,
		answer(public+", namespace: shop", yes):        nil,
		answer(public, no) + "," + answer(public, yes): nil,

		answer(public, no):       refused,
		answer(public, timeless): refused,
		answer(public, no) + "," + answer("name: former", yes):                  refused,
		answer(public, yes, `type: ResolvedRefs, status: "False", reason: Odd`): unresolved,

		"":                                      unanswered,
		answer("name: public", no):              unanswered,
		answer(public+", namespace: other", no): unanswered,
		answer(public, timeless+", observedGeneration: 1"):  unanswered,
		answer(public, `type: Accepted, status: "Unknown"`): unanswered,
	} {
		assert.Equal(t, want, routes.Problems(cached(t, answers)), answers)
	}
}

func TestAForeignStatusFillsNeitherTheCacheNorTheWarning(t *testing.T) {
	long := strings.Repeat(`a\e\n`, 5000)
	huge := answer(public, `type: Accepted, status: "False", reason: "`+long+`", message: "`+long+`"`)
	route := cached(t, strings.Repeat(huge+",", 40))
	assert.Less(t, len(fmt.Sprint(route.Object)), 20_000)
	problems := routes.Problems(route)
	require.Len(t, problems, 1)
	assert.Less(t, len(problems[0].Text), 600)
	assert.NotContains(t, problems[0].Text, "\x1b")

	route.SetLabels(nil)
	routes.Slim(route)
	assert.Less(t, len(fmt.Sprint(route.Object)), 200, "a route of somebody else")
	assert.Equal(t, "gw-web", route.GetName())
}
