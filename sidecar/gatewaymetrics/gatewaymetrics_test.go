package gatewaymetrics

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	standin "github.com/datapower-operator/datapower-operator/test/gateway"
)

const interval = 30 * time.Second

// row is a row of a status provider.
type row = map[string]any

func reference(name string) row { return row{"value": name, "href": "/mgmt/config/any"} }

func TestAGatewayIsReadAtItsTurn(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	first := s.reconcile("gw-0")
	assert.LessOrEqual(t, first, interval)
	assert.Positive(t, first)
	assert.Empty(t, s.served(), "before its first turn")
	s.pass(first)
	assert.Equal(t, interval, s.reconcile("gw-0"))
	assert.Equal(t, 1.0, s.served()["gateway_up{pod=gw-0}"])
	asked := s.host.Requests().Last()
	s.pass(interval / 2)
	assert.Equal(t, interval/2, s.reconcile("gw-0"), "an event of the pod does not bring the next read forward")
	assert.Equal(t, asked, s.host.Requests().Last())
}

func TestWhatTheGatewaySaysIsServed(t *testing.T) {
	s := newShop(t, on(), "gateway-peering \"sessions\"\nexit\nstatistics\n", "gw-0")
	gw := s.gateway["gw-0"]
	gw.SetStatus("default", "CPUUsage", row{"tenSeconds": 90, "oneMinute": 12})
	gw.SetStatus("default", "MemoryStatus", row{"Usage": 25, "TotalMemory": 4096, "UsedMemory": 1024})
	gw.SetStatus("default", "ConnectionsAccepted", row{"oneMinute": 7})
	gw.SetStatus("default", "TCPSummary", row{"established": 5, "time_wait": 2})
	gw.SetStatus("default", "FilesystemStatus", row{"FreeTemporary": 2, "TotalTemporary": 8})
	gw.SetStatus("default", "ObjectStatus")
	gw.SetStatus("default", "LogTargetStatus")
	gw.SetStatus("default", "DomainStatus", row{"Domain": "default", "SaveNeeded": "off"}, row{"Domain": "shop", "SaveNeeded": "on"})
	object := func(class, name, admin, op, code string) row {
		return row{"Class": class, "Name": name, "AdminState": admin, "OpState": op, "EventCode": code}
	}
	gw.SetStatus("shop", "ObjectStatus",
		object("Statistics", "statistics", "enabled", "up", "0x00000000"), object("LogTarget", "audit", "enabled", "up", "0x00000000"),
		object("GatewayPeering", "sessions", "enabled", "up", "0x00000000"), object("AnalyticsEndpoint", "a7s", "enabled", "up", "0x00000000"),
		object("APIGateway", "apis", "enabled", "up", "0x00000000"), object("OpenTelemetryExporter", "otel", "enabled", "up", "0x00000000"),
		object("HTTPSourceProtocolHandler", "web", "enabled", "down", "0x00b30002"),
		object("HTTPSourceProtocolHandler", "old", "disabled", "down", "0x0034000d"),
		object("APIConnectGatewayService", "apic-gw-service", "enabled", "down", "0x00350022"),
		object("CRLFetch", "crl", "enabled", "down", "0x00000000"),
	)
	service := func(value int) row {
		return row{"serviceClass": "MultiProtocolGateway", "proxy": "orders", "oneMinute": value}
	}
	gw.SetStatus("shop", "HTTPTransactions2", service(120))
	gw.SetStatus("shop", "HTTPMeanTransactionTime2", service(250))
	gw.SetStatus("shop", "LogTargetStatus",
		row{"LogTarget": reference("audit"), "Status": "active", "EventsProcessed": 164, "EventsDropped": 3, "EventsPending": 1, "EventsPendingHighest": 9, "RequestedMemory": 5})
	gw.SetStatus("shop", "GatewayPeeringStatus",
		row{"Address": "10.0.0.1", "Name": "sessions", "ReplicationOffset": 42, "LinkStatus": "ok", "Primary": "no"},
		row{"Address": "10.0.0.9", "Name": "sessions", "ReplicationOffset": 43, "LinkStatus": "ok", "Primary": "yes"})
	gw.SetStatus("shop", "AnalyticsEndpointStatus2", row{"AnalyticsEndpoint": reference("a7s"), "Success": 10, "Drop": 1, "Pending": 2})
	gw.SetStatus("shop", "APIDocumentCachingSummary",
		row{"APIGateway": reference("apis"), "DocCount": 4, "ExpiredCount": 1, "CacheSizeKiB": 64, "KiByteCount": 2})
	gw.SetStatus("shop", "OpenTelemetryExporterStatus", row{"Exporter": reference("otel"), "SuccessSpans": 9, "FailedSpans": 2, "DroppedSpans": 1})
	s.turn("gw-0")
	served := s.served()
	assert.Positive(t, served["gateway_read_timestamp_seconds{pod=gw-0}"])
	delete(served, "gateway_read_timestamp_seconds{pod=gw-0}")
	assert.Equal(t, map[string]float64{
		"gateway_up{pod=gw-0}": 1, "version_info{build=stand-in,pod=gw-0,version=" + standin.DefaultFirmware + "}": 1,
		"cpu_usage_ratio{pod=gw-0}": 0.12, "memory_usage_ratio{pod=gw-0}": 0.25, "memory_size_bytes{pod=gw-0}": 4 << 20, "memory_used_bytes{pod=gw-0}": 1 << 20,
		"filesystem_size_bytes{filesystem=temporary,pod=gw-0}": 8 << 20, "filesystem_free_bytes{filesystem=temporary,pod=gw-0}": 2 << 20,
		"connections_accepted{pod=gw-0}": 7, "tcp_established_total{pod=gw-0}": 5, "tcp_time_wait_total{pod=gw-0}": 2,
		"domain_save_needed{domain=default,pod=gw-0}": 0, "domain_save_needed{domain=shop,pod=gw-0}": 1,
		"object_down{class=HTTPSourceProtocolHandler,domain=shop,object=web,pod=gw-0}":                     1,
		"http_transactions{class=MultiProtocolGateway,domain=shop,pod=gw-0,proxy=orders}":                  120,
		"http_mean_transaction_time_seconds{class=MultiProtocolGateway,domain=shop,pod=gw-0,proxy=orders}": 0.25,
		"logtarget_status_up{domain=shop,logtarget=audit,pod=gw-0}":                                        1,
		"logtarget_events_processed{domain=shop,logtarget=audit,pod=gw-0}":                                 164,
		"logtarget_events_dropped{domain=shop,logtarget=audit,pod=gw-0}":                                   3,
		"logtarget_events_pending{domain=shop,logtarget=audit,pod=gw-0}":                                   1,
		"logtarget_events_highest_pending{domain=shop,logtarget=audit,pod=gw-0}":                           9,
		"logtarget_requested_memory{domain=shop,logtarget=audit,pod=gw-0}":                                 5,
		"gateway_peering_primary_info{domain=shop,peering_group=sessions,pod=gw-0}":                        0,
		"gateway_peering_primary_link{domain=shop,peering_group=sessions,pod=gw-0}":                        1,
		"gateway_peering_primary_offset{domain=shop,peering_group=sessions,pod=gw-0}":                      42,
		"gateway_peering_group_members{domain=shop,peering_group=sessions,pod=gw-0}":                       2,
		"analytics_events_success{domain=shop,endpoint=a7s,pod=gw-0}":                                      10,
		"analytics_events_dropped{domain=shop,endpoint=a7s,pod=gw-0}":                                      1,
		"analytics_events_pending{domain=shop,endpoint=a7s,pod=gw-0}":                                      2,
		"documentcache_document_total{api_gateway=apis,domain=shop,pod=gw-0}":                              4,
		"documentcache_expired_total{api_gateway=apis,domain=shop,pod=gw-0}":                               1,
		"documentcache_size{api_gateway=apis,domain=shop,pod=gw-0}":                                        64,
		"documentcache_used_bytes{api_gateway=apis,domain=shop,pod=gw-0}":                                  2048,
		"gateway_otel_exporter_success{domain=shop,exporter=otel,pod=gw-0}":                                9,
		"gateway_otel_exporter_failed{domain=shop,exporter=otel,pod=gw-0}":                                 2,
		"gateway_otel_exporter_dropped{domain=shop,exporter=otel,pod=gw-0}":                                1,
	}, served)
}

