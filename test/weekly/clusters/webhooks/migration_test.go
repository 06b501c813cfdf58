//go:build slow

package webhooks_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/webhooksidecar"
)

// Without conversion the API server would store an old version without what only that has.
func TestOldVersionsAreRefusedUntilConversionWorksAndThenMigrated(t *testing.T) {
	const n, stored = 120, ".status.storedVersions[*]"
	s := env.New(t, cluster.Options{}).In(t, "gateways")
	store := func(old bool) {
		patch, err := json.Marshal([]map[string]any{
			{"op": "replace", "path": "/spec/versions/0/storage", "value": old},
			{"op": "replace", "path": "/spec/versions/2/storage", "value": !old},
		})
		require.NoError(t, err)
		s.Kubectl("patch", definition, "--type=json", "--patch="+string(patch))
	}
	store(true)
	s.Becomes(definition, stored, "v1beta3 v1beta1")
	var all []string
	for i := range n {
		all = append(all, fmt.Sprintf(old, fmt.Sprintf("gw-%d", i)))
	}
	s.Apply(strings.Join(all, "---"))
	store(false)
	s.Kubectl("apply", "-f", env.File(t, "config/crd/old-versions.yaml"))
	s.Eventually("the policy is in force", func() bool {
		_, err := s.TryApply(fmt.Sprintf(old, "new"), "--dry-run=server")
		const advice = "start the DataPower operator, or use apiVersion datapower.ibm.com/v1beta3"
		return err != nil && strings.Contains(err.Error(), advice)
	})

	// The sidecar's own caches list v1beta3, and what is stored is v1beta1: it has to serve before they fill.
	const monitor = "dpm/gw-0"
	p := webhooksidecar.Start(s, "--webhooks=false", "--conversion=process", "--storage-migration-rate=15")
	s.There(in("v1beta3", "gw-0"))
	s.Apply(env.Monitor("gw-0"))
	s.Changes(monitor, ".status.phase", "") // the other half of the sidecar works too
	p.Stop(syscall.SIGKILL)                 // in the middle: at 15 per second they take 8 seconds
	assert.Equal(t, "v1beta3 v1beta1", s.Field(definition, stored), "not before all are rewritten")

	webhooksidecar.Start(s, "--webhooks=false", "--conversion=process", "--storage-migration-rate=200")
	s.Becomes(definition, stored, "v1beta3")
	last := fmt.Sprintf("gw-%d", n-1)
	require.NoError(t, converts(s, last))
	assert.Equal(t, "1", s.Field("dp/"+last, ".metadata.generation"), "nothing was changed")
	makeOld(s, "new")
}
