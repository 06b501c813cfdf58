package support

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

// leaky is what a gateway's error report and logs can have.
const leaky = `top; configure terminal
user "admin"
  password "hush-1"
  password-hashed "$1$abc$hush"
exit
<Password>hush 2</Password> GET https://u:hush-3@backend/ Authorization: Basic aHVzaA==
-----BEGIN RSA PRIVATE KEY-----
hush4
-----END RSA PRIVATE KEY-----
unmarked hush-of-the-admin in the middle
harmless`

// asked returns the archive of a gateway with the given answers. The reads of the error report get the reports in
// their order, and then the last one again. An empty text stands for a missing file.
func asked(t *testing.T, answers map[string]string, reports ...string) map[string]string {
	t.Helper()
	var reads atomic.Int64
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		answer := answers[r.Method+" "+r.URL.Path]
		if r.URL.Path == "/mgmt/filestore/default/temporary/error-report.txt.gz" {
			answer = reports[min(int(reads.Add(1)), len(reports))-1]
		}
		if answer == "" {
			w.WriteHeader(http.StatusNotFound)
			answer = `{"error":["Resource not found."]}`
		}
		_, _ = io.WriteString(w, answer)
	}))
	defer server.Close()
	connect := func(context.Context, *corev1.Pod) (*gateway.Client, error) {
		return gateway.New(gateway.Options{
			Address: server.URL, Username: "admin", Password: "hush-of-the-admin", RetryWait: time.Millisecond,
			PollInterval: time.Millisecond, ActionTimeout: 2 * time.Second,
			TLS: gateway.TLSOptions{Pinned: []*x509.Certificate{server.Certificate()}},
		})
	}
	redactor := &Redactor{}
	redactor.LearnLogin("admin", "hush-of-the-admin")
	var out bytes.Buffer
	archive := NewArchive(&out, time.Now())
	collector := &Collector{Gateway: connect, Redactor: redactor}
	collector.gateway(t.Context(), archive, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "gw-0"}})
	require.NoError(t, archive.Close(redactor))
	return unpack(t, &out)
}

func unpack(t *testing.T, archive io.Reader) map[string]string {
	t.Helper()
	zip, err := gzip.NewReader(archive)
	require.NoError(t, err)
	files, reader := map[string]string{}, tar.NewReader(zip)
	for {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			return files
		}
		require.NoError(t, err)
		content, err := io.ReadAll(reader)
		require.NoError(t, err)
		files[header.Name] = string(content)
	}
}

func zipped(t *testing.T, text string) []byte {
	t.Helper()
	var out bytes.Buffer
	zip := gzip.NewWriter(&out)
	_, err := io.WriteString(zip, text)
	require.NoError(t, errors.Join(err, zip.Close()))
	return out.Bytes()
}

func file(content []byte) string {
	return fmt.Sprintf(`{"file":%q}`, base64.StdEncoding.EncodeToString(content))
}

func TestAnArchiveHasTheNewErrorReportOrNamesItsAbsence(t *testing.T) {
	const action, completed = "POST /mgmt/actionqueue/default", `{"ErrorReport":"Operation completed."}`
	old, fresh, half := file(zipped(t, "old")), file(zipped(t, "new")), file(zipped(t, "new")[:15])
	for name, c := range map[string]struct {
		action, want string
		reports      []string
	}{
		"it comes late":            {completed, "new", []string{"", "", "", fresh}},
		"it replaces another":      {completed, "new", []string{old, old, old, fresh}},
		"it is read while written": {completed, "new", []string{old, file(nil), half, fresh}},
		"it never comes":           {completed, "", []string{""}},
		"the old one stays":        {completed, "", []string{old}},
		"the action is unknown":    {"", "", []string{old}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := asked(t, map[string]string{
				"GET /mgmt/domains/config/": `{"domain":{"name":"default"}}`, action: c.action,
			}, c.reports...)
			assert.Equal(t, c.want, files["datapower-must-gather/gateways/gw-0/error-report.txt"])
			if problems := files["datapower-must-gather/errors.txt"]; c.want == "" {
				assert.Contains(t, problems, "gateways/gw-0/error-report.txt is missing")
			} else {
				assert.Empty(t, problems)
			}
		})
	}
}