func TestConnectionsAreCountedByTheirState(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	status, want := row{}, map[string]float64{}
	for at, state := range strings.Fields("established syn_sent syn_received fin_wait_1 fin_wait_2 time_wait closed close_wait last_ack listen closing") {
		status[state], want["tcp_"+state+"_total{pod=gw-0}"] = at, float64(at)
	}
	s.gateway["gw-0"].SetStatus("default", "TCPSummary", status)
	s.turn("gw-0")
	assert.Subset(t, s.served(), want)
}

func TestALogTargetThatIsBusySendingIsUp(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	var rows []row
	want := map[string]float64{}
	for state, up := range map[string]float64{"active": 1, "suspended": 1, "warning": 0, "failure": 0} {
		rows = append(rows, row{"LogTarget": reference(state), "Status": state})
		want["logtarget_status_up{domain=shop,logtarget="+state+",pod=gw-0}"] = up
	}
	s.gateway["gw-0"].SetStatus("shop", "ObjectStatus")
	s.gateway["gw-0"].SetStatus("shop", "LogTargetStatus", rows...)
	s.turn("gw-0")
	assert.Subset(t, s.served(), want)
}

func TestWhatTheGatewayDoesNotSayIsAbsent(t *testing.T) {
	s := newShop(t, on(), "", "gw-0") // its statistics are off
	s.gateway["gw-0"].SetFaults(standin.Faults{Only: "GET /mgmt/status/default/TCPSummary", ServerErrors: -1})
	s.turn("gw-0")
	served := s.served()
	assert.Equal(t, 1.0, served["gateway_up{pod=gw-0}"], "one request that fails does not mean that the gateway is gone")
	assert.Contains(t, served, "filesystem_free_bytes{filesystem=internal,pod=gw-0}")
	for series := range served {
		for _, absent := range []string{"cpu_", "memory_", "connections_", "http_", "tcp_"} {
			assert.False(t, strings.HasPrefix(series, absent), series)
		}
	}
}

