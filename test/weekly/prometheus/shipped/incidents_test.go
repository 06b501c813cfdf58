//go:build slow

// SPDX-License-Identifier: Apache-2.0

package shipped_test

import (
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/resourcemetrics"
	"github.com/datapower-operator/datapower-operator/test/lib/shipped"
)

// metricsOfStatus returns the metrics of the service prod/gw. The status lists conditions as Type or Type=Reason. The
// value after Warning is a kind of warning, so Warning alone is a status that another operator's CRD has pruned.
func metricsOfStatus(t *testing.T, status string) []*dto.MetricFamily {
	t.Helper()
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw"}}
	for field := range strings.FieldsSeq(status) {
		c := metav1.Condition{Status: metav1.ConditionTrue}
		switch c.Type, c.Reason, _ = strings.Cut(field, "="); {
		case c.Type == "Available" && c.Reason != "GatewaysReady":
			c.Status = metav1.ConditionFalse
		case c.Type == "Warning" && c.Reason != "":
			service.Status.Warnings = append(service.Status.Warnings, v1beta3.Warning{Kind: c.Reason})
		}
		service.Status.Conditions = append(service.Status.Conditions, c)
	}
	scheme, registry := runtime.NewScheme(), prometheus.NewPedanticRegistry()
	require.NoError(t, v1beta3.AddToScheme(scheme))
	cached := fake.NewClientBuilder().WithScheme(scheme).WithObjects(service).Build()
	collector := resourcemetrics.New(cached, func() bool { return true })
	collector.Synced()
	registry.MustRegister(collector)
	families, err := registry.Gather()
	require.NoError(t, err)
	return families
}

const (
	serving = "Available=GatewaysReady "
	healthy = serving + "Ready "

	ofGateway   = `{namespace="prod",service="gw",pod="gw-0",`
	release     = `datapower_operator_release_state{namespace="prod",name="gw",`
	failed      = release + `kind="DataPowerService",state="Failed"} 1`
	pending     = release + `kind="DataPowerService",state="Pending"} 1`
	peering     = "\ndatapower_operator_peering_unhealthy_gateways" + ofGateway
	certificate = "datapower_certificate_notice_timestamp_seconds" + ofGateway + `domain="shop",certificate="tls"} `
)

// incidents have a status, further series, and the alerts that fire after an hour. These are the combinations of
// causes. The common incidents are in cmd/kubectl-datapower/internal/weekly/guides.
var incidents = map[string]struct{ status, series, alerts string }{
	"healthy":            {healthy + "Warning=Insecure", "", ""},
	"stop":               {"Available=Stopped Ready Warning=CertificateExpired Warning=NotExposed", pending, ""},
	"stop when rejected": {"Available=Stopped Stalled=RequestFailed Warning", "", ""},
	"hibernation":        {"Available=Hibernated Warning=CertificateExpiring", "", ""},
	"blocked, pruned":    {serving + "Stalled=LintFailed Warning", "", "RolloutStopped warning"},
	"pause with change":  {healthy + "Reconciling=SpecNotDeployed", "", "ServiceNotReady warning"},
	"never deployed":     {"Available=GatewaysStarting", pending, "ServiceNotReady warning"},
	"pruned warning":     {healthy + "Warning", "", "ServiceWarning warning"},
	"stale peers":        {healthy, peering + `reason="StalePeers"} 1`, "PeeringStalePeers warning"},
	"split brain": {
		healthy, peering + `reason="SplitBrain"} 1` + peering + `reason="LinkDown"} 1`, "PeeringBroken critical",
	},
	"expiring": {healthy + "Warning=CertificateExpiring", certificate + "0", "GatewayCertificateExpiring warning"},
	"expiring in an unread domain": {
		healthy + "Warning=CertificateExpiring", certificate + "86400", "GatewayCertificateExpiring warning",
	},
	"fresh short-lived certificate": {healthy, certificate + "86400", ""},

	"expired":        {healthy + "Warning=CertificateExpired", certificate + "0", "GatewayCertificateExpired critical"},
	"ignored expiry": {healthy, certificate + "0", "GatewayCertificateExpiring warning"},

	"soak": {serving + "Reconciling=Soaking Warning=RenewalWaits", "", ""},
	"soak with a place": {
		serving + "Reconciling=AwaitingPromotion",
		`datapower_operator_site_change_place{namespace="prod",name="gw",service="gw"} 1` +
			"\n" + `datapower_operator_site_change_waiting_services{job="another"} 1`, "",
	},
	"soak for a day": {
		serving + "Reconciling=AwaitingPromotion Warning=PromotionOverdue", "", "ServiceWarning warning",
	},
	"soak with an early certificate": {
		serving + "Reconciling=Soaking Warning=CertificateNotYetValid", "", "ServiceWarning warning",
	},
	"API with the name of a service": {
		serving, release + `kind="ExposedAPI",state="Failed"} 1`, "ReleaseFailed warning,ServiceNotReady warning",
	},
}

func TestEachCauseRaisesOneAlert(t *testing.T) {
	for name, incident := range incidents {
		t.Run(name, func(t *testing.T) {
			var want []string
			for alert := range strings.FieldsFuncSeq(incident.alerts, func(r rune) bool { return r == ',' }) {
				want = append(want, "DataPower"+alert)
			}
			firing := shipped.Firing{0: nil, time.Hour: want}
			shipped.AssertFiring(t, firing, metricsOfStatus(t, incident.status), incident.series)
		})
	}
}

func TestAnOutageIsCriticalWithinTwoMinutesAndAStartIsNot(t *testing.T) {
	var scraped struct {
		Spec struct {
			Endpoints []struct{ Interval metav1.Duration }
		}
	}
	read(t, "config/prometheus/servicemonitor.yaml", &scraped)
	scrape := scraped.Spec.Endpoints[1].Interval.Duration
	require.Positive(t, scrape)
	evaluation, err := time.ParseDuration(rulesOf(t, "domain").Groups[1].Interval)
	require.NoError(t, err)

	left := 2*time.Minute - scrape - evaluation
	want := shipped.Firing{left: {"DataPowerServiceDown critical"}}
	shipped.AssertFiring(t, want, metricsOfStatus(t, "Available=Outage"))
	shipped.AssertFiring(t, shipped.Firing{14 * time.Minute: nil}, metricsOfStatus(t, "Available=GatewaysStarting"))
}
