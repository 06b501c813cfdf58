//go:build slow

package product_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// olderOperator pauses the service, and recreates the state that an earlier version of the operator left: the
// StatefulSet deletes its PVCs, and Kubernetes manages their owner references.
func (s volumes) olderOperator() {
	s.Helper()
	s.owners("storage-goes-gw-0", "DataPowerService")
	s.annotate("pause=true")
	s.Says("dp/gw", "Warning", "True", "Reconciliation is paused")
	s.Patch("pvc/storage-goes-gw-0", `{"metadata":{"ownerReferences":null}}`)
	s.Patch("statefulset/gw", `{"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Delete"}}}`)
	s.owners("storage-goes-gw-0", "StatefulSet")
	s.owners("storage-stays-gw-0", "StatefulSet")
}

func TestAnOlderOperatorsStatefulSetLosesItsClaims(t *testing.T) {
	t.Parallel()
	s := newVolumes(t, "claims-upgrade")
	before, pod := uids(s.Env, "pvc"), s.Field("pod/gw-0", ".metadata.uid")

	s.olderOperator()
	s.annotate("pause-")
	s.owners("storage-goes-gw-0", "DataPowerService")
	s.owners("storage-stays-gw-0")
	s.Becomes("statefulset/gw", ".spec.persistentVolumeClaimRetentionPolicy.whenDeleted", "Retain")
	assert.Equal(t, pod, s.Field("pod/gw-0", ".metadata.uid"), "no gateway restarts")

	s.olderOperator()
	s.Kubectl("scale", "statefulset/gw", "--replicas=0")
	s.Gone("pod/gw-0")
	s.annotate("stop=true", "pause-")
	s.owners("storage-goes-gw-0", "DataPowerService")
	s.owners("storage-stays-gw-0")
	s.annotate("stop-")
	s.Says("dp/gw", "Ready", "True", "ready: 1/1")
	assert.Equal(t, before, uids(s.Env, "pvc"), "after an upgrade while the service was stopped")

	s.olderOperator()
	s.hibernate("pause-")
	assert.Equal(t, before, uids(s.Env, "pvc"), "after a hibernation that came before the upgrade")

	s.olderOperator()
	s.annotate("pause-")
	s.owners("storage-stays-gw-0")
	s.Delete("dp/gw")
	s.Gone("pvc/storage-goes-gw-0")
	assert.Contains(t, before, s.Field("pvc/storage-stays-gw-0", ".metadata.uid"))
}
