// SPDX-License-Identifier: Apache-2.0

package errorlog

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
)

var canary = &corev1.Pod{Namespace: "shop", Name: "gw-1", UID: "canary"}

func refusal(at time.Time, tid int) string {
	return stamped(at, strings.Replace(failedAction, "1009104", strconv.Itoa(tid), 1)+strings.Repeat("x", 120))
}

func TestOnlyTheErrorsThatTheGateHasCausedAreLeftOut(t *testing.T) {
	second := func(n int) time.Time { return noon.Add(time.Duration(n) * time.Second) }
	text := refusal(second(10), 1) + refusal(second(10), 2) + refusal(second(10), 3) + refusal(second(40), 4)
	r := &Reader{OpenLog: func(context.Context, *corev1.Pod, *corev1.PodLogOptions) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader(text)), nil
	}}
	for _, n := range []int{9, 11, 25} { // The gateway has not logged the last one.
		r.NoteOwnError(canary, second(n))
	}
	logs := r.Read(t.Context(), []*corev1.Pod{canary, {}}, noon)
	assert.Len(t, logs[0].Errors, 2)
	assert.Len(t, logs[1].Errors, 4)

	r.NoteOwnError(canary, second(1000))
	assert.Len(t, r.own, 1)
}

// One operation is one minute of a gateway that logs 1,000 errors a second. With -cpu=1, its time includes the client,
// TLS, and the server that stands in for the API server.
func BenchmarkAMinuteOfABusyGateway(b *testing.B) {
	var lines []string
	for i := range 60_000 {
		lines = append(lines, refusal(noon.Add(time.Duration(i)*time.Millisecond), i))
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		tail, _ := strconv.Atoi(r.URL.Query().Get("tailLines"))
		_, _ = fmt.Fprint(w, strings.Join(lines[len(lines)-tail:], ""))
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	core, err := corev1client.NewForConfigAndClient(&rest.Config{Host: server.URL, QPS: -1}, server.Client())
	require.NoError(b, err)
	r := &Reader{OpenLog: evidencekeeper.LogsOf(core)}
	for b.Loop() {
		require.Len(b, r.Read(b.Context(), []*corev1.Pod{canary}, noon)[0].Errors, tailLines)
	}
}
