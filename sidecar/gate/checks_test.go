// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

type row struct {
	name, want string
	edits      []edit
}

func run(t *testing.T, rows []row) {
	for _, r := range rows {
		t.Run(r.name, func(t *testing.T) { assert.Equal(t, r.want, newScene(t, r.edits...).outcome()) })
	}
}

func TestEachWayToPass(t *testing.T) {
	run(t, []row{
		{"two clean readings", "Passed", []edit{}},
		{"the objects have recovered", "Passed", []edit{shown("ObjectsDown", 999)}},
		{"the objects may be down on the old gateways too", "Passed", []edit{down, uncompared}},
		{"a return brings back objects that are down", "Passed", []edit{down, tolerated}},
		{"REST management has never worked", "Passed", []edit{unread(Failure{MayBeStarting: true})}},
		{"the requests have passed", "Passed", []edit{requests(RequestsPassed)}},
		{"a retry has ended the rejection", "Passed", []edit{storedRejection, retried}},
		{"a sidecar has outlasted its previous run", "Passed", []edit{sidecarRestarted(25, 1)}},
		{"a sidecar has left its crash loop", "Passed", []edit{sidecarRestarted(60, 2)}},
		{"the gateway has started after a crash", "Passed", []edit{crashedEarlier}},
		{"a started gateway needs no turn", "Passed", []edit{awaitsTurn}},
		{"the status names an earlier failure", "Passed",
			[]edit{func(s *scene) { s.Rollout.Status.Canary = &v1beta3.Canary{Pod: "gw-1"} }, reportedDown}},
		{"a first installation needs only its requests", "Passed",
			[]edit{firstInstallation, restoring, sidecarRestarted(0, 1), requests(RequestsPassed)}},
	})
}

func TestEachWayToWait(t *testing.T) {
	run(t, []row{
		{"the rollout needs no gate", "Waiting", []edit{state(rolloutstate.Progressing)}},
		{"the rollout does not exist yet", "Waiting", []edit{requests(RequestsPassed), noRollout}},
		{"the rollout is that of another revision", "Waiting", []edit{func(s *scene) { s.Plan.Desired = "newer" }}},
		{"the verdict is stored", "Waiting", []edit{storedRejection}},
		{"the plan has the stored verdict", "Waiting", []edit{storedRejection, plannedRejection}},
		{"a first installation was rejected", "Waiting for all pods", []edit{firstInstallation, plannedRejection}},
		{"a first installation has no pod", "Waiting", []edit{firstInstallation, noCanary}},
		{"a first installation crashes", "Waiting", []edit{firstInstallation, crashing, shown("GatewayFailed", 999)}},

		{"the canary is missing", "Waiting 2m0s", []edit{noCanary}},
		{"the canary is still missing", "Waiting 1s", []edit{noCanary, missingFor(119)}},
		{"Kubernetes gets its least time", "Waiting 1s", []edit{noCanary, timeout(1), missingFor(9)}},
		{"the canary is still terminating", "Waiting", []edit{terminating, missingFor(999)}},
		{"the canary ends under Parallel", "Waiting", []edit{parallel, terminating, missingFor(999)}},
		{"the canary waits for a lower pod", "Waiting", []edit{noCanary, oldUnready, missingFor(999)}},
		{"the StatefulSet is on hold", "Waiting",
			[]edit{noCanary, missingFor(999), func(s *scene) { s.Plan.Stage = rolloutstate.HoldDesired }}},

		{"the next reading is not due", "Waiting 1s", []edit{betweenReadings}},
		{"the reading has failed for a moment", "Waiting 2s", []edit{unread(Failure{IsTransient: true})}},
		{"objects may still start", "Waiting 2s", []edit{firstReading, down}},
		{"a port may still open", "Waiting 2s", []edit{firstReading, portClosed}},
		{"REST management may still start", "Waiting 2s", []edit{firstReading, lost}},
		{"a refused login gets no grace", "Waiting ManagementLost 2s",
			[]edit{firstReading, unread(Failure{WorkedBefore: true})}},

		{"a restore has no limit", "Waiting WaitingForRestore 1m0s",
			[]edit{booting, restoring, shown("WaitingForRestore", 9999)}},
		{"a registry gets time", "Waiting GatewayFailed 1m40s", []edit{noImage, shown("GatewayFailed", 20)}},
		{"a running sidecar has no timeout", "Waiting GatewayFailed 2s",
			[]edit{sidecarRestarted(24, 1), shown("GatewayFailed", 999)}},
		{"a sidecar in a loop needs a minute", "Waiting GatewayFailed 2s", []edit{sidecarRestarted(59, 2)}},
		{"a sidecar keeps the reason during a start", "Waiting GatewayFailed 2s",
			[]edit{booting, sidecarRestarted(0, 1)}},
		{"the gateway waits for its turn", "Waiting WaitingForPeering 1s",
			[]edit{booting, awaitsTurn, shown("WaitingForPeering", 899)}},
		{"a slow start is no failure", "Waiting GatewayStarting 5m0s", []edit{booting, shown("GatewayStarting", 600)}},

		{"REST management gets its least time", "Waiting ManagementLost 1s",
			[]edit{lost, timeout(1), shown("ManagementLost", 14)}},
		{"a port gets the whole timeout", "Waiting PortClosed 2s", []edit{portClosed, shown("GatewayStarting", 999)}},
		{"objects get the whole timeout", "Waiting ObjectsDown 2s", []edit{down, shown("GatewayStarting", 999)}},
		{"tolerated objects hide no closed port", "Waiting PortClosed 2s", []edit{down, tolerated, portClosed}},
		{"the timeout is about to end", "Waiting ObjectsDown 1s", []edit{down, shown("ObjectsDown", 119)}},
		{"the gateway has not joined", "Waiting PeeringNotJoined 2s", []edit{unjoined}},

		{"one clean reading is not enough", "Waiting GatewayStarting 2s", []edit{firstReading}},
		{"a reading does not count across a restart", "Waiting GatewayStarting 2s", []edit{restarted}},
		{"a fault that flaps keeps its timeout", "Waiting PortClosed 2s",
			[]edit{firstReading, shown("PortClosed", 60)}},
		{"a healthy gateway keeps its traffic", "Waiting 2s", []edit{firstReading, serving}},
		{"a faulty gateway loses its traffic", "Waiting ObjectsDown 2s", []edit{down, serving}},
		{"the requests have no result", "Waiting GatewayStarting 2s", []edit{requests(RequestsPending)}},
		{"a request fails", "Waiting RequestFailed 2s", []edit{requests(RequestsFailing), serving}},
		{"a pass does not count across a restart", "Waiting GatewayStarting 2s",
			[]edit{firstInstallation, requests(RequestsPassed), restarted}},
		{"a failure does not count for the next pod", "Waiting GatewayStarting 2s",
			[]edit{requests(RequestsFailed), recreated}},
		{"a first installation fails a request", "Waiting RequestFailed 2s for all pods",
			[]edit{firstInstallation, requests(RequestsFailing)}},
	})
}

