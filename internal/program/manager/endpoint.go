package manager

import (
	"errors"
	"fmt"
	"net"
	"strconv"
)

// Environment variables with the same meaning as the flags --metrics-bind-address, --metrics-secure and
// --zap-log-level. The flags take precedence.
const (
	MetricsBindAddressVariable = "METRICS_BIND_ADDRESS"
	MetricsSecureVariable      = "METRICS_SECURE"
	LogLevelVariable           = "LOG_LEVEL"
)

// ErrInvalidMetrics is returned for metrics settings that are invalid or contradict each other.
var ErrInvalidMetrics = errors.New("the metrics endpoint cannot be served")

// disabled is the bind address that disables a server.
const disabled = "0"

// metricsSettings are the settings of the metrics endpoint from flags and environment.
type metricsSettings struct {
	// address is "" when it is not set.
	address string
	// secure is nil when it is not set.
	secure *bool
	// defaultAddress is the program's own address for HTTPS.
	defaultAddress string
}

// endpoint is the address to serve, and whether to use HTTPS.
type endpoint struct {
	address string
	secure  bool
}

// endpoint decides which endpoint is served. Address 0 disables plain HTTP. With secure set to true, HTTPS stays
// enabled on its own port; without it, 0 disables both, as in controller-runtime. endpoint returns [ErrInvalidMetrics]
// for an invalid address, and for plain HTTP on the port of HTTPS.
func (w metricsSettings) endpoint() (endpoint, error) {
	plain := w.secure != nil && !*w.secure
	switch {
	case w.address == disabled && w.secure != nil && *w.secure:
		return endpoint{w.defaultAddress, w.defaultAddress != disabled}, nil
	case w.address == disabled:
		return endpoint{disabled, !plain}, nil
	case w.address == "" && !plain:
		return endpoint{w.defaultAddress, true}, nil
	case w.address == "":
		return endpoint{}, fmt.Errorf("%w: %s=false asks for plain HTTP and %s names no address for it: "+
			"name one other than %s, which is that of HTTPS, or 0 for no metrics at all",
			ErrInvalidMetrics, MetricsSecureVariable, MetricsBindAddressVariable, w.defaultAddress)
	}
	port, err := portOf(w.address)
	if err != nil {
		return endpoint{}, fmt.Errorf("%w: %s=%q is no address of the form host:port: %w",
			ErrInvalidMetrics, MetricsBindAddressVariable, w.address, err)
	}
	if defaultAddress, err := portOf(w.defaultAddress); plain && err == nil && port == defaultAddress && port != 0 {
		return endpoint{}, fmt.Errorf("%w: %s=%s is the port of HTTPS and %s=false asks for plain HTTP: "+
			"take another port, or leave out %s", ErrInvalidMetrics, MetricsBindAddressVariable, w.address,
			MetricsSecureVariable, MetricsSecureVariable)
	}
	return endpoint{w.address, !plain}, nil
}

const highestPort = 65535

func portOf(address string) (int, error) {
	_, text, err := net.SplitHostPort(address)
	if err != nil {
		return 0, err
	}
	port, err := strconv.Atoi(text)
	if err != nil || port < 0 || port > highestPort {
		return 0, fmt.Errorf("%q is no port", text)
	}
	return port, nil
}

// readMetrics reads the settings of the metrics endpoint and applies them.
func (o *Options) readMetrics(getenv func(string) string) error {
	settings := metricsSettings{address: getenv(MetricsBindAddressVariable), defaultAddress: o.defaultMetricsAddress}
	if text := getenv(MetricsSecureVariable); text != "" {
		secure, err := strconv.ParseBool(text)
		if err != nil {
			return fmt.Errorf("%w: %s=%q is neither true nor false", ErrInvalidMetrics, MetricsSecureVariable, text)
		}
		settings.secure = &secure
	}
	if o.isSet("metrics-bind-address") {
		settings.address = o.MetricsBindAddress
	}
	if o.isSet("metrics-secure") {
		settings.secure = &o.MetricsSecure
	}
	if settings.address == "" && settings.secure == nil {
		return nil
	}
	served, err := settings.endpoint()
	if err != nil {
		return err
	}
	o.MetricsBindAddress, o.MetricsSecure = served.address, served.secure
	return nil
}

// isSet reports whether a flag was set on the command line.
func (o *Options) isSet(flag string) bool { return o.flags != nil && o.flags.Changed(flag) }
