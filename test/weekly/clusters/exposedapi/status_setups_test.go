//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// A role that leaves out what a cluster does not use, or a conversion webhook that does not answer, blocks no URL.
func TestWhatCannotBeListedBlocksNoRoute(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "unlisted")
	s.service("prodcatapi")
	s.without("components", "list", "watch")
	s.without("gateways", "list", "watch")
	s.without("servicemonitors", "list", "watch")
	s.restart()
	// Without a Gateway, the operator finds the ingress Service by its label, as TM Forum's operator does.
	s.Kubectl("label", "service/istio-ingress", "istio=ingressgateway")
	s.address()
	s.Apply(env.ExposedAPI("catalog", path))
	s.Says("exposedapi/catalog", "Routed", "False AddressPending")
	s.address(`{"ip":"203.0.113.10"}`)
	s.Becomes("exposedapi/catalog", url, "https://203.0.113.10"+path)

	// Who has a path, and which URL, depends on the VirtualServices. Half of them would decide wrongly.
	s.without("virtualservices", "list", "watch")
	s.restart()
	got := s.Says("exposedapi/catalog", "Deployed", "False KindNotListed", "VirtualService.networking.istio.io")
	assert.Equal(t, "https://203.0.113.10"+path, env.Field(got, url))
	assert.Regexp(t, "^True Routed", env.Condition(got, "Routed"))
}

func TestTheLifeOfAnAPIWithTheCRDOfODACanvas(t *testing.T) {
	crd := env.CanvasCRD(t, "ExposedAPI", "v1", "v1beta4", "v1beta3")
	live(t, serve(t, crd, env.IstioCRDs(t), env.ServiceMonitorCRD(t)))
}