func TestEachWayToReject(t *testing.T) {
	run(t, []row{
		{"the record has rejected the candidate", "Rejected ObjectsDown", []edit{noCanary, plannedRejection}},
		{"the canary is not created", "Rejected GatewayFailed", []edit{noCanary, missingFor(120)}},
		{"no lower pod holds the canary up", "Rejected GatewayFailed",
			[]edit{noCanary, oldUnready, missingFor(120), parallel}},

		{"a request has failed", "Rejected RequestFailed", []edit{requests(RequestsFailed)}},
		{"a restart does not end that failure", "Rejected RequestFailed", []edit{requests(RequestsFailed), restarted}},
		{"that failure needs no usable reading", "Rejected RequestFailed",
			[]edit{requests(RequestsFailed), unread(Failure{IsTransient: true})}},
		{"objects explain that failure", "Rejected ObjectsDown", []edit{requests(RequestsFailed), firstReading, down}},
		{"tolerated objects excuse no request", "Rejected RequestFailed",
			[]edit{requests(RequestsFailed), down, tolerated}},
		{"a port explains that failure", "Rejected PortClosed", []edit{requests(RequestsFailed), portClosed}},
		{"objects that have recovered explain nothing", "Rejected RequestFailed",
			[]edit{requests(RequestsFailed), shown("ObjectsDown", 9)}},
		{"a sidecar does not delay that failure", "Rejected RequestFailed",
			[]edit{requests(RequestsFailed), down, sidecarRestarted(0, 1)}},
		{"a restore does not delay that failure", "Rejected RequestFailed",
			[]edit{requests(RequestsFailed), down, restoring}},
		{"a first installation has failed a request", "Rejected RequestFailed for all pods",
			[]edit{firstInstallation, requests(RequestsFailed)}},

		{"a crash loop counts while it runs", "Rejected GatewayFailed", []edit{crashing, shown("GatewayFailed", 120)}},
		{"the gateway never gets its turn", "Rejected WaitingForPeering",
			[]edit{booting, awaitsTurn, shown("WaitingForPeering", 900)}},
		{"the start does not end", "Rejected GatewayFailed", []edit{booting, shown("GatewayStarting", 900)}},
		{"the user allows a shorter start", "Rejected GatewayFailed",
			[]edit{booting, shown("GatewayStarting", 300), service("spec: {readinessTimeoutSeconds: 300}")}},

		{"REST management is lost", "Rejected ManagementLost", []edit{lost, shown("ManagementLost", 120)}},
		{"only the rollout knows that it has worked", "Rejected ManagementLost",
			[]edit{unread(Failure{}), manageable, shown("ManagementLost", 120)}},
		{"a port stays closed", "Rejected PortClosed", []edit{portClosed, shown("PortClosed", 120)}},
		{"objects stay down", "Rejected ObjectsDown", []edit{down, shown("ObjectsDown", 120)}},
		{"objects explain a closed port", "Rejected ObjectsDown", []edit{down, portClosed, shown("ObjectsDown", 120)}},
		{"the port was closed first", "Rejected PortClosed", []edit{down, portClosed, shown("PortClosed", 120)}},
		{"the gateway never joins", "Rejected PeeringNotJoined", []edit{unjoined, shown("PeeringNotJoined", 120)}},
	})
}