func TestTheArchiveSaysWhereAnErrorReportWasCut(t *testing.T) {
	const start = "first\nsecond\n"
	files := asked(t, map[string]string{
		"GET /mgmt/domains/config/":      `{"domain":{"name":"default"}}`,
		"POST /mgmt/actionqueue/default": `{"ErrorReport":"Operation completed."}`,
	}, "", file(zipped(t, start+strings.Repeat("x", maxFile-len(start))+"\n")))
	assert.Equal(t, start, files["datapower-must-gather/gateways/gw-0/error-report.txt"])
	assert.Contains(t, files["datapower-must-gather/errors.txt"], "gateways/gw-0/error-report.txt was cut after line 2")
}

func TestTheConformanceRunAsksEachProvider(t *testing.T) {
	assert.Subset(t, recording.Providers(), slices.Concat(gatewayStatus, domainStatus))
}

func TestOfAGatewayComeItsReportStatusAndLogsWithoutSecrets(t *testing.T) {
	const folderWithLog = `{"filestore":{"location":{"name":"logtemp:","file":{"name":"default-log"}}}}`
	files := asked(t, map[string]string{
		"GET /mgmt/domains/config/":                    `{"domain":[{"name":"default"},{"name":"shop"}]}`,
		"POST /mgmt/actionqueue/default":               `{"ErrorReport":"Operation completed."}`,
		"GET /mgmt/status/default/MemoryStatus":        `{"MemoryStatus":{"Usage":42}}`,
		"GET /mgmt/status/shop/LogTargetStatus":        `{"LogTargetStatus":{"ErrorInfo":"token=hush"}}`,
		"GET /mgmt/filestore/shop/logtemp":             folderWithLog,
		"GET /mgmt/filestore/shop/logtemp/default-log": file([]byte(leaky)),
	}, "", file(zipped(t, leaky)))
	const folder = "datapower-must-gather/gateways/gw-0/"
	for name, content := range files {
		assert.NotContains(t, content, "hush", name)
	}
	assert.Contains(t, files[folder+"error-report.txt"], "harmless")
	assert.Contains(t, files[folder+"files/shop/logtemp/default-log"], "harmless")
	assert.Contains(t, files[folder+"status/default/MemoryStatus.json"], "42")
	assert.Contains(t, files, folder+"status/shop/LogTargetStatus.json")
	assert.Equal(t, "default\nshop\n", files[folder+"domains.txt"])
	assert.NotContains(t, files, "datapower-must-gather/errors.txt", "older firmware lacks some status")
}

func TestAGatewayThatDoesNotAnswerIsNotedInTheArchive(t *testing.T) {
	files := asked(t, nil)
	assert.Len(t, files, 1)
	assert.Contains(t, files["datapower-must-gather/errors.txt"], "collect from the gateway of pod gw-0")
}

func TestOnlyTheErrorReportLosesEveryNamedValue(t *testing.T) {
	const commands = "action a\n  parameter \"partnerKey\" \"4711\"\nexit\n"
	files := asked(t, map[string]string{
		"GET /mgmt/domains/config/":               `{"domain":{"name":"default"}}`,
		"POST /mgmt/actionqueue/default":          `{"ErrorReport":"Operation completed."}`,
		"GET /mgmt/filestore/default/logtemp":     `{"filestore":{"location":{"file":{"name":"log"}}}}`,
		"GET /mgmt/filestore/default/logtemp/log": file([]byte(commands)),
	}, "", file(zipped(t, commands)))
	const folder = "datapower-must-gather/gateways/gw-0/"
	assert.Contains(t, files[folder+"error-report.txt"], `parameter "partnerKey" "<removed>"`)
	assert.Equal(t, commands, files[folder+"files/default/logtemp/log"])
}