func TestMetricsAreOffUntilTheMonitorAsksForThem(t *testing.T) {
	s := newShop(t, nil, "", "gw-0")
	assert.Zero(t, s.reconcile("gw-0"))
	assert.Zero(t, s.host.Requests().Last())
	monitor := &v1beta2.DataPowerMonitor{}
	set := func(enabled bool) {
		require.NoError(t, s.client.Get(t.Context(), name("gw"), monitor))
		monitor.Spec.Metrics = &v1beta2.GatewayMetrics{Enabled: ptr.To(enabled)}
		require.NoError(t, s.client.Update(t.Context(), monitor))
	}
	set(true)
	assert.Equal(t, []reconcile.Request{{NamespacedName: name("gw-0")}}, s.podsOf(t.Context(), monitor))
	assert.Equal(t, time.Minute, s.turn("gw-0"), "the default interval")
	assert.NotEmpty(t, s.served())
	set(false)
	assert.Zero(t, s.reconcile("gw-0"))
	assert.Empty(t, s.served())
}

func TestAPodOfAnotherOwnerGetsNoPassword(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	pod := &corev1.Pod{}
	require.NoError(t, s.client.Get(t.Context(), name("gw-0"), pod))
	pod.OwnerReferences = nil
	require.NoError(t, s.client.Update(t.Context(), pod))
	assert.Zero(t, s.reconcile("gw-0"))
	assert.Zero(t, s.host.Requests().Last())
}

func TestAGatewayThatIsGoneHasNoSeries(t *testing.T) {
	s := newShop(t, on(), "", "gw-0", "gw-1")
	s.turn("gw-0")
	s.turn("gw-1")
	require.NoError(t, s.client.Delete(t.Context(), &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-0"}}))
	assert.Zero(t, s.reconcile("gw-0"))
	for series := range s.served() {
		assert.Contains(t, series, "pod=gw-1")
	}
}

func TestAGatewayThatDoesNotAnswerIsAskedLessOftenAndLosesItsValues(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.turn("gw-0")
	s.gateway["gw-0"].SetFaults(standin.Faults{ServerErrors: -1})
	var pauses []time.Duration
	for range 7 {
		pauses = append(pauses, s.turn("gw-0"))
		served := s.served()
		assert.Equal(t, 0.0, served["gateway_up{pod=gw-0}"])
		if len(pauses) < 3 {
			assert.Contains(t, served, "tcp_established_total{pod=gw-0}", "the values of a short time ago")
		} else {
			assert.Len(t, served, 1, "its values are too old")
		}
	}
	assert.Equal(t, []time.Duration{30 * time.Second, time.Minute, 2 * time.Minute, 4 * time.Minute, 8 * time.Minute, maxPause, maxPause}, pauses)
	s.gateway["gw-0"].SetFaults(standin.Faults{})
	assert.Equal(t, interval, s.turn("gw-0"))
	assert.Contains(t, s.served(), "tcp_established_total{pod=gw-0}")
}

func TestARefusedPasswordIsNotSentAgainUntilItChanges(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.gateway["gw-0"].SetFaults(standin.Faults{Unauthorized: true})
	assert.Equal(t, maxPause, s.turn("gw-0"))

	s.gateway["gw-0"].SetFaults(standin.Faults{}) // it would accept the password now
	s.turn("gw-0")
	assert.Equal(t, map[string]float64{"gateway_up{pod=gw-0}": 0}, s.served())

	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "admin"}}
	secret.Data = map[string][]byte{"password": []byte("admin"), "note": []byte("a new version")}
	require.NoError(t, s.client.Update(t.Context(), secret))
	s.turn("gw-0")
	assert.Equal(t, 1.0, s.served()["gateway_up{pod=gw-0}"])
}

