// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestAResultKeepsTheBeginningOfTheResponse(t *testing.T) {
	spec := v1beta3.GateRequest{Name: "a", Port: 8080, Expect: &v1beta3.ExpectedResponse{BodyContains: "end"}}
	for _, size := range []int{3, MaxExcerpt, MaxExcerpt + 1, 9 * MaxExcerpt} {
		body := strings.Repeat("x", size-3) + "end"
		var zipped bytes.Buffer
		zipper := gzip.NewWriter(&zipped)
		_, err := io.WriteString(zipper, body)
		require.NoError(t, errors.Join(err, zipper.Close()))
		for _, rest := range []string{"\r\n" + body, "Content-Encoding: gzip\r\n\r\n" + zipped.String()} {
			result := send(t, spec, nil, raw("HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n"+rest))
			assert.True(t, result.Passed(), "The search must see the whole body.")
			assert.Equal(t, &Response{
				Status: 200, ContentType: "text/plain", Body: []byte(body[:min(size, MaxExcerpt)]),
				Truncated: size > MaxExcerpt,
			}, result.Response)
		}
	}
}

func TestOfAHugeResponseLittleIsReadAndLessIsKept(t *testing.T) {
	sent := make(chan int, 1)
	result := send(t, v1beta3.GateRequest{Name: "a", Port: 8080}, nil, respondWith(func(peer io.ReadWriter) {
		total, err := io.WriteString(peer, "HTTP/1.1 500 No\r\nContent-Type: "+strings.Repeat("x", 9000)+"\r\n\r\n")
		for err == nil && total < 100<<20 {
			_, err = peer.Write(make([]byte, windowSize))
			total += windowSize
		}
		sent <- total
	}))
	require.NotNil(t, result.Response)
	assert.Len(t, result.Response.Body, MaxExcerpt)
	assert.Len(t, result.Response.ContentType, maxQuoted)
	assert.Less(t, <-sent, 2*MaxBody)
}

func TestABodyThatOnlyClaimsToBeCompressedIsKeptAsItIs(t *testing.T) {
	response := raw("HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\n\r\ngr\xf6\xdfe")
	result := send(t, v1beta3.GateRequest{Name: "a", Port: 8080}, nil, response)
	assert.Equal(t, &Response{Status: 200, Body: []byte("gr\xf6\xdfe")}, result.Response)
}