func TestOnlyAFailingCanaryIsRejectedWhenItDisappears(t *testing.T) {
	gone := func(s *scene) {
		beforeReplacement(s)
		noCanary(s)
	}
	run(t, []row{
		{"its objects were down", "Rejected ObjectsDown", []edit{gone, reportedDown}},
		{"the rollout is paused", "Rejected ObjectsDown", []edit{gone, reportedDown, state(rolloutstate.Paused)}},
		{"it is still terminating", "Rejected PortClosed",
			[]edit{beforeReplacement, shown("PortClosed", 1), terminating}},
		{"only the status has its fault", "Rejected ObjectsDown", []edit{beforeReplacement, terminating, reportedDown}},
		{"it failed a request", "Rejected RequestFailed", []edit{gone, requests(RequestsFailing)}},
		{"it had failed a request for good", "Rejected RequestFailed", []edit{gone, requests(RequestsFailed)}},
		{"an autoscaler has removed it after a crash", "Rejected GatewayFailed",
			[]edit{gone, reportedCrash, autoscaled}},
		{"the user has removed it after a crash", "Rejected GatewayFailed", []edit{gone, reportedCrash, scaledByHand}},

		{"it was healthy", "Waiting", []edit{gone, autoscaled}},
		{"it was only starting", "Waiting",
			[]edit{gone, autoscaled, reported("conditions: [{type: Progressing, reason: GatewayStarting}]")}},
		{"its objects were not read", "Waiting",
			[]edit{gone, reported("canary: {checks: [{name: objects, result: Pending}]}")}},
		{"it terminates without a fault", "Waiting", []edit{beforeReplacement, terminating}},
		{"another pod terminates with a fault", "Waiting",
			[]edit{beforeReplacement, shown("PortClosed", 1), terminating, reported("canary: {pod: gw-2}")}},
		{"its successor of another revision terminates", "Waiting",
			[]edit{beforeReplacement, shown("PortClosed", 1), terminating, func(s *scene) { s.canary.Labels = nil }}},
		{"only an outdated status names a request", "Waiting",
			[]edit{gone, reported("canary: {checks: [{name: request a, result: Retrying}]}")}},
		{"a vertical autoscaler removes no replica", "Waiting",
			[]edit{gone, reportedCrash, service("spec: {podAutoScaling: {method: VPA}}")}},
		{"it had no node", "Waiting", []edit{beforeReplacement, noNode, shown("GatewayFailed", 1), terminating}},
		{"the helm-operator has removed it after a crash", "Waiting", []edit{gone, reportedCrash}},
		{"it was the extra pod", "Waiting",
			[]edit{gone, reportedCrash, scaledByHand, service("spec: {updateStrategy: {maxSurge: 1}}")}},
		{"it failed the requests of an earlier policy", "Waiting", []edit{gone, requests(RequestsFailing), retried}},
		{"a retry has ended its rejection", "Waiting", []edit{gone, reportedDown, storedRejection, retried}},
		{"it has a verdict", "Waiting", []edit{gone, reportedDown, storedRejection}},
		{"it still exists", "Waiting", []edit{beforeReplacement, reportedDown}},
		{"it never existed", "Waiting",
			[]edit{gone, reportedDown, func(s *scene) { s.Rollout.Status.Canary.Pod = "" }}},
		{"the change was accepted", "Waiting", []edit{gone, reportedDown, state(rolloutstate.Progressing)}},
		{"the revision is stable", "Waiting", []edit{gone, reportedDown, func(s *scene) { s.Plan.Stable = "new" }}},
		{"the gate was removed", "Waiting", []edit{gone, reportedDown, func(s *scene) { s.Plan.Policy.Gate = nil }}},
		{"it was the first pod", "Waiting",
			[]edit{gone, reportedDown, func(s *scene) { s.Plan.FirstInstallation = true }}},
		{"no pod is about to be replaced", "Waiting 2m0s",
			[]edit{gone, reportedDown, func(s *scene) { s.IsBeforeReplacement = false }}},
	})
}
