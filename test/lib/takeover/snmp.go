// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// lastWithOpenCommunity is the last release whose SNMP community admits all addresses in a pod with the exporter.
const lastWithOpenCommunity = "0.6.0"

// bySNMP has a service for each use of SNMP, with fields of its spec.
var bySNMP = map[string]string{
	"exporter": "{replicas: 2, snmp: {exporter: {enabled: true}}}",
	"agent":    "{replicas: 2, snmp: {config: {port: 1161}}}",
	"off":      "{replicas: 2, snmp: {exporter: {enabled: false}}}",
	"without":  "{replicas: 2}",
}

// restartsOnlyExporters checks that the upgrade replaces only gateways with the exporter, once and as a site change.
func restartsOnlyExporters(t *testing.T, e *env.Env, r release) {
	variables := []string{
		"WATCH_NAMESPACE=" + e.Namespace, "POD_NAMESPACE=" + e.Namespace,
		chartvalues.Variable + "=" + config.ChartValuesConfigMap,
	}
	offerPlaces(e, "0")
	stop := r.start(t, e, variables...)
	for name, fields := range bySNMP {
		e.Apply(env.Service(name, fields))
	}
	for name := range bySNMP {
		e.Becomes("dp/"+name, "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
		e.Eventually(name+" has a stable revision", func() bool { return recordOf(e, name).Stable != nil })
	}
	stop()

	kept, created := keepsRollouts(e, "agent", "off", "without"), recordNewPods(e)
	released := e.Field("pod/exporter-0", podRevision)
	upgradeWith(e, variables)
	e.Becomes("dp/exporter", ".status.rolloutState", "Waiting")
	assert.Equal(t, rolloutrecord.SiteCause, recordOf(e, "exporter").Cause)
	time.Sleep(env.Quiet) // A wrong decision of either program needs a moment to reach the pods.
	require.Empty(t, created(), "a site change without a place has replaced gateways")

	created = recordNewPods(e)
	offerPlaces(e, "100%")
	e.Changes("pod/exporter-0", podRevision, released)
	e.Becomes("dp/exporter", "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
	time.Sleep(env.Quiet)
	kept()
	assert.ElementsMatch(t, []string{"exporter-0", "exporter-1"}, created())

	for name := range bySNMP { // The next operator in this cluster watches all namespaces.
		e.Delete("dp/" + name)
		e.Gone("dp/" + name)
	}
}

// offerPlaces sets the number of services that may apply a site change at a time.
func offerPlaces(e *env.Env, places string) {
	e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
		config.ChartValuesConfigMap, config.ServiceValuesKey, "siteChanges: {maxConcurrent: "+places+"}"))
}
