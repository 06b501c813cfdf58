// SPDX-License-Identifier: Apache-2.0

package oda

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

// Key identifies an object that claims a path: an ExposedAPI, or a VirtualService that the operator did not create.
type Key struct {
	Kind      string
	Namespace string
	Name      string
}

// String returns "ExposedAPI namespace/name".
func (k Key) String() string { return k.Kind + " " + k.Namespace + "/" + k.Name }

// API has the relevant fields of an ExposedAPI, in any version and spelling.
type API struct {
	Key
	UID        types.UID
	Generation int64
	Created    time.Time
	// Type is openapi, prometheus, openmetrics, mcp, ...
	Type string
	// Implementation is the name of a Service in the same namespace, or ImplementationExternal.
	Implementation string
	// Path begins with a slash.
	Path string
	// Port of the Service.
	Port int64
	// DeveloperUI is a path, "" for none.
	DeveloperUI string
	// Hostname of the API, "" for that of the gateway.
	Hostname string
	// Segment of the Component, "" when unknown.
	Segment string
	// Component that owns the API, "" for none.
	Component string
	// Policies are those that the spec asks for and no route enforces.
	Policies []Policy
}

// Read reads the relevant fields of a custom resource. Fields of a wrong type, which a CustomResourceDefinition without
// a schema accepts, are empty: the chart rejects them with a message.
func Read(u *unstructured.Unstructured) API {
	spec, _ := u.Object["spec"].(map[string]any)
	text := func(name string) string {
		value, _ := spec[name].(string)
		return value
	}
	api := API{
		Key: Key{Kind: u.GetKind(), Namespace: u.GetNamespace(), Name: u.GetName()},
		UID: u.GetUID(), Generation: u.GetGeneration(), Created: u.GetCreationTimestamp().Time, Component: componentOf(u),
		Type: cmp.Or(text("apiType"), text("apitype")), Implementation: text("implementation"), Path: text("path"), Port: number(spec["port"]),
		DeveloperUI: text("developerUI"), Hostname: text("hostname"), Segment: text("segment"),
	}
	api.Policies = policiesOf(spec, api.Type)
	return api
}

func componentOf(api metav1.Object) string {
	for _, owner := range api.GetOwnerReferences() {
		if group, _, _ := strings.Cut(owner.APIVersion, "/"); group == Group && owner.Kind == KindComponent {
			return owner.Name
		}
	}
	return ""
}

// number converts the forms in which JSON decoders return integers. It also accepts quoted digits, which only the
// legacy kinds without a schema allow. Anything else is 0.
func number(v any) int64 {
	switch n := v.(type) {
	case int64:
		return n
	case float64:
		return int64(n)
	case string:
		i, _ := strconv.ParseInt(n, 10, 64)
		return i
	}
	return 0
}

// Metrics reports whether APIs of this type serve metrics.
func Metrics(apiType string) bool { return apiType == "prometheus" || apiType == "openmetrics" }

// EffectiveSegment returns the segment that decides whether the API is internal. A Canvas before 1.2.5 writes no
// segment, and its metrics must not become public. The chart's template exposedapi.routed must agree.
func (a API) EffectiveSegment() string {
	if a.Segment == "" && Metrics(a.Type) {
		return SegmentManagement
	}
	return a.Segment
}

// External reports whether the API is served outside of this cluster.
func (a API) External() bool { return a.Implementation == ImplementationExternal }

// InternalURL returns the URL inside the cluster. path is that of the API or of its developer UI.
func (a API) InternalURL(path string) string {
	return fmt.Sprintf("http://%s.%s.svc.cluster.local:%d%s", a.Implementation, a.Namespace, a.Port, path)
}
