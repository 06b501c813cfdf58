// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// siteHost is the host name that the site change adds to the pods.
	siteHost  = "ldap.site.example"
	quickGate = "{replicas: 2, rolloutGate: {timeoutSeconds: 1}}"
)

// inSiteChange has the services that are upgraded while a site change waits, with fields of their specs.
var inSiteChange = map[string]string{
	// The service has no change of its own, and waits for a place.
	"waiting": "{replicas: 2}",
	// The gate has rejected a change. The site change does not apply, because the spec sets the same field.
	"rejected": "{replicas: 2, rolloutGate: {timeoutSeconds: 1}, hostAliases: [{ip: 192.0.2.2, hostnames: [own]}]}",
	// The gate had rejected a change before the site change came, and has then rejected both together.
	"overtaken": quickGate,
	// The service was waiting. Its own change took the site change with it, and the gate has rejected both.
	"carrier": quickGate,
}

// keepsAWaitingSiteChange checks that an upgrade restarts no gateway and ends no rejection while a site change waits.
// Chart values apply to all services of an operator, so both versions watch only this test's namespace.
func keepsAWaitingSiteChange(t *testing.T, e *env.Env, r release) {
	variables := []string{
		"WATCH_NAMESPACE=" + e.Namespace, "POD_NAMESPACE=" + e.Namespace,
		chartvalues.Variable + "=" + config.ChartValuesConfigMap,
	}
	stop := r.start(t, e, variables...)
	beginSiteChange(e)
	stop()

	keptWaiting, keptRejections := keepsRollouts(e, "waiting"), keepsRollouts(e, "rejected", "overtaken", "carrier")
	keptCauses := keepsCauses(e, r)
	created := recordNewPods(e)
	rewroteOnce := watchRecords(e)
	upgradeWith(e, variables)
	for name := range inSiteChange { // Only the new operator runs with the short list of versions.
		e.Becomes("dp/"+name, ".status.versions.available.versions[0].name", e.Field("pod/"+name+"-0", versionLabel))
	}
	time.Sleep(env.Quiet) // A wrong decision of either program needs a moment to reach the pods.
	keptWaiting()
	keptRejections()
	keptCauses()
	rewroteOnce()
	e.Ready("waiting")
	assert.Empty(t, created(), "the upgrade has replaced gateways")

	// A free place lets the waiting service go on, and is no reason to try a rejected change again.
	created = recordNewPods(e)
	writeSiteChange(e, "100%")
	e.Becomes("pod/waiting-0", ".spec.hostAliases[0].hostnames[0]", siteHost)
	e.Becomes("dp/waiting", "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
	keptRejections()
	assert.ElementsMatch(t, []string{"waiting-0", "waiting-1"}, created())

	for name := range inSiteChange { // The next operator in this cluster watches all namespaces.
		e.Delete("dp/" + name)
		e.Gone("dp/" + name)
	}
}

// beginSiteChange brings the services of [inSiteChange] into their states.
func beginSiteChange(e *env.Env) {
	for name, fields := range inSiteChange {
		e.Apply(env.Service(name, fields))
	}
	for name := range inSiteChange {
		e.Becomes("dp/"+name, "{.status.rolloutState} {.status.gateways}", "Stable 2/2")
	}
	e.Patch("dp/rejected", noNode)
	e.Patch("dp/overtaken", noNode)
	awaitRejection(e, "overtaken", false)

	writeSiteChange(e, "0")
	e.Becomes("dp/waiting", ".status.rolloutState", "Waiting")
	e.Becomes("dp/carrier", ".status.rolloutState", "Waiting")
	e.Patch("dp/carrier", noNode)
	awaitRejection(e, "rejected", false)
	awaitRejection(e, "overtaken", true)
	awaitRejection(e, "carrier", true)
	require.Equal(e, rolloutstate.PlaceAwaited, recordOf(e, "waiting").Place)
}

// writeSiteChange sets chart values that change the pods, and the number of services that may apply them at a time.
func writeSiteChange(e *env.Env, places string) {
	values := fmt.Sprintf("{hostAliases: [{ip: 192.0.2.1, hostnames: [%s]}], siteChanges: {maxConcurrent: %s}}",
		siteHost, places)
	e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
		config.ChartValuesConfigMap, config.ServiceValuesKey, values))
}

// awaitRejection waits until the gate has rejected a candidate, and the stable revision has replaced the canary.
func awaitRejection(e *env.Env, name string, hasSiteChange bool) {
	e.Helper()
	e.Eventually("the gate has rejected the candidate of "+name, func() bool {
		record := recordOf(e, name)
		return record.Rejection.Rejected() && bytes.Contains(record.Desired.Template, []byte(siteHost)) == hasSiteChange
	})
	e.Becomes("pod/"+name+"-1", "{"+podRevision+"} {"+podReady+"}", stableRevision(e, name).Name+" True")
	e.Becomes("dp/"+name, "{.status.rolloutState} {.status.gateways}", "Rejected 2/2")
}

// keepsRollouts returns the check that services with two gateways still have their pods, revisions, places and
// verdicts.
func keepsRollouts(e *env.Env, names ...string) func() {
	fields := map[string]string{}
	for _, name := range names {
		fields["dp/"+name] = "{.status.rolloutState} {.status.siteChange} {.status.gateways}"
		fields["sts/"+name] = "{.metadata.uid} {.spec.template} {.status.updateRevision}"
		for _, pod := range []string{name + "-0", name + "-1"} {
			fields["pod/"+pod] = "{.metadata.uid} {.metadata.deletionTimestamp}"
		}
	}
	read := func() map[string]string {
		records := map[string]string{}
		for _, name := range names {
			record := recordOf(e, name)
			records[name] = fmt.Sprintf("stable %s, candidate %s with the hash %s, place %q, rejection %q",
				stableRevision(e, name).Name, record.Desired.Name, record.Desired.Hash, record.Place,
				record.Rejection.Reason)
		}
		return records
	}
	kept, before := snapshot(e, fields), read()
	return func() {
		e.Helper()
		kept()
		assert.Equal(e, before, read())
	}
}

// keepsCauses returns the check that the services of [inSiteChange] still show the causes that the release recorded.
func keepsCauses(e *env.Env, r release) func() {
	if !r.RecordsCauses {
		return func() {}
	}
	fields := map[string]string{}
	for name := range inSiteChange {
		require.NotEmpty(e, e.Field("dp/"+name, ".status.change"), name)
		fields["dp/"+name] = ".status.change"
	}
	return snapshot(e, fields)
}

func recordOf(e *env.Env, service string) rolloutrecord.Record {
	e.Helper()
	key := client.ObjectKey{Namespace: e.Namespace, Name: service}
	record, err := rolloutrecord.ReadRecord(e.Context(), e.Kube, key, "")
	require.NoError(e, err)
	return record
}
