// SPDX-License-Identifier: Apache-2.0

package resourcemetrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// siteChange reports how many services wait for a place, and which services hold one.
func (c *Collector) siteChange(metrics chan<- prometheus.Metric, services []v1beta3.DataPowerService) {
	var waiting float64
	var holders []v1beta3.DataPowerService
	for i := range services {
		if place := rolloutstate.Place(services[i].Status.SiteChange); place == rolloutstate.PlaceAwaited {
			waiting++
		} else if place == rolloutstate.PlaceHeld {
			holders = append(holders, services[i])
		}
	}
	gauge(metrics, c.waiting, waiting)
	shown := bounded(c, metrics, "site_change_place", holders, maxResources, byName[*v1beta3.DataPowerService])
	for _, s := range shown {
		gauge(metrics, c.place, 1, s.Namespace, s.Name, s.Name)
	}
}
