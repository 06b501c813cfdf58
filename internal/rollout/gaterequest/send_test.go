// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

const ok = "HTTP/1.1 200 OK\r\n"

func zipped(t *testing.T, body string) string {
	t.Helper()
	var buffer bytes.Buffer
	writer := gzip.NewWriter(&buffer)
	_, err := io.WriteString(writer, body)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	return ok + "Content-Encoding: gzip\r\n\r\n" + buffer.String()
}

func TestAResponseIsComparedWithTheExpectation(t *testing.T) {
	hello, missing := &v1beta3.ExpectedResponse{BodyContains: "hello"}, &v1beta3.ExpectedResponse{Status: 404}
	padding := strings.Repeat(" ", MaxBody-len("hello"))
	for name, c := range map[string]struct {
		expect   *v1beta3.ExpectedResponse
		response string
		outcome  Outcome
		message  string
	}{
		"any 2xx":        {nil, "HTTP/1.1 204 None\r\n\r\n", Passed, "request greeting passed"},
		"an error":       {nil, "HTTP/1.1 500 Oops\r\n\r\n", WrongStatus, "greeting failed: the status is 500 instead"},
		"a given status": {missing, "HTTP/1.1 404 No\r\n\r\n", Passed, ""},
		"another status": {missing, ok + "\r\n", WrongStatus, "200 instead of 404"},
		"early hints":    {hello, "HTTP/1.1 103 Hints\r\n\r\n" + ok + "\r\nhello", Passed, ""},
		"another body":   {hello, ok + "\r\nbye", WrongBody, "200, but the body lacks the text of expect.bodyContains"},
		"at the limit":   {hello, ok + "\r\n" + padding + "hello and more", Passed, ""},
		"past the limit": {hello, ok + "\r\n " + padding + "hello", WrongBody, ""},
		"compressed":     {hello, zipped(t, padding+"hello"), Passed, ""},
		"a gzip bomb":    {hello, zipped(t, padding+" hello"), WrongBody, ""},
		"a cut body":     {hello, ok + "Content-Length: 9\r\n\r\nhello", NoResponse, "incomplete"},
		"nothing":        {nil, "", NoResponse, "closed the connection without a response; if the port expects TLS"},
		"not HTTP":       {nil, "-ERR unknown command\r\n", NoResponse, "not valid HTTP"},
	} {
		result := send(t, v1beta3.GateRequest{Expect: c.expect}, nil, raw(c.response))
		assert.Equal(t, c.outcome, result.Outcome, name)
		assert.Contains(t, result.Message(), c.message, name)
	}
}

func TestATextIsFoundWhereverTheReadsSplitIt(t *testing.T) {
	for offset := windowSize - 5; offset < windowSize+10; offset++ {
		body := strings.Repeat("h", offset) + "hello"
		assert.True(t, contains(strings.NewReader(body), "hello"), offset)
		assert.False(t, contains(strings.NewReader(body), "hellos"), offset)
	}
	assert.True(t, contains(iotest.OneByteReader(strings.NewReader("oh hello")), "hello"))
}

func TestTheRequestArrivesAsWritten(t *testing.T) {
	dial := serve(t, nil, func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		assert.Equal(t, []any{"POST", "/a%2Fb?q=1", "shop.example", "Bearer token", "text/xml", "<a/>", true}, []any{
			r.Method, r.RequestURI, r.Host, r.Header.Get("Authorization"), r.Header.Get("Content-Type"), string(body),
			r.Close,
		})
	})
	result := send(t, v1beta3.GateRequest{
		Method: "POST", Path: "/a%2Fb?q=1", Host: "shop.example", Body: "<a/>",
		Headers: []v1beta3.RequestHeader{
			fromSecret("Authorization", "s", "k"), {Name: "content-type", Value: "text/xml"},
		},
	}, secretMap{"s": {"k": []byte("Bearer token\n")}}, dial)
	assert.Equal(t, Passed, result.Outcome)
}

