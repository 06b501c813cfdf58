package gateway

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/pem"
	"io"
	"io/fs"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSystemStatus(t *testing.T) {
	w := newWire(t)
	const counting = "statistics\n"
	w.add("10.0.0.1", "")
	w.add("10.0.0.2", serving+counting, func(o *InstanceOptions) {
		o.Settings.PortsInStatus = true
		const startup = "drouter/config/auto-startup.cfg"
		o.Files[startup] = append(o.Files[startup], counting...)
	})
	w.instance("10.0.0.2").SetStatus("apiconnect", "AnalyticsEndpointStatus2", map[string]any{"Success": 7})
	transport := w.web(nil)
	defer transport.CloseIdleConnections()
	fetch(t, &http.Client{Transport: transport}, http.MethodGet, "http://10.0.0.2:8080/", "")
	for _, test := range []struct {
		name, address, request string
		path                   []any
		want                   any
	}{
		{"no CPU without statistics", "10.0.0.1", "default/CPUUsage", []any{"result"}, "No status retrieved."},
		{"no memory", "10.0.0.1", "default/MemoryStatus", []any{"result"}, "No status retrieved."},
		{"each domain has its own", "10.0.0.1", "apiconnect/HTTPTransactions2", []any{"result"}, "No status retrieved."},
		{"CPU", "10.0.0.2", "default/CPUUsage", []any{"CPUUsage", "oneDay"}, 3.0},
		{"memory", "10.0.0.2", "default/MemoryStatus", []any{"MemoryStatus", "TotalMemory"}, 8388608.0},
		{"transactions", "10.0.0.2", "apiconnect/HTTPTransactions2", []any{"HTTPTransactions2", "oneHour"}, 1.0},
		{"their mean time", "10.0.0.2", "apiconnect/HTTPMeanTransactionTime2", []any{"HTTPMeanTransactionTime2", "proxy"}, "web"},
		{"what a test has set", "10.0.0.2", "apiconnect/AnalyticsEndpointStatus2", []any{"AnalyticsEndpointStatus2", "Success"}, 7.0},
		{"the disk", "10.0.0.1", "default/FilesystemStatus", []any{"FilesystemStatus", "TotalTemporary"}, 49580.0},
		{"interfaces", "10.0.0.1", "default/NetworkInterfaceStatus", []any{"NetworkInterfaceStatus", 1, "IP"}, "10.0.0.1"},
		{"services", "10.0.0.1", "default/ServicesStatus", []any{"ServicesStatus", "ServiceName"}, "rest-mgmt"},
		{"listeners", "10.0.0.1", "default/TCPTable", []any{"TCPTable", 0, "localPort"}, 5554.0},
		{"those of all domains", "10.0.0.2", "default/TCPTable", []any{"TCPTable", 1, "state"}, "listen"},
		{"counts", "10.0.0.2", "apiconnect/ObjectInstanceCounts", []any{"ObjectInstanceCounts", 3, "Class"}, "HTTPSourceProtocolHandler"},
		{"log targets", "10.0.0.1", "apiconnect/LogTargetStatus", []any{"LogTargetStatus", "LogTarget", "value"}, "default-log"},
		{"connections", "10.0.0.1", "default/TCPSummary", []any{"TCPSummary", "closing"}, 0.0},
		{"newer firmware shows the priority", "10.0.0.2", "apiconnect/GatewayPeeringStatus", []any{"GatewayPeeringStatus", "Priority"}, 100.0},
		{"telemetry", "10.0.0.1", "apiconnect/OpenTelemetryExporterStatus", []any{"result"}, "No status retrieved."},
	} {
		t.Run(test.name, func(t *testing.T) {
			answer := w.ask(t, test.address, admin, adminPassword, "GET /mgmt/status/"+test.request, "")
			assert.Equal(t, test.want, answer.at(test.path...), answer.text)
		})
	}
	clock := w.ask(t, "10.0.0.1", admin, adminPassword, "GET /mgmt/status/default/DateTimeStatus", "")
	_, err := time.Parse("Mon Jan _2 15:04:05 2006", clock.at("DateTimeStatus", "time").(string))
	require.NoError(t, err)
	assert.Regexp(t, `^0 days 00:0\d:\d\d$`, clock.at("DateTimeStatus", "uptime2"))
}

func TestCertificateDetails(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", "crypto\n  certificate \"gw\" \"cert:///gw.pem\"\nexit\n", func(o *InstanceOptions) {
		o.Files["root/secure/usrcerts/apiconnect/gw.pem"] = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: w.host.Certificate().Raw})
	})
	names := w.ask(t, "10.0.0.1", admin, adminPassword, "GET /mgmt/config/apiconnect/CryptoCertificate", "")
	assert.Equal(t, "gw", names.at("CryptoCertificate", "name"))
	details := w.ask(t, "10.0.0.1", admin, adminPassword, "POST /mgmt/actionqueue/apiconnect", `{"ViewCertificateDetails":{"CertificateObject":"gw"}}`)
	assert.Equal(t, base64.StdEncoding.EncodeToString(w.host.Certificate().Raw), details.at("CryptoCertificate", "CertificateDetails", "Base64", "value"))
	none := w.ask(t, "10.0.0.1", admin, adminPassword, "POST /mgmt/actionqueue/apiconnect", `{"ViewCertificateDetails":{"CertificateObject":"x"}}`)
	assert.Equal(t, http.StatusBadRequest, none.status)
}

func TestExport(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", onePeering)
	exported := w.finish(t, "default", `{"Export":{"Format":"ZIP","AllFiles":"on","Domain":[{"name":"apiconnect","ref-objects":"on"}]}}`)
	content, err := base64.StdEncoding.DecodeString(exported.at("result", "file").(string))
	require.NoError(t, err)
	archive, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	require.NoError(t, err)
	configuration, err := fs.ReadFile(archive, "export.xml")
	require.NoError(t, err)
	assert.Contains(t, string(configuration), `<GatewayPeering name="gwd">`)
	file, err := fs.ReadFile(archive, "local/apiconnect/sub/hello.txt")
	require.NoError(t, err)
	assert.Equal(t, "hello", string(file))
	for name, action := range map[string]string{
		"the name has to be first":         `{"Export":{"Format":"ZIP","Domain":[{"ref-objects":"on","name":"apiconnect"}]}}`,
		"a domain that does not exist":     `{"Export":{"Format":"ZIP","Domain":[{"name":"none"}]}}`,
		"a form that the stand-in has not": `{"Export":{"Format":"JSON"}}`,
	} {
		assert.Equal(t, http.StatusBadRequest, w.ask(t, "10.0.0.1", admin, adminPassword, "POST /mgmt/actionqueue/default", action).status, name)
	}
}

func TestErrorReport(t *testing.T) {
	w := newWire(t)
	w.add("10.0.0.1", "")
	const file = "GET /mgmt/filestore/default/temporary/error-report.txt.gz"
	require.Equal(t, 404, w.ask(t, "10.0.0.1", admin, adminPassword, file, "").status)
	w.finish(t, "default", `{"ErrorReport":{}}`)
	require.Eventually(t, func() bool { return w.ask(t, "10.0.0.1", admin, adminPassword, file, "").status == 200 },
		time.Minute, reportDelay)
	content, err := base64.StdEncoding.DecodeString(w.ask(t, "10.0.0.1", admin, adminPassword, file, "").at("file").(string))
	require.NoError(t, err)
	unzipped, err := gzip.NewReader(bytes.NewReader(content))
	require.NoError(t, err)
	text, err := io.ReadAll(unzipped)
	require.NoError(t, err)
	assert.Contains(t, string(text), DefaultFirmware)
}
