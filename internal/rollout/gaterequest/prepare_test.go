// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func withHeaders(headers ...v1beta3.RequestHeader) v1beta3.GateRequest {
	return v1beta3.GateRequest{Headers: headers}
}

func TestAnInvalidRequestIsNamedAndNotSent(t *testing.T) {
	both, many := fromSecret("A", "s", "k"), withHeaders()
	both.Value = "v"
	host := v1beta3.RequestHeader{Name: "host", Value: "shop.example"}
	for n := range MaxSecrets + 1 {
		many.Headers = append(many.Headers, fromSecret("A", "s"+strconv.Itoa(n), "k"))
	}
	for message, request := range map[string]v1beta3.GateRequest{
		"[0].path: Invalid value: must be":          {Path: "/100%"},
		"# as %23":                                  {Path: "/a#b"},
		"[0].host":                                  {Host: "a b"},
		"[0].headers[0].valueFrom: Forbidden":       withHeaders(both),
		"[0].headers[0].value: Invalid value: must": withHeaders(v1beta3.RequestHeader{Name: "A", Value: "a\r\nB: c"}),
		"controls the header Content-Length":        withHeaders(v1beta3.RequestHeader{Name: "content-length"}),
		"value: Invalid value: must be a host":      withHeaders(v1beta3.RequestHeader{Name: "HOST", Value: "a/b"}),
		"cannot come from a Secret":                 withHeaders(fromSecret("Host", "s", "k")),
		"[0].headers[1].name: Duplicate":            withHeaders(host, host),
		"secretKeyRef.name":                         withHeaders(fromSecret("A", "other/s", "k")),
		"[0].tls.caSecret":                          {TLS: &v1beta3.RequestTLS{CASecret: "../s"}},
		"more than 100 KiB":                         {Body: strings.Repeat("a", MaxSize)},
		"name 21 Secrets":                           many,
		"[0].expect.bodyContains": {
			Method: "HEAD", Expect: &v1beta3.ExpectedResponse{BodyContains: "hello"},
		},
	} {
		assert.ErrorContains(t, Validate([]v1beta3.GateRequest{request}, field.NewPath("r")).ToAggregate(), message)
		result := send(t, request, nil, raw(ok+"\r\n"))
		assert.Equal(t, NotSent, result.Outcome, message)
		assert.Contains(t, result.Problem, message)
	}
	assert.Empty(t, Validate(make([]v1beta3.GateRequest, MaxRequests), field.NewPath("r")))
	assert.NotEmpty(t, Validate(make([]v1beta3.GateRequest, MaxRequests+1), field.NewPath("r")))
}

func TestARequestWithoutItsSecretIsNotSent(t *testing.T) {
	secrets := secretMap{"s": {
		"lines": []byte("a\nb"), "large": make([]byte, maxSecretValue+1), "ca.crt": nil, "tls.crt": nil, "tls.key": nil,
	}}
	for message, request := range map[string]v1beta3.GateRequest{
		"Secret absent does not exist":          withHeaders(fromSecret("A", "absent", "k")),
		`Secret s has no key "k"`:               withHeaders(fromSecret("A", "s", "k")),
		`key "lines" of Secret s contains`:      withHeaders(fromSecret("A", "s", "lines")),
		`key "large" of Secret s has more than`: withHeaders(fromSecret("A", "s", "large")),
		"ca.crt in Secret s contains no PEM":    {TLS: &v1beta3.RequestTLS{CASecret: "s"}},
		"tls.crt and tls.key in Secret s":       {TLS: &v1beta3.RequestTLS{ClientSecret: "s"}},
	} {
		assert.Contains(t, send(t, request, secrets, raw(ok+"\r\n")).Message(), "greeting was not sent: "+message)
	}
}

type countedSecrets map[string]int

func (c countedSecrets) Data(_ context.Context, name string) (map[string][]byte, error) {
	c[name]++
	return map[string][]byte{"k": nil}, nil
}

func TestEachSecretIsReadOnce(t *testing.T) {
	reads, request := countedSecrets{}, withHeaders(fromSecret("A", "s", "k"), fromSecret("B", "s", "k"))
	Prepare(t.Context(), reads, []v1beta3.GateRequest{request, request})
	assert.Equal(t, countedSecrets{"s": 1}, reads)
}
