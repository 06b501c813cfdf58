package gateway

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/hashicorp/go-retryablehttp"
)

// Client connects to one gateway as one user. It keeps no state between calls, and no connection unless
// [Options].KeepConnection is set. It is safe for concurrent use.
//
// Every method returns an error that wraps one of the package's reasons, unless the context ended the call.
type Client struct {
	options Options
	base    string
	// reading and changing retry failed requests; changing retries only those that never reached the gateway.
	reading, changing *retryablehttp.Client
	secrets           []string
}

// New validates the options and returns a client. It does not connect. Errors wrap [ErrOptions].
func New(options Options) (*Client, error) {
	if options.Username == "" || options.Password == "" {
		return nil, fmt.Errorf("%w: user name and password are required", ErrOptions)
	}
	options = options.withDefaults()
	base, err := baseURL(options.Address)
	if err != nil {
		return nil, err
	}
	parsed, err := url.Parse(base)
	if err != nil {
		return nil, fmt.Errorf("%w: the address must have the form host:port or https://host:port", ErrOptions)
	}
	single, err := newHTTPClient(options, parsed.Hostname())
	if err != nil {
		return nil, err
	}
	pair := options.Username + ":" + options.Password
	return &Client{
		options:  options,
		base:     base,
		reading:  newRetryingClient(single, options, true),
		changing: newRetryingClient(single, options, false),
		secrets:  []string{base64.StdEncoding.EncodeToString([]byte(pair)), options.Password},
	}, nil
}

// Close closes the connection that [Options].KeepConnection keeps. The next call opens another one.
func (c *Client) Close() { c.reading.HTTPClient.CloseIdleConnections() }

// observe returns a function that reports the end of a call. The call starts when observe is called.
func (c *Client) observe(operation string, err *error) func() {
	return observe(c.options, operation, err)
}

func observe(options Options, operation string, err *error) func() {
	begin := options.Clock.Now()
	return func() { options.Observe(Call{Operation: operation, Duration: options.Clock.Since(begin), Err: *err}) }
}

// resource returns the path of a resource. It escapes all parts except root.
func resource(root string, parts ...string) string {
	var path strings.Builder
	path.WriteString(root)
	for _, part := range parts {
		path.WriteString("/" + url.PathEscape(part))
	}
	return path.String()
}

// hasEmptyPart finds names that would change the resource of a path: an empty one, "." and "..".
func hasEmptyPart(path string) bool {
	path, _, _ = strings.Cut(path, "?")
	parts := strings.Split(strings.Trim(path, "/"), "/")
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Trim(part, ".") == "" })
}

// get reads a resource. It returns the values of the given top-level keys, and those of the keys for errors and empty
// results.
func (c *Client) get(ctx context.Context, path string, keys ...string) (map[string]json.RawMessage, error) {
	_, fields, err := c.request(ctx, c.reading, http.MethodGet, path, nil, keys...)
	return fields, err
}

// request sends a request. It returns the status and the given keys of a successful response.
func (c *Client) request(
	ctx context.Context, via *retryablehttp.Client, method, path string, body []byte, keys ...string,
) (int, map[string]json.RawMessage, error) {
	var content any
	if body != nil {
		content = body
	}
	request, err := retryablehttp.NewRequestWithContext(ctx, method, c.base+path, content)
	if err != nil || hasEmptyPart(path) {
		return 0, nil, fmt.Errorf("%w: %s is not a valid resource path", ErrOptions, path)
	}
	request.SetBasicAuth(c.options.Username, c.options.Password)
	request.Header.Set("Accept", "application/json")
	request.Header.Set("User-Agent", "datapower-operator")
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := via.Do(request)
	if err != nil {
		return 0, nil, classify(ctx, err) // it contains method and URL already
	}
	answer, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil { // closing also ends the timer of the attempt
		return 0, nil, fmt.Errorf("%s %s: %w", method, path, classify(ctx, err))
	}
	fields, err := c.open(response.StatusCode, answer, keys)
	if err != nil {
		return 0, nil, fmt.Errorf("%s %s: %w", method, path, c.explainUnauthorized(ctx, path, err))
	}
	return response.StatusCode, fields, nil
}

// explainUnauthorized finds the reason for a 401. Gateways return it for a wrong password, but also when the
// application domain does not exist. If the gateway then lists its domains, the password is right. The domain default
// always exists, so the client does not try this there: another wrong password could lock the user out.
func (c *Client) explainUnauthorized(ctx context.Context, path string, cause error) error {
	var apiErr *APIError
	if !errors.As(cause, &apiErr) || apiErr.Status != http.StatusUnauthorized || !inApplicationDomain(path) {
		return cause
	}
	if _, err := c.get(ctx, pathDomains, keyDomain); err != nil {
		return cause
	}
	return &APIError{Status: apiErr.Status, Messages: apiErr.Messages, CredentialsAccepted: true}
}

// inApplicationDomain reports whether a resource belongs to a domain other than default. Paths have the form
// /mgmt/{collection}/{domain}/...
func inApplicationDomain(path string) bool {
	parts := strings.Split(path, "/")
	return path != pathDomains && len(parts) > 3 && parts[3] != DefaultDomain
}

// classify adds the reason to an error of the transport.
func classify(ctx context.Context, err error) error {
	switch {
	case ctx.Err() != nil, errors.Is(err, ErrAnswerTooLarge), errors.Is(err, ErrCertificate):
		return err
	case isCertificateError(err):
		return fmt.Errorf("%w: %w", ErrCertificate, err)
	case isConnectionRefused(err):
		return fmt.Errorf("%w, %w: %w", ErrUnreachable, ErrRefused, err)
	}
	return fmt.Errorf("%w: %w", ErrUnreachable, err)
}

// open returns the given keys of a response, or an error.
func (c *Client) open(status int, answer []byte, keys []string) (map[string]json.RawMessage, error) {
	fields, err := pick(answer, append([]string{keyError, keyErrors, keyResult}, keys...))
	success := status >= 200 && status < 300
	if err != nil {
		if success {
			return nil, err
		}
		return nil, &APIError{Status: status} // an error page of a proxy
	}
	if texts, found := errorTexts(fields); found || !success {
		return nil, &APIError{Status: status, Messages: clean(texts, c.secrets...)}
	}
	return fields, nil
}
