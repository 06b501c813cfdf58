// Package pods sets the annotations by which Prometheus and Datadog find the pods of metrics APIs. It computes them
// from the pod, the Services that select it and the APIs of these Services, and so also removes old ones.
package pods

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/scrape"
)

// istioProxy is the name of the sidecar container in pods of the service mesh.
const istioProxy = "istio-proxy"

// These make Prometheus scrape a pod, with the usual configuration.
const (
	prometheusScrape = "prometheus.io/scrape"
	prometheusPort   = "prometheus.io/port"
	prometheusPath   = "prometheus.io/path"
)

// datadogPrefix is the prefix of the annotations that Datadog reads.
const datadogPrefix = "ad.datadoghq.com/"

// datadogNamespace is the prefix of the metrics in Datadog. It is a constant, as upstream.
const datadogNamespace = "components"

// Annotations returns the annotations of a pod with the given first container that implements the metrics APIs, in any
// order. Their ports are those of the pod. The Datadog annotation contains all of them, those for Prometheus the first.
func Annotations(mode oda.MetricsMode, apis []oda.API, container string) map[string]string {
	if len(apis) == 0 {
		return nil
	}
	switch mode {
	case oda.MetricsPrometheusAnnotations:
		first := slices.MinFunc(apis, scrape.ByName)
		return map[string]string{prometheusScrape: "true", prometheusPort: strconv.FormatInt(first.Port, 10), prometheusPath: first.Path}
	case oda.MetricsDataDogAnnotations:
		if container == "" {
			return nil
		}
		return map[string]string{datadogPrefix + container + ".checks": datadogChecks(apis)}
	}
	return nil
}

// datadogChecks returns a check for each API. The agent replaces %%host%% with the pod's address: through the Service
// each check would read changing replicas.
func datadogChecks(apis []oda.API) string {
	ordered := slices.Clone(apis)
	slices.SortFunc(ordered, scrape.ByName)
	var instances []string
	for _, api := range ordered {
		instances = append(instances, fmt.Sprintf(`{"openmetrics_endpoint": %s, "namespace": %q, "metrics": [".*"]}`,
			jsonText("http://%%host%%:"+strconv.FormatInt(api.Port, 10)+api.Path), datadogNamespace))
	}
	return `{"openmetrics": {"instances": [` + strings.Join(instances, ", ") + `]}}`
}

func jsonText(s string) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(s); err != nil {
		return `""` // no string fails to encode
	}
	return strings.TrimSpace(b.String())
}
