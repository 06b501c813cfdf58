// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestAnIgnoredFieldStaysOnItsRuleOfARoute(t *testing.T) {
	const (
		shield      = "match: [{uri: {prefix: /sales/}}], directResponse: {status: 404}"
		otherShield = "match: [{uri: {prefix: /staff/}}], directResponse: {status: 404}"
		spellings   = "name: s, match: [{uri: {regex: sales}}], directResponse: {status: 404}"
		widened     = "name: s, match: [{uri: {regex: sales.*}}], directResponse: {status: 404}"
		shop        = "match: [{uri: {prefix: /shop}}], route: [{destination: {host: shop}}]"
		root        = "match: [{uri: {prefix: /}}], route: [{destination: {host: one}}]"
		edited      = "match: [{uri: {prefix: /}, port: 443}], route: [{destination: {host: one}}]"
		closed      = "match: [{uri: {prefix: /}}], directResponse: {status: 503}"
		mask        = ", rewrite: {uriRegexRewrite: {match: sales, rewrite: /.not-published}}"
		widerMask   = ", rewrite: {uriRegexRewrite: {match: sales|staff, rewrite: /.not-published}}"
		fast, slow  = ", timeout: 1s", ", timeout: 9s"
	)
	type rules = []string
	route := func(http rules) *unstructured.Unstructured {
		return object(t, "{kind: VirtualService, spec: {http: [{"+strings.Join(http, "}, {")+"}]}}")
	}
	refusing, masking := rules{shield, spellings, root}, rules{root + mask}
	tests := map[string]struct {
		pointer              string
		live, rendered, want rules
	}{
		"a new mask":          {"/*/rewrite", refusing, masking, masking},
		"a numbered rule":     {"/0/match", refusing, masking, masking},
		"the match":           {"/*/match", refusing, masking, masking},
		"the destination":     {"/*/route", refusing, masking, masking},
		"the refusals return": {"/*/match", masking, refusing, refusing},
		"a mask alone":        {"/*/rewrite", rules{root}, masking, masking},
		"a wider mask": {"/*/rewrite/uriRegexRewrite/match",
			masking, rules{root + widerMask}, rules{root + widerMask}},
		"as many other refusals": {"/*/match",
			refusing, rules{otherShield, widened, root}, rules{otherShield, widened, root}},
		"the route opens":  {"/*/route", rules{closed}, rules{root}, rules{root}},
		"the route closes": {"/*/directResponse", rules{root}, rules{closed}, rules{closed}},
		"an edited match":  {"/*/match", rules{shield, edited}, masking, rules{edited + mask}},
		"a lost last rule": {"/*/match", rules{shop}, rules{shop, root}, rules{shop, root}},
		"timeouts": {"/*/timeout",
			rules{shield, shop + slow, root + ", timeout: 5s"}, rules{shop + fast, root + mask + fast},
			rules{shop + slow, root + mask + ", timeout: 5s"}},
		"an appended rule": {"/*/timeout", rules{root + slow, shop + fast}, rules{root + fast}, rules{root + slow}},
		"all rules":        {"", refusing, masking, refusing},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			live := route(test.live)
			ignored := Ignored{{Kind: "VirtualService", Paths: []string{"/spec/http" + test.pointer}}}
			assert.Equal(t, route(test.want), ignored.asWritten(route(test.rendered), live))
			assert.Equal(t, route(test.live), live, "the live object is only read")
		})
	}
}
