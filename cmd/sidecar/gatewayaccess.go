package main

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"github.com/spf13/pflag"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

const gatewayProxyVariable = "DATAPOWER_GATEWAY_PROXY"

// gatewayAccess is how all controllers reach gateways.
type gatewayAccess struct {
	proxyFlag string
	// proxy is nil for direct connections.
	proxy *url.URL
}

func (a *gatewayAccess) bindFlags(flags *pflag.FlagSet) {
	flags.StringVar(&a.proxyFlag, "gateway-proxy", "", "URL of a proxy to the gateways' pods, for an operator outside of the cluster. "+
		"Default: $"+gatewayProxyVariable+", else direct connections. HTTPS_PROXY does not apply to gateways.")
}

// complete validates the proxy. The error omits the value, which may contain a password.
func (a *gatewayAccess) complete(getenv func(string) string) error {
	text := cmp.Or(a.proxyFlag, getenv(gatewayProxyVariable))
	if text == "" {
		return nil
	}
	proxy, err := url.Parse(text)
	if err != nil || proxy.Hostname() == "" || !slices.Contains([]string{"http", "https", "socks5"}, proxy.Scheme) {
		return fmt.Errorf("--gateway-proxy or %s is not a proxy URL: write http://HOST:PORT, https://HOST:PORT or socks5://HOST:PORT",
			gatewayProxyVariable)
	}
	a.proxy = proxy
	return nil
}

func (a *gatewayAccess) inspector(mgr ctrl.Manager, options gateway.Options) *inspection.Inspector {
	options.Proxy = http.ProxyURL(a.proxy)
	return &inspection.Inspector{Live: mgr.GetAPIReader(), Writer: mgr.GetClient(), Options: options}
}
