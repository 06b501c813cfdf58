package config

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// APISettings say how the APIs of ODA components are exposed.
type APISettings struct {
	oda.Settings
	// IstioVersions are the versions of networking.istio.io for routes. The first one that the API server serves is used.
	IstioVersions []string
	// CORS adds the CORS policy of an API to its route.
	CORS bool
	// IgnoreDrift has the rules of the kind's watch.
	IgnoreDrift []IgnoreRule
}

// istioVersions are the versions that the chart supports, in the same order.
var istioVersions = []string{"v1alpha3", "v1beta1", "v1"}

var segments = []string{oda.SegmentCore, oda.SegmentManagement, oda.SegmentSecurity}

// ReadAPISettings reads the chart value settings: the chart's default with overrideValues applied. Errors wrap
// [oda.ErrSettings].
func ReadAPISettings(chartValues, overrideValues map[string]any, getenv func(string) string) (APISettings, error) {
	overrides, err := ParseOverrides(overrideValues, getenv)
	if err != nil {
		return APISettings{}, err
	}
	text, err := overrides.overChart(chartValues)
	if err != nil {
		return APISettings{}, err
	}
	var in struct {
		Settings struct {
			Gateway               string   `json:"gateway"`
			PublicHostname        string   `json:"publicHostname"`
			PublicScheme          string   `json:"publicScheme"`
			PublicPort            int32    `json:"publicPort"`
			AllowExternalName     bool     `json:"allowExternalName"`
			Metrics               string   `json:"metrics"`
			VirtualServiceVersion string   `json:"virtualServiceVersion"`
			HostFromSpec          bool     `json:"hostFromSpec"`
			SegmentSafePrefix     bool     `json:"segmentSafePrefix"`
			InternalSegments      []string `json:"internalSegments"`
			CORS                  bool     `json:"cors"`
			UnsupportedPolicies   string   `json:"unsupportedPolicies"`
		} `json:"settings"`
	}
	if err := json.Unmarshal(text, &in); err != nil {
		return APISettings{}, undecodableSetting(text, err)
	}
	s := in.Settings
	metrics, err := oda.ParseMetricsMode(s.Metrics)
	if err != nil {
		return APISettings{}, err
	}
	for _, segment := range s.InternalSegments {
		if !slices.Contains(segments, segment) {
			return APISettings{}, fmt.Errorf("%w: %s has %q; known are %s", oda.ErrSettings, oda.EnvInternalSegments, segment, strings.Join(segments, ", "))
		}
	}
	policies, err := parsePolicyMode(s.UnsupportedPolicies)
	if err != nil {
		return APISettings{}, err
	}
	out := APISettings{IstioVersions: istioVersions, CORS: s.CORS, Settings: oda.Settings{
		Gateway: cmp.Or(strings.TrimSpace(s.Gateway), oda.DefaultGateway), PublicHostname: strings.TrimSpace(s.PublicHostname), Metrics: metrics,
		HostFromSpec: s.HostFromSpec, SegmentSafePrefix: s.SegmentSafePrefix, InternalSegments: s.InternalSegments,
		PublicScheme: strings.ToLower(strings.TrimSpace(s.PublicScheme)), PublicPort: s.PublicPort,
		AllowExternalName: s.AllowExternalName, UnsupportedPolicies: policies,
	}}
	if err := validatePublicAddress(out.Settings); err != nil {
		return APISettings{}, err
	}
	if v := s.VirtualServiceVersion; v != "" {
		if !slices.Contains(istioVersions, v) {
			return APISettings{}, fmt.Errorf("%w: APIOPERATORISTIO_VIRTUALSERVICEVERSION is %q; known are %s",
				oda.ErrSettings, v, strings.Join(istioVersions, ", "))
		}
		out.IstioVersions = []string{v}
	}
	return out, nil
}

