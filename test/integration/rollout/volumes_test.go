//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestVolumesGrowWithoutARestartAlsoForLaterReplicas(t *testing.T) {
	t.Parallel()
	shared.With(t).Apply(rollouttest.Expandable, "--server-side")
	s := rollouttest.Create(shared.In(t, "grow"), "replicas: 1", rollouttest.Storage("expandable", "1Gi"))
	s.Ready("gw")
	const first, second = "pvc/storage-data-gw-0", "pvc/storage-data-gw-1"
	before := s.UIDs("pod/gw-0", "statefulset/gw", first)
	s.Patch("dp/gw", `{"spec":`+rollouttest.Storage("expandable", "2Gi")+"}")
	s.Becomes(first, rollouttest.Requested, "2Gi")
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" grows from 1Gi to 2Gi`)
	s.PatchStatus(first, `{"status":{"capacity":{"storage":"2Gi"}}}`) // as a storage driver does
	s.Says("dp/gw", "Warning", "False")
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes(second, rollouttest.Requested, "2Gi")

	s.Patch("dp/gw", `{"spec":`+rollouttest.Storage("expandable", "1536Mi")+"}") // no webhook refuses it here
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" has 2Gi, not 1536Mi`)
	assert.Equal(t, before, s.UIDs("pod/gw-0", "statefulset/gw", first))
}

func TestAVolumeThatCannotGrowIsNamedAndBlocksNoChange(t *testing.T) {
	s := shared.Start(t, "fixed", "replicas: 1", rollouttest.Storage("standard", "1Gi"))
	s.Patch("dp/gw", `{"spec":`+rollouttest.Storage("standard", "2Gi")+"}")
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" cannot grow from 1Gi to 2Gi`, "allowVolumeExpansion")
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))

	// The way of docs/guides/persistence.md to other storage.
	claim := s.UIDs("pvc/storage-data-gw-0")
	kept := `{"type":"persistent","path":"/data","class":"standard","size":"2Gi"}`
	s.Patch("dp/gw", `{"spec":{"storage":[`+kept+"]}}")
	s.Says("dp/gw", "Deployed", "True")
	s.Delete("dp/gw")
	s.Gone("pod/gw-0", "dpm/gw")
	twoVolumes := "storage: [" + kept + ", {type: persistent, path: /more, size: 1Gi}]"
	rollouttest.Create(s.Env, "replicas: 1", twoVolumes).Ready("gw")
	assert.Equal(t, claim, s.UIDs("pvc/storage-data-gw-0"))
}