func TestARequestGoesOnlyToThePodAndFollowsNoRedirect(t *testing.T) {
	for _, path := range []string{"/", "//other.example/", "/@other.example", "/http://other.example/"} {
		var seen []string
		dial := serve(t, nil, func(w http.ResponseWriter, r *http.Request) {
			seen = append(seen, r.RequestURI)
			http.Redirect(w, r, "/elsewhere", http.StatusFound)
		})
		result := send(t, v1beta3.GateRequest{Path: path, Host: "other.example:81"}, nil, dial)
		assert.Equal(t, http.StatusFound, result.Status)
		assert.Equal(t, WrongStatus, result.Outcome)
		assert.Equal(t, []string{path}, seen)
	}
}

func TestNoRequestGoesToTheHostsNetwork(t *testing.T) {
	request := Prepare(t.Context(), nil, []v1beta3.GateRequest{{Name: "greeting", Port: 8080}})[0]
	for name, target := range map[string]corev1.Pod{
		"hostNetwork":        {Spec: corev1.PodSpec{HostNetwork: true}, Status: pod.Status},
		"the node's address": {Status: corev1.PodStatus{PodIP: podIP, HostIP: podIP}},
		"no address":         {},
		"a name":             {Status: corev1.PodStatus{PodIP: "other.example"}},
		"loopback":           {Status: corev1.PodStatus{PodIP: "::ffff:127.0.0.1"}},
		"link-local":         {Status: corev1.PodStatus{PodIP: "fe80::1"}},
	} {
		assert.Equal(t, NotSent, request.Send(t.Context(), &target, raw(ok+"\r\n")).Outcome, name)
	}
}

func TestAnEndlessResponseIsCutOff(t *testing.T) {
	for _, c := range []struct {
		start, repeated string
		limit           int
	}{
		{ok, "A: b\r\n", maxHeaders},
		{"", "HTTP/1.1 100 Continue\r\n\r\n", maxHeaders},
		{ok + "\r\n", "body", MaxBody},
		{ok + "Transfer-Encoding: chunked\r\n\r\n", "1;extension\r\nb\r\n", maxFramedBody},
	} {
		written := make(chan int)
		dial := respondWith(func(stream io.ReadWriter) {
			total, err := io.WriteString(stream, c.start)
			for n := 0; err == nil; total += n {
				n, err = io.WriteString(stream, strings.Repeat(c.repeated, 1000))
			}
			written <- total
		})
		result := send(t, v1beta3.GateRequest{Expect: &v1beta3.ExpectedResponse{BodyContains: "hello"}}, nil, dial)
		assert.False(t, result.Passed())
		assert.LessOrEqual(t, <-written, c.limit+maxHeaders, c.repeated)
	}
}

// The clock of synctest is simulated, and the test fails if a goroutine stays behind.
func TestAGatewayThatHangsCostsOnlyTheTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, start := range []string{"", ok, ok + "\r\nhel"} {
			dial := respondWith(func(stream io.ReadWriter) {
				_, _ = io.WriteString(stream, start)
				_, _ = io.Copy(io.Discard, stream)
			})
			for seconds, limit := range map[int32]time.Duration{0: defaultTimeout, 1: time.Second, 999: MaxTimeout} {
				result := send(t, v1beta3.GateRequest{TimeoutSeconds: seconds}, nil, dial)
				assert.Equal(t, NoResponse, result.Outcome)
				assert.Equal(t, limit, result.Duration)
				assert.Contains(t, result.Problem, "within "+limit.String())
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			result := Prepare(ctx, nil, []v1beta3.GateRequest{{Port: 1}})[0].Send(ctx, pod, dial)
			cancel()
			assert.Equal(t, NotSent, result.Outcome, "an interruption says nothing about the gateway")
		}
	})
}

