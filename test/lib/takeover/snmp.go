// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// withClosedCommunity has the services of [bySNMP] whose community the upgrade from a release closes.
var withClosedCommunity = map[string][]string{"0.6.0": {"exporter", "off", "own"}, "0.7.0": {"off", "own"}}

const ownCommunity = `{apiVersion: v1, kind: ConfigMap, metadata: {name: pollers},
  data: {snmp.cfg: "snmp\n  community pollers default read-only 192.0.2.9/32\nexit\n"}}`

// bySNMP has a service for each use of SNMP, with fields of its spec.
var bySNMP = map[string]string{
	"exporter": "{replicas: 2, snmp: {exporter: {enabled: true}}}",
	"agent":    "{replicas: 2, snmp: {config: {port: 1161}}}",
	"off":      "{replicas: 2, snmp: {exporter: {enabled: false}}}",
	"own":      "{replicas: 2, snmp: {config: {port: 1161}}, domains: [{name: default, dpApp: {config: [pollers]}}]}",
	"without":  "{replicas: 2}",
}

// restartsOnlyForTheCommunity checks that the upgrade replaces only the gateways of the restarted services, once and as
// a site change.
func restartsOnlyForTheCommunity(t *testing.T, e *env.Env, r release, restarted []string) {
	variables := []string{
		"WATCH_NAMESPACE=" + e.Namespace, "POD_NAMESPACE=" + e.Namespace,
		chartvalues.Variable + "=" + config.ChartValuesConfigMap,
	}
	offerPlaces(e, "0")
	stop := r.start(t, e, variables...)
	e.Apply(ownCommunity)
	for name, fields := range bySNMP {
		e.Apply(env.Service(name, fields))
	}
	for name := range bySNMP {
		e.Becomes("dp/"+name, "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
		e.Eventually(name+" has a stable revision", func() bool { return recordOf(e, name).Stable != nil })
	}
	stop()

	others := sets.KeySet(bySNMP).Delete(restarted...)
	kept, created := keepsRollouts(e, sets.List(others)...), recordNewPods(e)
	released := map[string]string{}
	for _, name := range restarted {
		released[name] = e.Field("pod/"+name+"-0", podRevision)
	}
	upgradeWith(e, variables)
	for _, name := range restarted {
		e.Becomes("dp/"+name, ".status.rolloutState", "Waiting")
		assert.Equal(t, rolloutrecord.SiteCause, recordOf(e, name).Cause)
	}
	time.Sleep(env.Quiet) // A wrong decision of either program needs a moment to reach the pods.
	require.Empty(t, created(), "a site change without a place has replaced gateways")

	created = recordNewPods(e)
	offerPlaces(e, "100%")
	var replaced []string
	for _, name := range restarted {
		e.Changes("pod/"+name+"-0", podRevision, released[name])
		e.Becomes("dp/"+name, "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
		replaced = append(replaced, name+"-0", name+"-1")
	}
	time.Sleep(env.Quiet)
	kept()
	assert.ElementsMatch(t, replaced, created())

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
