// SPDX-License-Identifier: Apache-2.0

// Package support connects the package traffic to the chart. [NeedsOf] reads what a rendered revision needs from the
// objects around its pods, and [Apply] changes those objects so that they fit all revisions in use.
package support

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/lint"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

// NeedsOf is [traffic.NeedsOf] for a rendered revision. The service has its effective spec.
func NeedsOf(
	service *v1beta3.DataPowerService, rendered []*unstructured.Unstructured, known lint.Ports,
	earlier ...traffic.Needs,
) traffic.Needs {
	entries := expose.Entries(service.Spec.Expose)
	if entries == nil { // The deprecated chart value service may have ports.
		entries = renderedEntries(service.Name, rendered)
	}
	wanted := traffic.Wanted{
		Service:    service.Name,
		Listeners:  expose.Listeners{Entries: entries, Open: known.Open, IsComplete: known.IsComplete},
		Unserved:   known.Unserved,
		Classes:    known.Classes,
		RunsAsRoot: traffic.RunsAsRoot(&service.Spec),
	}
	for _, object := range rendered {
		wanted.PullSecrets = append(wanted.PullSecrets, pullSecretsOf(object)...)
	}
	return traffic.NeedsOf(wanted, earlier...)
}
