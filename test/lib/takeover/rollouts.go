package takeover

import (
	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	podRevision = ".metadata.labels.controller-revision-hash"
	// noNode is a change whose pods cannot start.
	noNode = `{"spec":{"nodeSelector":{"no":"node"}}}`
)

// inRollouts returns the services whose rollouts are unfinished at the upgrade. Pod 0 of each runs the good revision.
func inRollouts(r release) []string {
	if r.HasRevisions {
		return []string{"stuck", "paused", "rejected"}
	}
	return []string{"stuck", "paused"}
}

// beginRollouts leaves a rollout stuck at a broken pod, one paused, and one rejected if the release has a gate.
func beginRollouts(e *env.Env, r release) {
	for _, name := range inRollouts(r) {
		spec := []string{"replicas: 2"}
		if name == "rejected" {
			spec = append(spec, "rolloutGate: {timeoutSeconds: 1}")
		}
		e.Apply(env.Service(name, spec...))
	}
	for _, name := range inRollouts(r) {
		e.Becomes("sts/"+name, ".status.readyReplicas", "2")
		if name == "paused" {
			e.Kubectl("annotate", "dp/paused", "datapower.ibm.com/pause-rollout=true")
		}
		if name != "paused" || r.HasRevisions { // Earlier releases pause only services with monitored peering.
			e.Patch("dp/"+name, noNode)
			if r.KeepsPods { // Such a release can keep the candidate out of the StatefulSet.
				e.Changes("dp/"+name, ".status.rolloutState", "Stable")
				continue
			}
			e.Changes("sts/"+name, ".status.updateRevision", e.Field("pod/"+name+"-0", podRevision))
		}
	}
	e.Becomes("pod/stuck-1", ".spec.nodeSelector.no", "node")
	if r.HasRevisions {
		e.Says("dp/rejected", "Ready", "False", "ready: 2/2", "the rollout is stopped")
	}
}

// podsInRollouts returns the pods that the upgrade must not replace, for [snapshot].
func podsInRollouts(r release) map[string]string {
	pods := map[string]string{"pod/stuck-0": uid, "pod/paused-0": uid, "pod/paused-1": uid}
	if r.HasRevisions {
		pods["pod/rejected-0"] = uid // The upgrade changes the candidate, so the gate tries it on pod 1 again.
	}
	if r.KeepsPods {
		pods["pod/rejected-1"], pods["pod/stuck-1"] = uid, uid // The candidate and its verdict stay.
	}
	return pods
}

// startsFromWhatItRan checks that each record has the revision of the running pods, and that lost pods return with it.
func startsFromWhatItRan(e *env.Env, r release, keptPods func()) {
	for _, name := range inRollouts(r) {
		e.Eventually("the record of "+name+" has the revision of its pods", func() bool {
			key := client.ObjectKey{Namespace: e.Namespace, Name: name}
			record, err := rolloutrecord.ReadRecord(e.Context(), e.Kube, key, "")
			return err == nil && record.HasCandidate() && record.Stable.Name == e.Field("pod/"+name+"-0", podRevision)
		})
	}
	if !r.HasRevisions { // The service has no change of the user, so its only change is the upgrade's site change.
		e.Becomes("dp/paused", ".status.rolloutState", "Waiting")
		e.Says("dp/paused", "Ready", "True", "a site change waits because the rollout is paused")
	} else {
		e.Says("dp/paused", "Ready", "False", "the rollout is paused")
		e.Eventually("the gate has rejected the candidate of this version", func() bool {
			key := client.ObjectKey{Namespace: e.Namespace, Name: "rejected"}
			record, err := rolloutrecord.ReadRecord(e.Context(), e.Kube, key, "")
			return err == nil && record.Rejection.Rejected()
		})
		e.Becomes("pod/rejected-1", podRevision, e.Field("pod/rejected-0", podRevision))
	}
	keptPods()
	for _, name := range inRollouts(r)[1:] {
		pod := "pod/" + name + "-1"
		before, revision := e.Field(pod, uid), e.Field(pod, podRevision)
		e.Delete(pod)
		e.Changes(pod, uid, before)
		assert.Equal(e, revision, e.Field(pod, podRevision), pod)
	}
}
