//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	expandable = "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: expandable}, " +
		"provisioner: cluster.datapower.test/simulated, allowVolumeExpansion: true}"
	requested = ".spec.resources.requests.storage"
)

func storage(class, size string) string {
	return fmt.Sprintf(`{"storage":[{"type":"persistent","path":"/data","deleteClaim":true,"class":%q,"size":%q}]}`, class, size)
}

func TestVolumesGrowWithoutARestartAlsoForLaterReplicas(t *testing.T) {
	t.Parallel()
	shared.With(t).Apply(expandable, "--server-side")
	s := create(shared.In(t, "grow"), "replicas: 1", storage("expandable", "1Gi"))
	s.Ready("gw")
	const first, second = "pvc/storage-data-gw-0", "pvc/storage-data-gw-1"
	before := s.uids("pod/gw-0", "statefulset/gw", first)
	s.Patch("dp/gw", `{"spec":`+storage("expandable", "2Gi")+"}")
	s.Becomes(first, requested, "2Gi")
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" grows from 1Gi to 2Gi`)
	s.PatchStatus(first, `{"status":{"capacity":{"storage":"2Gi"}}}`) // as a storage driver does
	s.Says("dp/gw", "Warning", "False")
	s.Patch("dp/gw", `{"spec":{"replicas":2}}`)
	s.Becomes(second, requested, "2Gi")

	s.Patch("dp/gw", `{"spec":`+storage("expandable", "1536Mi")+"}") // no webhook refuses it here
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" has 2Gi, not 1536Mi`)
	assert.Equal(t, before, s.uids("pod/gw-0", "statefulset/gw", first))
}

func TestAVolumeThatCannotGrowIsNamedAndBlocksNoChange(t *testing.T) {
	s := start(t, "fixed", "replicas: 1", storage("standard", "1Gi"))
	s.Patch("dp/gw", `{"spec":`+storage("standard", "2Gi")+"}")
	s.Says("dp/gw", "Warning", "True", `PVC "storage-data-gw-0" cannot grow from 1Gi to 2Gi`, "allowVolumeExpansion")
	s.runs(s.change("dp/gw", newEnv))

	// The way of docs/guides/persistence.md to other storage.
	claim := s.uids("pvc/storage-data-gw-0")
	kept := `{"type":"persistent","path":"/data","class":"standard","size":"2Gi"}`
	s.Patch("dp/gw", `{"spec":{"storage":[`+kept+"]}}")
	s.Says("dp/gw", "Deployed", "True")
	s.Delete("dp/gw")
	s.Gone("pod/gw-0", "dpm/gw")
	create(s.Env, "replicas: 1", "storage: ["+kept+", {type: persistent, path: /more, size: 1Gi}]").Ready("gw")
	assert.Equal(t, claim, s.uids("pvc/storage-data-gw-0"))
}
