// SPDX-License-Identifier: Apache-2.0

package gaterequest

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"net/http"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxQuoted is the number of bytes that a [Response] keeps of a content type, a path or an expected text.
const maxQuoted = 256

// Response is the beginning of a gateway's response. Each text may contain any bytes.
type Response struct {
	Status      int    `json:"status"`
	ContentType string `json:"contentType,omitempty"`
	// Body has the first [MaxExcerpt] bytes, after decompression.
	Body []byte `json:"body"`
	// Truncated is true if the body was longer.
	Truncated bool `json:"truncated,omitempty"`
}

// excerptOf returns the beginning of a response, and a reader that still has the whole body.
func excerptOf(response *http.Response, body io.Reader) (*Response, io.Reader) {
	buffered := bufio.NewReaderSize(body, MaxExcerpt+1)
	start, _ := buffered.Peek(MaxExcerpt + 1) // The next read repeats the error.
	return &Response{
		Status:      response.StatusCode,
		ContentType: text.Cut(response.Header.Get("Content-Type"), maxQuoted),
		Body:        bytes.Clone(start[:min(len(start), MaxExcerpt)]),
		Truncated:   len(start) > MaxExcerpt,
	}, buffered
}

// Exchange has what a person needs to understand the result of a request. It may contain secrets.
type Exchange struct {
	// Name is the name of the request, and Request has its method, path and port.
	Name    string `json:"name"`
	Request string `json:"request"`
	// ExpectedText is the beginning of expect.bodyContains, if the request has failed because of that text.
	ExpectedText string `json:"expectedText,omitempty"`
	// Problem is empty if the request has passed.
	Problem  string    `json:"problem,omitempty"`
	Response *Response `json:"response,omitempty"`
}

// Describe puts the request beside one of its results. It leaves out the request's headers and body.
func (r Request) Describe(result Result) Exchange {
	method := cmp.Or(r.spec.Method, http.MethodGet)
	path := text.Cut(cmp.Or(r.spec.Path, "/"), maxQuoted)
	missing := ""
	if result.Outcome == WrongBody {
		missing = ptr.Deref(r.spec.Expect, v1beta3.ExpectedResponse{}).BodyContains
	}
	return Exchange{
		Name:         r.spec.Name,
		Request:      fmt.Sprintf("%s %s on port %d", method, path, r.spec.Port),
		ExpectedText: text.Cut(missing, maxQuoted),
		Problem:      result.Problem,
		Response:     result.Response,
	}
}
