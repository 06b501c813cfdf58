// SPDX-License-Identifier: Apache-2.0

package objectstatus

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

// actionTimeout is short, because the recorded and the simulated gateways respond at once.
const actionTimeout = 5 * time.Second

var errNotRecorded = errors.New("the report lacks a response for this call")

// complaints makes the operator's calls and the gate's comparison, and returns what they fail to read.
func complaints(ctx context.Context, healthy, canary *gateway.Client) (found []error) {
	compareCanary := func(ctx context.Context, old *gateway.Client) error { return checkCanary(ctx, canary, old) }
	calls := append(recording.Calls(),
		recording.Call{Name: "the gate's check of a healthy gateway", Make: checkHealthy},
		recording.Call{Name: "the gate's check of the canary", Make: compareCanary}, recording.Quiesce)
	for _, call := range calls {
		err := call.Make(ctx, healthy)
		if recording.IsNotRecorded(err) {
			err = errNotRecorded
		}
		if err != nil {
			found = append(found, fmt.Errorf("%s: %w", call.Name, err))
		}
	}
	return found
}

func checkHealthy(ctx context.Context, healthy *gateway.Client) error {
	ignored := []v1beta3.IgnoredObject{{Name: recording.OpenQuestion}}
	down, err := Check{Updated: healthy, Domains: []string{recording.Domain}, Ignore: ignored}.Run(ctx)
	if len(down) > 0 {
		return fmt.Errorf("the gate takes these objects for faulty: %v", down)
	}
	listeners, failed := healthy.Listeners(ctx)
	if failed == nil && find(listeners, recording.Port) == nil {
		return fmt.Errorf("the gate finds no listener on port %d in %v", recording.Port, listeners)
	}
	return errors.Join(err, failed)
}

func checkCanary(ctx context.Context, canary, old *gateway.Client) error {
	down, err := Check{Updated: canary, Old: old, Declared: func(Key) bool { return true }}.Run(ctx)
	isBroken := func(f Finding) bool { return f.Name == recording.BrokenObject }
	if err == nil && !slices.ContainsFunc(down, isBroken) {
		return fmt.Errorf("the gate misses the certificate %s, whose file is absent: it finds %v",
			recording.BrokenObject, down)
	}
	return err
}

func replay(t *testing.T, recorded *recording.Recording) []error {
	t.Helper()
	return complaints(t.Context(), recording.Client(t, recorded.Replay(recording.Healthy), actionTimeout),
		recording.Client(t, recorded.Replay(recording.Canary), actionTimeout))
}

// TestReplayOfReports replays the report that make conformance-replay names. Without that report, it replays the
// simulator's recording and the returned reports in the folder test/gateway/recording/reports.
func TestReplayOfReports(t *testing.T) {
	if report := os.Getenv("CONFORMANCE_REPLAY"); report != "" {
		recorded := readReport(t, report)
		t.Logf("replaying %d responses", len(recorded.Exchanges))
		for _, complaint := range replay(t, recorded) {
			t.Error(complaint)
		}
		return
	}
	assert.Empty(t, replay(t, parse(t, recordSimulator(t))))
	returned, _ := filepath.Glob("../../../test/gateway/recording/reports/*.tar.gz") // The pattern is valid.
	for _, report := range returned {
		found := replay(t, readReport(t, report))
		assert.Less(t, len(found), len(recording.Calls()), "%s has no response that the operator can read", report)
		// A stored report lacks the calls that were added after its run.
		isMissing := func(err error) bool { return errors.Is(err, errNotRecorded) }
		assert.Empty(t, slices.DeleteFunc(found, isMissing), report)
	}
}

func readReport(t *testing.T, report string) *recording.Recording {
	t.Helper()
	recorded, err := recording.Read(report)
	if err != nil {
		t.Fatal(err)
	}
	return recorded
}

func TestReplayNamesARenamedField(t *testing.T) {
	recorded := recordSimulator(t)
	fields := []string{"name", "Base64", "CertificateDetails", "filestore", "file", "ObjectStatus"}
	for _, provider := range recording.StatusProviders {
		fields = append(fields, strings.Fields(provider.Fields)...)
	}
	for _, field := range slices.Compact(slices.Sorted(slices.Values(fields))) {
		renamed := strings.ReplaceAll(recorded, `"`+field+`":`, `"renamed":`)
		assert.ErrorContains(t, errors.Join(replay(t, parse(t, renamed))...), field)
	}
}

func parse(t *testing.T, text string) *recording.Recording {
	t.Helper()
	recorded := &recording.Recording{}
	require.NoError(t, json.Unmarshal([]byte(text), recorded))
	return recorded
}

// recordSimulator returns the recording of two simulated gateways, without the content of files.
func recordSimulator(t *testing.T) string {
	t.Helper()
	var recorded recording.Recording
	start := func(pod, commands string) *gateway.Client {
		return recording.Client(t, recorded.Record(pod, simulated(t, commands)), actionTimeout)
	}
	broken := "crypto\n certificate " + recording.BrokenObject + " cert:///missing.pem\nexit\n"
	require.Empty(t, complaints(t.Context(), start(recording.Healthy, ""), start(recording.Canary, broken)))
	text, err := recorded.JSON()
	require.NoError(t, err)
	return regexp.MustCompile(`"file": "[^"]*"`).ReplaceAllString(text, `"file": "`+recording.Removed+`"`)
}

// simulated starts a gateway like that of the short run, with further commands in its domain.
func simulated(t *testing.T, commands string) recording.Send {
	t.Helper()
	host, err := simulator.NewHost()
	require.NoError(t, err)
	instance := host.NewInstance(simulator.InstanceOptions{Name: "gw", Address: "192.0.2.1", Files: config.Files{
		"drouter/config/auto-startup.cfg": []byte("top; configure terminal;\nstatistics\n" +
			"rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\ndomain shop\nexit\n"),
		"drouter/config/shop/shop.cfg": []byte("top; configure terminal;\nstatistics\n" +
			config.WebService("shop", recording.Port) +
			"crypto\n certificate shop cert:///shop.pem\nexit\n" + commands),
		"root/secure/usrcerts/shop/shop.pem": pem.EncodeToMemory(
			&pem.Block{Type: "CERTIFICATE", Bytes: host.Certificate().Raw}),
	}})
	transport := &http.Transport{
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, //nolint:gosec // The connection is a pipe.
		DialContext: func(context.Context, string, string) (net.Conn, error) {
			serve, err := instance.Route(5554)
			if err != nil {
				return nil, err
			}
			client, server := net.Pipe()
			go serve(server)
			return client, nil
		},
	}
	t.Cleanup(func() {
		transport.CloseIdleConnections()
		instance.Close()
		assert.NoError(t, host.Close())
	})
	return func(request, body string) (int, string) {
		method, path, _ := strings.Cut(request, " ")
		sent, err := http.NewRequestWithContext(t.Context(), method, "https://gw"+path, strings.NewReader(body))
		if err != nil {
			return 0, err.Error()
		}
		sent.SetBasicAuth("admin", "admin")
		response, err := transport.RoundTrip(sent)
		if err != nil {
			return 0, err.Error()
		}
		defer response.Body.Close()
		content, _ := io.ReadAll(response.Body) // The client refuses an incomplete body.
		return response.StatusCode, string(content)
	}
}
