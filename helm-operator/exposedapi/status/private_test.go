// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

func TestARootThatCannotMaskAPathSaysWhyItIsClosed(t *testing.T) {
	tooLong := paths.Obstacle{Path: "/sales", Rival: oda.Key{Kind: "VirtualService", Namespace: "b", Name: "report"}}
	rewritten := tooLong
	rewritten.IsRewritten = true
	for cause, in := range map[string]Input{
		"1,024 bytes":       {Obstacle: &tooLong},
		"rewrites the path": {Barrier: &rewritten, HeldBack: true},
	} {
		in.API, in.Route = shop(), "uid"
		in.API.Path = "/"
		got := routed(in)
		assert.Equal(t, metav1.ConditionFalse, got.Status)
		assert.Equal(t, oda.ReasonPathConflict, got.Reason)
		assert.Regexp(t, "with 503.* the path /sales .* b/report .*"+cause+".* a port of its own", got.Message)
	}
}

func TestAPausedRootSaysThatAnotherPortIsNotEnough(t *testing.T) {
	in := Input{API: shop(), Route: "uid", HeldBack: true, Barrier: &paths.Obstacle{Path: "/sales"}}
	assert.Regexp(t, "pause .* even if .* another port.* remove the rules for /sales from", routed(in).Message)
}

func TestAPrivateAPINamesTheShorterRouteToItsService(t *testing.T) {
	closed, internal := shop(), shop()
	closed.Policies = []oda.Policy{{Field: "spec.template", ControlsAccess: true}}
	internal.Segment = oda.SegmentSecurity
	for _, api := range []oda.API{closed, internal} {
		in := Input{API: api, Route: "uid", Settings: oda.Settings{InternalSegments: []string{oda.SegmentSecurity}}}
		assert.NotContains(t, routed(in).Message, "shorter")
		in.Shorter = &paths.Shorter{Owner: oda.Key{Kind: "ExposedAPI", Namespace: "a", Name: "site"}, Path: "/"}
		assert.Regexp(t, "route for / of ExposedAPI a/site .* Only a Service or port of its own", routed(in).Message)
		assert.NotContains(t, routed(in).Message, "masked")
		in.Shorter.IsMasked = true
		assert.Regexp(t, "is masked, .* the path /.not-published", routed(in).Message)
		assert.NotContains(t, routed(in).Message, "refuse")
	}
}

func TestAMetricsAPIWithoutASegmentSaysHowToPublishIt(t *testing.T) {
	in := Input{API: metrics(), Settings: oda.Settings{InternalSegments: []string{oda.SegmentManagement}}}
	assert.Regexp(t, "counts as managementFunction, .* set spec.segment to coreFunction", routed(in).Message)
}

func TestTheAdviceToIgnorePoliciesNamesItsReach(t *testing.T) {
	api := shop()
	api.Policies = []oda.Policy{{Field: "spec.template", ControlsAccess: true}}
	assert.Contains(t, WhyClosed(api, oda.Settings{}), "=ignore, but that opens the closed APIs of all namespaces")
}
