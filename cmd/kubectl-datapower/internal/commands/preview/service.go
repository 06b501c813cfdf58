// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// renderService returns the objects of a service. Without a cluster, its Secrets and ConfigMaps are not read.
func (p Previewer) renderService(ctx context.Context, c Change, objects overlay) ([]*unstructured.Unstructured, error) {
	objects, err := p.withDefaultMonitor(ctx, c, objects)
	if err != nil {
		return nil, c.cannotBeRendered(err)
	}
	source := datapowerservice.NewValues(p.Chart.Service)
	valuesOf := source.Preview
	if p.Client == nil {
		valuesOf = source.WithoutInputs
	}
	objects = p.withLiveInputs(ctx, c, objects)
	cluster := references.NewReader(objects, objects)
	values, err := valuesOf(ctx, c.resource, cluster)
	key, _ := datapowerservice.SealKey(ctx, c.resource, cluster) // The values have reported an error.
	lacksKey := key == "" || c.live == nil
	if err == nil && lacksKey {
		values, err = withoutHashes(values)
	}
	if err != nil {
		return nil, c.cannotBeRendered(err)
	}
	return p.render(ctx, c, values, nil)
}

// render completes the value operator, and renders a service.
func (p Previewer) render(
	ctx context.Context, c Change, values, settings map[string]any,
) ([]*unstructured.Unstructured, error) {
	if monitor, found := values["monitor"].(map[string]any); found && p.hasForeignMonitorCRD(ctx, c) {
		monitor["foreignCRD"] = true
	}
	if c.live == nil {
		addLegacyMonitor(values, c.resource)
	}
	return p.Chart.Render(c.resource, chart.Cluster{Values: values, Capabilities: p.Capabilities, Settings: settings})
}

// addLegacyMonitor anticipates that the sidecar copies datapowerMonitor of a v1beta1 service into the default monitor.
func addLegacyMonitor(values map[string]any, service *unstructured.Unstructured) {
	monitor, _ := values["monitor"].(map[string]any)
	spec, _, _ := conversion.MonitorSpec(service) // The sidecar also ignores invalid settings.
	if monitor["external"] == false && spec.MonitorGatewayPeering != nil {
		typed := &v1beta3.DataPowerService{}
		// The check reports a bad spec.
		_ = runtime.DefaultUnstructuredConverter.FromUnstructured(service.Object, typed)
		monitor["peering"] = config.IsPeeringMonitored(typed, spec.MonitorGatewayPeering)
	}
}

// hashInJSON matches a hash at the end of a value.
var hashInJSON = regexp.MustCompile(`\b[0-9a-f]{16}"[,\]}]`)

// withoutHashes numbers the hashes of content. A new or paused service has no key for them yet, so they
// would let readers test passwords.
func withoutHashes(values map[string]any) (map[string]any, error) {
	data, err := json.Marshal(values)
	if err != nil {
		return nil, err
	}
	count := 0
	data = hashInJSON.ReplaceAllFunc(data, func(match []byte) []byte {
		count++
		return fmt.Appendf(nil, "%016d%s", count, match[16:])
	})
	var out map[string]any
	err = utiljson.Unmarshal(data, &out)
	return out, err
}
