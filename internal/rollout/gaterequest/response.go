// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// maxFramedBody bounds a body together with the sizes of its chunks and with its trailer.
const maxFramedBody = 8 * MaxBody

// windowSize is how many bytes of a body are searched at a time.
const windowSize = 16 << 10

// receive reads the response to a request, and checks it.
func (r Request) receive(stream io.Reader, request *http.Request) Result {
	source := &countingReader{source: stream, left: maxHeaders}
	response, err := finalResponse(bufio.NewReader(source), request) //nolint:bodyclose // The connection is closed.
	if err != nil {
		return r.readFailure(source)
	}
	source.left = maxFramedBody
	expect, status := ptr.Deref(r.spec.Expect, v1beta3.ExpectedResponse{}), response.StatusCode
	body := &countingReader{source: response.Body, left: MaxBody}
	excerpt, encoded := excerptOf(response, body)
	decoded := decode(response.Header, encoded)
	if decoded != http.NoBody { // A body that only claims to be compressed is shown as it is.
		excerpt, decoded = excerptOf(response, decoded)
	}
	hasText := expect.BodyContains == "" || contains(decoded, expect.BodyContains)
	// The rest is read too, because gateways log an error when a client leaves early.
	_, err = io.Copy(io.Discard, body)
	result := Result{Outcome: Passed, Status: status, Response: excerpt}
	switch {
	case expect.Status != 0 && status != int(expect.Status):
		result.Outcome = WrongStatus
		result.Problem = fmt.Sprintf("the status is %d instead of %d", status, expect.Status)
	case expect.Status == 0 && status/100 != 2:
		result.Outcome, result.Problem = WrongStatus, fmt.Sprintf("the status is %d instead of 2xx", status)
	case err != nil && body.left > 0:
		result.Outcome, result.Problem = NoResponse, fmt.Sprintf("the status is %d, but the body is incomplete", status)
	case !hasText:
		result.Outcome = WrongBody
		result.Problem = fmt.Sprintf("the status is %d, but the body lacks the text of expect.bodyContains", status)
	}
	return result
}

// finalResponse skips informational responses. They count towards the limit of the headers.
func finalResponse(reader *bufio.Reader, request *http.Request) (*http.Response, error) {
	for {
		response, err := http.ReadResponse(reader, request)
		if err != nil {
			return nil, fmt.Errorf("read the response: %w", err)
		}
		if response.StatusCode/100 != 1 || response.StatusCode == http.StatusSwitchingProtocols {
			return response, nil
		}
	}
}

// decode returns the first [MaxBody] bytes of a body that may be compressed with gzip.
func decode(header http.Header, body io.Reader) io.Reader {
	if !strings.EqualFold(header.Get("Content-Encoding"), "gzip") {
		return body
	}
	reader, err := gzip.NewReader(body)
	if err != nil {
		return http.NoBody
	}
	return io.LimitReader(reader, MaxBody)
}

// contains searches a stream without keeping it in memory. An error ends the search.
func contains(stream io.Reader, text string) bool {
	window, kept := make([]byte, len(text)+windowSize), 0
	for {
		n, err := stream.Read(window[kept:])
		filled := window[:kept+n]
		if found := bytes.Contains(filled, []byte(text)); found || err != nil {
			return found
		}
		kept = copy(window, filled[max(0, len(filled)-len(text)):])
	}
}

// readFailure explains why no response could be read.
func (r Request) readFailure(source *countingReader) Result {
	hint := ""
	if r.spec.TLS == nil {
		hint = "; if the port expects TLS, set tls"
	}
	result := Result{Outcome: NoResponse}
	switch {
	case alertOf(source.err) != "": // With TLS 1.3, a server refuses a client certificate only after the handshake.
		return handshakeFailure(source.err)
	case source.left == 0:
		result.Problem = fmt.Sprintf("the response's headers have more than %d KiB", maxHeaders>>10)
	case source.left == maxHeaders:
		result.Problem = fmt.Sprintf("port %d closed the connection without a response%s", r.spec.Port, hint)
	default:
		result.Problem = fmt.Sprintf("the response from port %d is not valid HTTP%s", r.spec.Port, hint)
	}
	return result
}

// countingReader reads at most left bytes, and keeps returning the first error of its source.
type countingReader struct {
	source io.Reader
	left   int
	err    error
}

// Read implements [io.Reader].
func (c *countingReader) Read(buffer []byte) (n int, err error) {
	if c.left == 0 || c.err != nil {
		return 0, cmp.Or(c.err, io.ErrUnexpectedEOF)
	}
	n, c.err = c.source.Read(buffer[:min(len(buffer), c.left)])
	c.left -= n
	return n, c.err
}