func TestTLS(t *testing.T) {
	shop, shopSecret := selfSigned(t, "shop.example", time.Hour)
	expired, expiredSecret := selfSigned(t, "shop.example", -time.Hour)
	_, otherSecret := selfSigned(t, "other.example", time.Hour)
	secrets := secretMap{"shop": shopSecret, "expired": expiredSecret, "other": otherSecret}
	server := func(certificate tls.Certificate, clients tls.ClientAuthType) Dial {
		config := &tls.Config{Certificates: []tls.Certificate{certificate}, ClientAuth: clients}
		return serve(t, config, func(http.ResponseWriter, *http.Request) {})
	}
	open, mutual := server(shop, tls.NoClientCert), server(shop, tls.RequireAnyClientCert)
	for name, c := range map[string]struct {
		dial                      Dial
		host, ca, client, problem string
	}{
		"any certificate":       {dial: server(expired, tls.NoClientCert)},
		"the host":              {dial: open, host: "shop.example:443"},
		"another host":          {dial: open, host: "other.example", problem: "not valid for the request's host"},
		"the CA":                {dial: open, ca: "shop"},
		"the CA, another host":  {dial: open, ca: "shop", host: "other.example", problem: "not valid for"},
		"another CA":            {dial: open, ca: "other", problem: "tls.caSecret"},
		"expired":               {dial: server(expired, tls.NoClientCert), ca: "expired", problem: "has expired"},
		"a client certificate":  {dial: mutual, client: "other"},
		"no client certificate": {dial: mutual, problem: `alert "certificate required"`},
		"plain HTTP":            {dial: serve(t, nil, nil), problem: "if the port expects plain HTTP, remove tls"},
	} {
		spec := v1beta3.GateRequest{Host: c.host, TLS: &v1beta3.RequestTLS{CASecret: c.ca, ClientSecret: c.client}}
		result := send(t, spec, secrets, c.dial)
		assert.Equal(t, map[bool]Outcome{true: Passed, false: HandshakeFailed}[c.problem == ""], result.Outcome, name)
		assert.Contains(t, result.Problem, c.problem, name)
	}
}

// The excerpt in [Result.Response] is the one exception. It is behind a pointer, so a printed result lacks it too.
func TestNoResultQuotesARequestOrAResponse(t *testing.T) {
	const mark = "zqzq"
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from ...string) string { return strings.ReplaceAll(from[random.IntN(len(from))], "$", mark) }
	certificate, _ := selfSigned(t, mark+".example", time.Hour)
	secured := serve(t, &tls.Config{Certificates: []tls.Certificate{certificate}}, nil)
	failing := func(context.Context, string, string) (net.Conn, error) { return nil, net.UnknownNetworkError(mark) }
	outcomes := map[Outcome]bool{}
	for range 2000 {
		spec := v1beta3.GateRequest{
			Path: pick("/$?key=$", "/$", "/$", "/%$"), Host: pick("$.test", ""), Body: mark,
			Headers: []v1beta3.RequestHeader{
				{Name: "A", Value: pick("$", "$", "$", "$\n$")}, fromSecret("B", "s", "k"),
			},
			Expect: &v1beta3.ExpectedResponse{BodyContains: pick("", "$!")},
		}
		secrets := secretMap{"s": {"k": []byte(pick("$\n", "$", "$", "$\x00")), "ca.crt": []byte(mark)}}
		status := pick("HTTP/1.1 200 $", "HTTP/1.1 200 $", "HTTP/1.1 302 $", "HTTP/$ 200", "HTTP/1.1 $", "$")
		dial := raw(status + "\r\n" +
			pick("Location: $", "$", " $: $", "Content-Length: $", "Transfer-Encoding: $", "Transfer-Encoding: chunked",
				"Content-Encoding: gzip", "Content-Encoding: $") + "\r\n\r\n" + pick("$", "$\r\n$", "0\r\n$\r\n\r\n"))
		switch random.IntN(30) {
		case 0:
			dial = failing
		case 1, 2:
			dial, spec.TLS = secured, &v1beta3.RequestTLS{CASecret: pick("", "", "s")}
		}
		result := send(t, spec, secrets, dial)
		require.NotContains(t, fmt.Sprintf("%+v %s", result, result.Message()), mark)
		outcomes[result.Outcome] = true
	}
	assert.Len(t, outcomes, 6, "the cases must reach every outcome")
}
