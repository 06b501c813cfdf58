// SPDX-License-Identifier: Apache-2.0

package gatewaymetrics

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	standin "github.com/datapower-operator/datapower-operator/test/gateway"
)

const (
	upSeries      = "gateway_up{pod=gw-0}"
	omittedSeries = "gateway_series_omitted{pod=gw-0}"
	shopStatus    = "GET /mgmt/status/shop/"
)

// breakAt makes gw-0 break the connection in its responses to the requests that begin with a text.
func (s *shop) breakAt(request string) {
	s.gateway["gw-0"].SetFaults(standin.Faults{Only: request, HalfWritten: true})
}

func TestAReadEndsAfterTheIntervalAndKeepsWhatHasArrived(t *testing.T) {
	t.Parallel()
	settings := on()
	*settings.IntervalSeconds = 2
	s := newShop(t, settings, "", "gw-0")
	s.gateway["gw-0"].SetFaults(standin.Faults{Only: shopStatus, Hang: true})
	started := time.Now()
	assert.Equal(t, 2*time.Second, s.turn("gw-0"), "The next read has no pause.")
	assert.Less(t, time.Since(started), firstTime)
	assert.Equal(t, 1.0, s.served()[upSeries])
	assert.Positive(t, s.served()[omittedSeries])
	assert.Contains(t, s.served(), "domain_save_needed{domain=shop,pod=gw-0}")
}

func TestOnlyTheFirstRequestDecidesWhetherAGatewayAnswers(t *testing.T) {
	for request, want := range map[string]struct {
		up, omitted float64
		hasTCP      bool
	}{
		"GET /mgmt/status/default/DomainStatus": {0, 0, false},
		"GET /mgmt/status/default/CPUUsage":     {1, 2, false},
		"GET /mgmt/status/default/ObjectStatus": {1, 2, true},
		shopStatus:                              {1, 1, true},
	} {
		s := newShop(t, on(), "", "gw-0")
		s.breakAt(request)
		s.turn("gw-0")
		served := s.served()
		_, hasTCP := served["tcp_established_total{pod=gw-0}"]
		assert.Equal(t, want.up, served[upSeries], request)
		assert.Equal(t, want.omitted, served[omittedSeries], request)
		assert.Equal(t, want.hasTCP, hasTCP, request)
	}
}

func TestAPasswordThatIsRefusedDuringAReadIsNotSentAgain(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.gateway["gw-0"].SetFaults(standin.Faults{Only: "GET /mgmt/status/default/CPUUsage", Unauthorized: true})
	assert.Equal(t, maxPause, s.turn("gw-0"))
}

func TestAPartialReadClearsNoWarningAboutObjects(t *testing.T) {
	for name, faults := range map[string]standin.Faults{
		"no response":  {Only: shopStatus, HalfWritten: true},
		"server error": {Only: shopStatus + "ObjectStatus", ServerErrors: -1},
		"malformed":    {Only: shopStatus + "ObjectStatus", Malformed: true},
	} {
		s := newShop(t, on(), missingKey, "gw-0")
		s.makeReady()
		condition := func() corev1.PodCondition {
			return gatewaypod.Condition(s.readPod(), datapower.PodConditionObjectsHealthy)
		}
		warning := condition()
		require.Equal(t, corev1.ConditionFalse, warning.Status)

		const down = "object_down{class=CryptoKey,domain=shop,object=lost,pod=gw-0}"
		s.gateway["gw-0"].SetFaults(faults)
		assert.Equal(t, warning, condition(), name)
		assert.Contains(t, s.served(), down, name)
		s.gateways.Clear() // The operator restarts.
		assert.Equal(t, warning, condition(), name)

		s.gateway["gw-0"].SetFaults(standin.Faults{})
		s.gateway["gw-0"].SetStatus("shop", "ObjectStatus")
		assert.Equal(t, corev1.ConditionTrue, condition().Status, name)
		assert.NotContains(t, s.served(), down, name)
	}
}

func TestAPartialReadRaisesTheWarningAboutObjects(t *testing.T) {
	s := newShop(t, on(), missingKey+"statistics\n", "gw-0")
	s.breakAt(shopStatus + "HTTPTransactions2")
	s.makeReady()
	assert.Contains(t, gatewaypod.Condition(s.readPod(), datapower.PodConditionObjectsHealthy).Message, "shop/lost")
	assert.Equal(t, 1.0, s.served()[omittedSeries])
}

func TestAPartialReadKeepsTheDatesOfCertificates(t *testing.T) {
	s := newShop(t, on(), "crypto\n  certificate \"gw\" \"cert:///gw.pem\"\nexit\n", "gw-0")
	const labels = "{certificate=gw,domain=shop,pod=gw-0}"
	issued := s.host.Certificate()
	notice := issued.NotAfter.Add(-issued.NotAfter.Sub(issued.NotBefore) / 7)
	s.turn("gw-0")
	assert.InDelta(t, notice.Unix(), s.served()[metricNotice+labels], 10)

	s.breakAt("POST /mgmt/actionqueue/shop")
	s.pass(certificateInterval)
	s.turn("gw-0")
	assert.Equal(t, 1.0, s.served()[omittedSeries])
	assert.InDelta(t, notice.Unix(), s.served()[metricNotice+labels], 10)
	assert.Contains(t, s.served(), metricExpiry+labels)

	s.gateway["gw-0"].SetFaults(standin.Faults{})
	s.pass(maxPause)
	s.turn("gw-0")
	assert.NotContains(t, s.served(), omittedSeries)
}

func TestADomainThatDoesNotRespondHidesNoLaterDomain(t *testing.T) {
	s := newShop(t, on(), missingKey, "gw-0")
	s.breakAt("GET /mgmt/status/default/ObjectStatus")
	s.turn("gw-0")
	s.turn("gw-0")
	assert.Contains(t, s.served(), "object_down{class=CryptoKey,domain=shop,object=lost,pod=gw-0}")

	s = newShop(t, on(), "crypto\n  certificate \"gw\" \"cert:///gw.pem\"\nexit\n", "gw-0")
	s.breakAt("GET /mgmt/config/default/")
	const expiry = metricExpiry + "{certificate=gw,domain=shop,pod=gw-0}"
	s.turn("gw-0")
	require.NotContains(t, s.served(), expiry)
	s.pass(maxPause)
	s.turn("gw-0")
	assert.Contains(t, s.served(), expiry)
}

func TestANamespaceLeavesWorkersToOthers(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	for range workersOfNamespace {
		require.True(t, s.reads.begin("shop"))
	}
	assert.Equal(t, time.Second, s.turn("gw-0"))
	assert.Empty(t, s.served())
	assert.True(t, s.reads.begin("other"))

	s.reads.end("shop")
	s.reconcile("gw-0")
	assert.Equal(t, 1.0, s.served()[upSeries])
	assert.True(t, s.reads.begin("shop"), "The read has returned its worker.")
}
