// SPDX-License-Identifier: Apache-2.0

package resourcemetrics

import (
	"fmt"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestGatewaysAreCountedUnlessTheirFieldsArePruned(t *testing.T) {
	service := &v1beta3.DataPowerService{ObjectMeta: named("ns", "gw")}
	service.Status.ReadyReplicas, service.Status.DesiredReplicas = new(int32(0)), new(int32(3))
	pruned := &v1beta3.DataPowerService{ObjectMeta: named("ns", "pruned")}
	c := New(cached(t, service, pruned), func() bool { return true })
	c.Synced()
	require.NoError(t, testutil.CollectAndCompare(c, strings.NewReader(`
# HELP datapower_operator_service_gateways Ready and desired gateways. A stopped or hibernated service desires 0.
# TYPE datapower_operator_service_gateways gauge
datapower_operator_service_gateways{name="gw",namespace="ns",service="gw",state="desired"} 3
datapower_operator_service_gateways{name="gw",namespace="ns",service="gw",state="ready"} 0
`), "datapower_operator_service_gateways"))
}

func TestAForgedStatusHasBoundedAndDistinctSeries(t *testing.T) {
	long := strings.Repeat("A", 65)
	service := &v1beta3.DataPowerService{ObjectMeta: named("ns", "gw")}
	service.Status.Conditions = []metav1.Condition{
		{Type: "Available", Reason: "Outage"}, {Type: "Available", Reason: "Outage"},
		{Type: "Stalled", Reason: long}, {Type: "Invented", Reason: "Any"},
	}
	service.Status.Warnings = []v1beta3.Warning{{Kind: "CRD"}, {Kind: "CRD"}, {Kind: long}, {Kind: "a\nb"}, {}}
	want := []string{"CRD gw ns gw"}
	for i := len(service.Status.Warnings); i < 1000; i++ {
		service.Status.Warnings = append(service.Status.Warnings, v1beta3.Warning{Kind: fmt.Sprint("Kind", i)})
		if i < maxWarnings {
			want = append(want, fmt.Sprintf("Kind%d gw ns gw", i))
		}
	}
	compare(t, "datapower_operator_service_warning", want, service)
	compare(t, "datapower_operator_service_reason", []string{"Available gw ns Outage gw"}, service)
}