// parsePolicyMode parses a mode in any case. An empty text is the default.
func parsePolicyMode(text string) (oda.PolicyMode, error) {
	name := cmp.Or(strings.TrimSpace(text), string(oda.RefuseAccessControl))
	for _, mode := range []oda.PolicyMode{oda.RefuseAccessControl, oda.RefuseAll, oda.IgnorePolicies} {
		if strings.EqualFold(name, string(mode)) {
			return mode, nil
		}
	}
	return "", fmt.Errorf("%w: %s is %q; use %s", oda.ErrSettings, oda.EnvPolicies, text, policyModes)
}

const (
	trueOrFalse = "true or false"
	policyModes = "ignore or refuse, or the default refuseAccessControl"
)

// settingVariables has the variable and the allowed values for each key of the chart value settings.
var settingVariables = map[string]struct{ name, allowed string }{
	"gateway":               {oda.EnvGateway, "the name of a Gateway, or namespace/name"},
	"publicHostname":        {oda.EnvPublicHostname, "a host name or an IP address"},
	"publicScheme":          {oda.EnvPublicScheme, "http or https"},
	"publicPort":            {oda.EnvPublicPort, "a port from 1 to 65535"},
	"allowExternalName":     {oda.EnvAllowExternalName, trueOrFalse},
	"metrics":               {oda.EnvMetrics, "ServiceMonitor, PrometheusAnnotations or DataDogAnnotations"},
	"virtualServiceVersion": {"APIOPERATORISTIO_VIRTUALSERVICEVERSION", "v1alpha3, v1beta1 or v1"},
	"hostFromSpec":          {"APIOPERATORISTIO_HOSTFROMSPEC", trueOrFalse},
	"segmentSafePrefix":     {"APIOPERATORISTIO_SEGMENTSAFEPREFIX", trueOrFalse},
	"internalSegments":      {oda.EnvInternalSegments, strings.Join(segments, ", ")},
	"cors":                  {"APIOPERATORISTIO_CORS", trueOrFalse},
	"unsupportedPolicies":   {oda.EnvPolicies, policyModes},
}

// undecodableSetting explains the error of decoding the chart values in text by the variable that has the wrong type.
func undecodableSetting(text []byte, err error) error {
	var wrongType *json.UnmarshalTypeError
	var raw struct {
		Settings map[string]json.RawMessage `json:"settings"`
	}
	if errors.As(err, &wrongType) && json.Unmarshal(text, &raw) == nil {
		key, _, _ := strings.Cut(strings.TrimPrefix(wrongType.Field, "settings."), ".")
		if variable, found := settingVariables[key]; found {
			return fmt.Errorf("%w: %s is %s; use %s",
				oda.ErrSettings, variable.name, raw.Settings[key], variable.allowed)
		}
	}
	return fmt.Errorf("%w: chart value settings: %w", oda.ErrSettings, err)
}

// validatePublicAddress refuses a scheme, host or port that a URL or an Istio route cannot have.
func validatePublicAddress(s oda.Settings) error {
	switch {
	case !slices.Contains([]string{"", "http", "https"}, s.PublicScheme):
		return fmt.Errorf("%w: %s is %q; known are http and https",
			oda.ErrSettings, oda.EnvPublicScheme, s.PublicScheme)
	case s.PublicPort < 0 || s.PublicPort > math.MaxUint16:
		return fmt.Errorf("%w: %s is %d; use a port from 1 to 65535", oda.ErrSettings, oda.EnvPublicPort, s.PublicPort)
	case s.PublicHostname != "" && !isRouteHost(s.PublicHostname):
		return fmt.Errorf("%w: %s is %q; use a host name or an IP address, and put a scheme into %s and a port into %s",
			oda.ErrSettings, oda.EnvPublicHostname, s.PublicHostname, oda.EnvPublicScheme, oda.EnvPublicPort)
	}
	return nil
}

// isRouteHost reports whether a VirtualService can have a host: an IP address, a DNS name or a wildcard.
func isRouteHost(host string) bool {
	name := strings.TrimSuffix(strings.TrimPrefix(strings.ToLower(host), "*."), ".")
	return host == oda.AnyHost || net.ParseIP(host) != nil || len(validation.IsDNS1123Subdomain(name)) == 0
}
