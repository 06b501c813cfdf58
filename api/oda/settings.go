// SPDX-License-Identifier: Apache-2.0

package oda

import (
	"errors"
	"fmt"
	"strings"
)

// Environment variables that messages refer to. watches.yaml reads them. The first three have the names and defaults of
// TM Forum's own operator.
const (
	EnvGateway           = "APIOPERATORISTIO_COMPONENTGATEWAY"
	EnvPublicHostname    = "APIOPERATORISTIO_PUBLICHOSTNAME"
	EnvMetrics           = "OPENMETRICS_IMPLEMENTATION"
	EnvInternalSegments  = "APIOPERATORISTIO_INTERNALSEGMENTS"
	EnvPublicScheme      = "APIOPERATORISTIO_PUBLICSCHEME"
	EnvPublicPort        = "APIOPERATORISTIO_PUBLICPORT"
	EnvAllowExternalName = "APIOPERATORISTIO_ALLOWEXTERNALNAME"
	EnvPolicies          = "APIOPERATORISTIO_UNSUPPORTEDPOLICIES"
)

// DefaultGateway is the default Istio Gateway of APIs, in the API's own namespace.
const DefaultGateway = "component-gateway"

// ErrSettings is returned for a setting with an unknown value.
var ErrSettings = errors.New("invalid setting")

// MetricsMode is the way in which a monitoring system finds metrics APIs.
type MetricsMode string

const (
	// MetricsServiceMonitor creates a ServiceMonitor for prometheus-operator.
	MetricsServiceMonitor MetricsMode = "ServiceMonitor"
	// MetricsPrometheusAnnotations annotates the implementation's pods for Prometheus.
	MetricsPrometheusAnnotations MetricsMode = "PrometheusAnnotations"
	// MetricsDataDogAnnotations annotates the implementation's pods for Datadog.
	MetricsDataDogAnnotations MetricsMode = "DataDogAnnotations"
)

// ParseMetricsMode parses a mode in any case, the annotation modes in singular or plural. An empty text is
// MetricsServiceMonitor. Errors wrap ErrSettings.
func ParseMetricsMode(text string) (MetricsMode, error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "", "servicemonitor":
		return MetricsServiceMonitor, nil
	case "prometheusannotation", "prometheusannotations":
		return MetricsPrometheusAnnotations, nil
	case "datadogannotation", "datadogannotations":
		return MetricsDataDogAnnotations, nil
	}
	return "", fmt.Errorf("%w: %s is %q; known are ServiceMonitor, PrometheusAnnotation(s) and DataDogAnnotation(s)",
		ErrSettings, EnvMetrics, text)
}

// Segments of a Component that an API can belong to.
const (
	SegmentCore       = "coreFunction"
	SegmentManagement = "managementFunction"
	SegmentSecurity   = "securityFunction"
)

// Settings determine, together with an API, how it is exposed.
type Settings struct {
	// Gateway is the Istio Gateway of all APIs: "name", in the API's own namespace, or "namespace/name".
	Gateway string
	// PublicHostname is the host name or address of all APIs; "" for any host.
	PublicHostname string
	// PublicScheme is the scheme of all URLs, "http" or "https". If it is empty, the Gateway determines the scheme.
	PublicScheme string
	// PublicPort is the port of all URLs. If it is 0, PublicScheme or the Gateway's Service determines the port.
	PublicPort int32
	// AllowExternalName allows routes to Services of the type ExternalName, which can lead to other namespaces.
	AllowExternalName bool
	// Metrics is how metrics APIs are monitored.
	Metrics MetricsMode
	// HostFromSpec binds an API with spec.hostname to that host only.
	HostFromSpec bool
	// SegmentSafePrefix keeps the path /v4 from matching /v4x.
	SegmentSafePrefix bool
	// InternalSegments are the segments without routes on the gateway.
	InternalSegments []string
	// UnsupportedPolicies says which policies close an API. The zero value means [RefuseAccessControl].
	UnsupportedPolicies PolicyMode
}
