package exposedapi

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/scrape"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
)

// addMetricsPort gives the chart the Service's port behind a metrics API, if it is known.
func (s *Source) addMetricsPort(ctx context.Context, api oda.API, values map[string]any) error {
	if !oda.Metrics(api.Type) || api.External() || s.settings.Metrics != oda.MetricsServiceMonitor {
		return nil
	}
	service, err := s.cluster.service(ctx, api.Namespace, api.Implementation)
	if service == nil {
		return err
	}
	if port := scrape.ServicePort(service, api.Port); port != nil {
		values["metricsPort"] = map[string]any{"name": port.Name, "targetPort": port.TargetPort.String()}
	}
	return nil
}

// basicAuthOf returns the state of spec.basicAuth.
func basicAuthOf(cr *unstructured.Unstructured) status.BasicAuth {
	auth, _, _ := unstructured.NestedMap(cr.Object, "spec", "basicAuth")
	if len(auth) == 0 {
		return status.NoBasicAuth
	}
	for _, credential := range []string{"username", "password"} {
		name, _, _ := unstructured.NestedString(auth, credential, "name")
		if key, _, _ := unstructured.NestedString(auth, credential, "key"); name == "" || key == "" {
			return status.IncompleteBasicAuth
		}
	}
	return status.CompleteBasicAuth
}

// metricsOf returns the metrics APIs that have the same Service as an API.
func (c *Cluster) metricsOf(api oda.API) []oda.API {
	return c.paths.Find(func(a oda.API) bool {
		return oda.Metrics(a.Type) && a.Namespace == api.Namespace && a.Implementation == api.Implementation
	})
}

// annotatedFor returns the API whose port and path the annotations for Prometheus have instead of this API's, or nil.
func (s *Source) annotatedFor(api oda.API) *oda.Key {
	if !oda.Metrics(api.Type) || s.settings.Metrics != oda.MetricsPrometheusAnnotations {
		return nil
	}
	first := slices.MinFunc(append(s.cluster.metricsOf(api), api), scrape.ByName)
	if first.Key == api.Key || first.Path == api.Path && first.Port == api.Port {
		return nil
	}
	return &first.Key
}
