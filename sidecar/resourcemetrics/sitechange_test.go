// SPDX-License-Identifier: Apache-2.0

package resourcemetrics

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestWaitingServicesAreCountedAndHoldersAreNamed(t *testing.T) {
	var services []client.Object
	for name, place := range map[string]string{"a": "Waiting", "b": "Waiting", "c": "Updating", "d": ""} {
		service := &v1beta3.DataPowerService{}
		service.Namespace, service.Name, service.Status.SiteChange = "ns", name, place
		services = append(services, service)
	}
	c := New(cached(t, services...), func() bool { return true })
	c.Synced()
	assert.NoError(t, testutil.CollectAndCompare(c, strings.NewReader(`
# HELP datapower_operator_site_change_place 1 for each DataPowerService that holds a place in a site change.
# TYPE datapower_operator_site_change_place gauge
datapower_operator_site_change_place{name="c",namespace="ns",service="c"} 1
# HELP datapower_operator_site_change_waiting_services DataPowerServices whose site change waits for a place.
# TYPE datapower_operator_site_change_waiting_services gauge
datapower_operator_site_change_waiting_services 2
`), "datapower_operator_site_change_place", "datapower_operator_site_change_waiting_services"))
}
