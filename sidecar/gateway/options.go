package gateway

import (
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/utils/clock"
)

// Defaults of [Options]. Other public clients of this interface use timeouts between one and thirty seconds, three
// attempts, and 90 seconds for an action.
const (
	// DefaultTimeout limits one attempt of a request.
	DefaultTimeout = 10 * time.Second
	// DefaultMaxAnswerBytes limits the body of a response.
	DefaultMaxAnswerBytes = 4 << 20
	// DefaultRetries is the number of retries of a failed request.
	DefaultRetries = 2
	// DefaultRetryWait is the pause before the first retry. It doubles with each further one, up to ten times this value.
	DefaultRetryWait = 200 * time.Millisecond
	// DefaultPollInterval is the pause between two polls of an asynchronous action.
	DefaultPollInterval = 500 * time.Millisecond
	// DefaultActionTimeout limits an action with all its requests.
	DefaultActionTimeout = 90 * time.Second
)

// Options configure a client. Address, Username and Password are required; any other zero value means the default.
type Options struct {
	// Address of the gateway's REST management interface: "host:port" or "https://host:port".
	Address string
	// Username and Password are sent as basic authentication with every request.
	Username, Password string
	// TLS determines which certificate of the gateway is trusted.
	TLS TLSOptions
	// Proxy chooses the proxy of a request; nil means a direct connection. HTTPS_PROXY does not apply: it is meant for
	// traffic that leaves the cluster. TLS is end to end through a proxy.
	Proxy func(*http.Request) (*url.URL, error)
	// KeepConnection sends several requests over one connection, which [Client.Close] closes. Else each has its own.
	KeepConnection bool
	// Timeout limits one attempt, from dialling to the last byte of the response. The context limits all attempts.
	Timeout time.Duration
	// MaxAnswerBytes limits the body of a response.
	MaxAnswerBytes int64
	// Retries is the number of retries after a connection error or a status of 500 and above. Negative means none. Actions
	// are retried only when they surely did not reach the gateway.
	Retries int
	// RetryWait is the pause before the first retry.
	RetryWait time.Duration
	// PollInterval is the pause between two polls of an asynchronous action.
	PollInterval time.Duration
	// ActionTimeout limits [Client.Action].
	ActionTimeout time.Duration
	// Clock measures the pauses between polls and the durations of calls.
	Clock clock.Clock
	// Log gets a line at V(1) for each failed attempt and more at V(2). It never gets bodies or credentials.
	Log logr.Logger
	// Observe is called at the end of each call, for metrics. It is called from the goroutine of the call.
	Observe func(Call)
}

// Call describes a finished call of a client.
type Call struct {
	// Operation is the client's method in lower case with dashes, for example "peering-status". An action with all its
	// polls is one call "action".
	Operation string
	// Duration is the time from the start to the end, including retries.
	Duration time.Duration
	// Err is the result of the call.
	Err error
}

// withDefaults sets the defaults.
func (o Options) withDefaults() Options {
	if o.Proxy == nil {
		o.Proxy = http.ProxyURL(nil)
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Log.GetSink() == nil {
		o.Log = logr.Discard()
	}
	if o.Observe == nil {
		o.Observe = func(Call) {}
	}
	if o.Retries == 0 {
		o.Retries = DefaultRetries
	}
	o.Retries = max(o.Retries, 0)
	if o.MaxAnswerBytes <= 0 {
		o.MaxAnswerBytes = DefaultMaxAnswerBytes
	}
	defaultDuration(&o.Timeout, DefaultTimeout)
	defaultDuration(&o.RetryWait, DefaultRetryWait)
	defaultDuration(&o.PollInterval, DefaultPollInterval)
	defaultDuration(&o.ActionTimeout, DefaultActionTimeout)
	return o
}

func defaultDuration(value *time.Duration, standard time.Duration) {
	if *value <= 0 {
		*value = standard
	}
}

// baseURL returns "https://host:port" for an address. The error does not contain the address, because it may contain
// credentials.
func baseURL(address string) (string, error) {
	if !strings.Contains(address, "://") {
		address = "https://" + address
	}
	parsed, err := url.Parse(address)
	if err != nil || parsed.Scheme != "https" || parsed.User != nil || parsed.Hostname() == "" {
		return "", fmt.Errorf("%w: the address must have the form host:port or https://host:port", ErrOptions)
	}
	if strings.Trim(parsed.Path, "/") != "" || parsed.RawQuery != "" || parsed.Fragment != "" {
		return "", fmt.Errorf("%w: the address must not have a path", ErrOptions)
	}
	if parsed.Port() == "" {
		return "", fmt.Errorf("%w: the address must name a port", ErrOptions)
	}
	return "https://" + net.JoinHostPort(parsed.Hostname(), parsed.Port()), nil
}
