package exposedapi

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// Preview computes the chart values of APIs outside of the operator. It writes nothing.
type Preview struct {
	cluster  *Cluster
	settings map[string]config.APISettings
}

// NewPreview returns a Preview. Only Values reads Services from services. settings has the settings of each kind of
// API.
func NewPreview(services client.Reader, settings map[string]config.APISettings) Preview {
	return Preview{&Cluster{cached: services, paths: paths.NewDirectory(func([]oda.Key) {})}, settings}
}

// Add records an API or a VirtualService, because each of them can claim a path. It ignores other objects. The
// next call of Values decides about all paths again, so add many objects at a time.
func (p Preview) Add(object *unstructured.Unstructured) {
	p.cluster.paths.Postpone()
	kind := object.GroupVersionKind().GroupKind()
	if settings, isAPI := p.settings[kind.Kind]; isAPI && kind.Group == oda.Group {
		p.cluster.paths.Set(oda.Read(object), settings.Settings)
	} else if kind == virtualServiceKind {
		p.cluster.paths.SetVirtualService(object)
	}
}

// AddRendered records an object that the chart has rendered for an API. A route for "/" that a pause or an ignore-drift
// rule leaves to the user is not replaced, because the user's edits can close that route.
func (p Preview) AddRendered(api, object *unstructured.Unstructured) {
	source := &Source{settings: p.settings[api.GetKind()]}
	isLeftToUser := isPaused(api) || source.ignoreRuleOf(api) != ""
	if isLeftToUser && oda.Read(api).Path == "/" && p.cluster.paths.HasRoute(keyOf(api)) {
		return
	}
	p.Add(object)
}

// Values returns the chart value operator of an API that was added.
func (p Preview) Values(ctx context.Context, api *unstructured.Unstructured) (map[string]any, error) {
	source := &Source{cluster: p.cluster, settings: p.settings[api.GetKind()]}
	return source.Begin(api, nil).Values(ctx)
}

// HasConflict reports whether an API that was added does not get its path.
func (p Preview) HasConflict(api *unstructured.Unstructured) bool {
	place, _ := p.cluster.paths.Place(oda.Read(api), p.settings[api.GetKind()].Settings)
	return place.Conflict != nil
}

// RootWarnings returns a message for each API for "/" that the added objects close.
func (p Preview) RootWarnings() map[oda.Key]string {
	messages := map[oda.Key]string{}
	for key, obstacle := range p.cluster.paths.Obstacles() {
		messages[key] = status.WhyUnmasked(obstacle)
	}
	return messages
}

// WhyUnrouted returns the message of an internal or external API, and "" for any other API.
func WhyUnrouted(api *unstructured.Unstructured, settings config.APISettings) string {
	return status.WhyUnrouted(oda.Read(api), settings.Settings)
}

// WhyClosed returns the message of an API that the settings close, and "" for any other API.
func WhyClosed(api *unstructured.Unstructured, settings config.APISettings) string {
	return status.WhyClosed(oda.Read(api), settings.Settings)
}
