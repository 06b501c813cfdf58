package datapowerservice_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

// monitor is DataPowerMonitor prod/gw with further fields in YAML.
func monitor(t *testing.T, metadata, fields string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte("{metadata: {"+metadata+"}, "+fields+"}"), &u.Object))
	u.SetGroupVersionKind(datapowerservice.MonitorKind)
	u.SetNamespace("prod")
	u.SetName("gw")
	return u
}

const (
	controlled = "ownerReferences: [{kind: DataPowerService, name: gw, uid: uid-gw, controller: true}]"
	copied     = "labels: {helm.sdk.operatorframework.io/owner-uid: a, helm.sdk.operatorframework.io/name-hash: other}"
	peering    = "spec: {monitorGatewayPeering: true}"
)

func TestTheChartLearnsWhoseTheMonitorIsAndWhetherItMonitorsPeering(t *testing.T) {
	for name, test := range map[string]struct {
		monitor           *unstructured.Unstructured
		external, peering bool
	}{
		"there is none":       {nil, false, false},
		"the service owns it": {monitor(t, controlled, ""), false, false},
		"the service owns it, and the user enabled it":   {monitor(t, controlled, peering), false, true},
		"the service's owner reference was removed":      {monitor(t, "labels: {helm.sdk.operatorframework.io/owner-uid: uid-gw}", ""), false, false},
		"it was restored from a backup":                  {monitor(t, "labels: {helm.sdk.operatorframework.io/owner-uid: uid-of-a-deleted-service}", ""), false, false},
		"it is a copy of another monitor":                {monitor(t, copied, ""), true, false},
		"another resource owns it":                       {monitor(t, strings.Replace(controlled, "uid-gw", "other", 1), ""), true, false},
		"the user created it, and it monitors peering":   {monitor(t, "", peering), true, true},
		"the user created it, and it monitors only pods": {monitor(t, "", "spec: {monitorGatewayPeering: false}"), true, false},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := newNamespace(t).valuesIn(cluster{monitor: test.monitor})
			require.NoError(t, err)
			assert.Equal(t, map[string]any{"external": test.external, "peering": test.peering}, got["monitor"])
		})
	}
}

func TestAServiceIsReconciledWhenTheChartDependsOnTheChangeOfItsMonitor(t *testing.T) {
	watches := newNamespace(t).kind.Watches()
	assert.True(t, watches[0].Required, "an unknown monitor must not look like a missing one")
	plain := monitor(t, "", "")
	for name, test := range map[string]struct {
		before, after client.Object
		want          bool
	}{
		"created":                      {nil, plain, true},
		"deleted":                      {plain, nil, true},
		"enabled":                      {plain, monitor(t, "", peering), true},
		"taken from the service":       {monitor(t, controlled, ""), plain, true},
		"the sidecar wrote its status": {plain, monitor(t, "", "status: {lastEvent: now}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			var want []reconcile.Request
			if test.want {
				want = []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: "prod", Name: "gw"}}}
			}
			assert.Equal(t, want, watches[0].Requests(test.before, test.after))
		})
	}
}
