// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnotherRouteRemovesNoRefusalOfTheUser(t *testing.T) {
	s, root := shieldedSite(t, "")
	added := rulesIn(newVirtualService(t, `{http: [
		{match: [{uri: {prefix: /staff/secret}}], directResponse: {status: 404}},
		{match: [{uri: {prefix: /staff}}], route: [{destination: {host: two, port: {number: 80}}}]},
		{match: [{uri: {exact: /stock}}, {uri: {prefix: /stock-ui}}], directResponse: {status: 503}},
		{match: [{uri: {prefix: /soon}, withoutHeaders: {x-beta: {exact: '1'}}},
			{uri: {prefix: /ops}, authority: {regex: 'api.*'}}], directResponse: {status: 404}}]}`))
	s.edit(t, root.Key, func(rules []any) []any { return slices.Concat(added, rules) })
	s.addRoute(t, "hosts: [example.org]", "uri: {prefix: /s}")
	for path, want := range map[string]string{
		"/staff/secret": "404", "/stock-ui": "503", "/ops": "404", "/sales": masked, "/staff": "a/two",
	} {
		assert.Equal(t, want, s.answer(path), path)
	}
	assert.Subset(t, rulesIn(s.routes[root.Key]), added)
}

func TestARefusalOfTheUserLetsNoOtherRouteCloseTheRoot(t *testing.T) {
	s, root := newSite(defaults), openAPI("a", "root", "/", "one")
	s.apply(t, root)
	added := rulesIn(newVirtualService(t, `{http: [
		{match: [{uri: {prefix: /staff}}], directResponse: {status: 404}}]}`))
	s.edit(t, root.Key, func(rules []any) []any { return slices.Concat(added, rules) })
	s.rewrite(t, root.Key, map[string]any{"uri": "/app/"})
	s.addRoute(t, "hosts: [example.org]", "uri: {prefix: /s}")
	assert.Equal(t, "a/one", s.answer("/x"))
}

func TestAnInternalAPILeavesThe503OfAClosedAPIWithTheSamePath(t *testing.T) {
	s, _ := shieldedSite(t, "")
	s.apply(t, withKey(openAPI("a", "closed", "/sales", "one")))
	assert.Equal(t, "503", s.answer("/sales"))
}