func TestAnAnnotationOfAnotherReconcileIsNoFailureOfTheGateway(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	s.conflicts.Store(1)
	assert.Equal(t, time.Second, s.turn("gw-0"))
	assert.Empty(t, s.served())
	s.pass(time.Second)
	s.reconcile("gw-0")
	assert.Equal(t, 1.0, s.served()["gateway_up{pod=gw-0}"])
}

func TestAGatewayThatHangsCostsTheOthersNothing(t *testing.T) {
	s := newShop(t, on(), "", "gw-0", "gw-1")
	s.gateway["gw-0"].SetFaults(standin.Faults{Hang: true})
	s.reconcile("gw-0")
	s.reconcile("gw-1")
	s.pass(interval)
	ctx, cancel := context.WithCancel(t.Context())
	hung := make(chan error)
	go func() {
		_, err := s.Reconcile(ctx, reconcile.Request{NamespacedName: name("gw-0")})
		hung <- err
	}()
	require.Eventually(t, func() bool { return s.host.Requests().Last() > 0 }, time.Minute, time.Millisecond, "the request that hangs")
	assert.NotZero(t, s.reconcile("gw-1"))
	assert.Equal(t, 1.0, s.served()["gateway_up{pod=gw-1}"])
	select {
	case err := <-hung:
		assert.Fail(t, "it does not hang", err)
	default:
	}
	cancel()
	assert.ErrorIs(t, <-hung, context.Canceled)
}

func TestSecretsAreReadOnceForAllGatewaysOfAService(t *testing.T) {
	s := newShop(t, on(), "", "gw-0", "gw-1", "gw-2")
	for range 3 {
		for _, pod := range []string{"gw-0", "gw-1", "gw-2"} {
			s.reconcile(pod)
		}
		s.pass(interval)
	}
	for _, pod := range []string{"gw-0", "gw-1", "gw-2"} {
		assert.Equal(t, 1.0, s.served()["gateway_up{pod="+pod+"}"])
	}
	assert.EqualValues(t, 1, s.secrets.Load())
}

func TestCertificatesAreReadOnceAnHour(t *testing.T) {
	s := newShop(t, on(), "crypto\n  certificate \"gw\" \"cert:///gw.pem\"\nexit\n", "gw-0")
	read := func() int {
		count := 0
		for _, request := range s.host.Requests().Since(0) {
			count += strings.Count(request.Method+request.Path, "POST/mgmt/actionqueue/shop")
		}
		return count
	}
	for range 3 {
		s.turn("gw-0")
	}
	assert.Equal(t, 1, read())
	assert.InDelta(t, s.host.Certificate().NotAfter.Unix(), s.served()["certificate_expiry_timestamp_seconds{certificate=gw,domain=shop,pod=gw-0}"], 0)
	s.pass(time.Hour)
	s.turn("gw-0")
	assert.Equal(t, 2, read())
}

func TestTheSeriesOfAGatewayAreBounded(t *testing.T) {
	s := newShop(t, on(), "", "gw-0")
	domains := []row{{"Domain": "default", "SaveNeeded": "off"}, {"Domain": "default", "SaveNeeded": "on"}} // one twice
	for i := range 1500 {
		domains = append(domains, row{"Domain": fmt.Sprintf("%d%s", i, strings.Repeat("x", 250)), "SaveNeeded": "off"})
	}
	s.gateway["gw-0"].SetStatus("default", "DomainStatus", domains...)
	s.turn("gw-0")
	served := s.served()
	assert.LessOrEqual(t, len(served), maxSeries+3)
	assert.Greater(t, served["gateway_series_omitted{pod=gw-0}"], 1500.0)
	for series := range served {
		assert.Less(t, len(series), 300)
	}
}

func TestTurnsAreSpreadAndSteady(t *testing.T) {
	now, quarters := time.Unix(1_800_000_000, 0), map[time.Duration]int{}
	for pod := range 300 {
		uid := types.UID(fmt.Sprintf("0c4e5b2a-%d", pod))
		wait := untilTurn(now, uid, interval)
		assert.Equal(t, interval, untilTurn(now.Add(wait), uid, interval))
		quarters[wait*4/(interval+1)]++
	}
	for quarter := range time.Duration(4) {
		assert.Greater(t, quarters[quarter], 40, "gateways in quarter %d of the interval", quarter)
	}
}
