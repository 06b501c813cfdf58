//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// Kubernetes 1.30 and 1.31 refuse every write of a StatefulSet that would change revisionHistoryLimit.
func TestAStatefulSetKeepsTheHistoryLimitThatAnEarlierVersionWrote(t *testing.T) {
	s := shared.Start(t, "history-limit", "replicas: 1")
	const limit = ".spec.revisionHistoryLimit"
	set := s.There("statefulset/gw")
	before := set.DeepCopy()
	set.Object["spec"].(map[string]any)["revisionHistoryLimit"] = int64(3)
	require.NoError(t, s.Kube.Patch(t.Context(), set, client.MergeFrom(before), client.FieldOwner(apply.FieldManager)))

	// The first change makes the operator's apply an owner of the value. The second change starts from that state.
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
	assert.Equal(t, "3", s.Field("statefulset/gw", limit))
	s.Runs(s.Change("dp/gw", `{"spec":{"env":null,"updateStrategy":{"mode":"automatic","rolloutHistoryLimit":5}}}`))
	assert.Equal(t, "3", s.Field("statefulset/gw", limit))
}

func TestWithOrderedReadyABrokenFirstPodGetsTheCorrection(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "broken-first")
	s.Kubectl("label", "nodes", "--all", "broken-first=allowed")
	rollouttest.Create(s, "podManagementPolicy: OrderedReady", "nodeSelector: {broken-first: allowed}").Ready("gw")
	s.Kubectl("label", "nodes", "--all", "broken-first-")
	s.Delete("pod/gw-0")
	s.Says("pod/gw-0", "PodScheduled", "False")

	gw := &rollouttest.Service{Env: s}
	gw.Runs(gw.Change("dp/gw", `{"spec":{"nodeSelector":null}}`))
}
