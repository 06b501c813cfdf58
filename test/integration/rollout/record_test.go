//go:build slow

package rollout_test

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// forgeRecord makes the desired revision the stable one, as a user who may write ConfigMaps could.
func forgeRecord(s *rollouttest.Service) {
	s.Helper()
	forged := s.Record()
	forged.Stable, forged.Rejection = &forged.Desired, rolloutstate.Verdict{}
	data, err := forged.Encode()
	require.NoError(s, err)
	s.Patch(rollouttest.RecordConfigMap,
		fmt.Sprintf(`{"binaryData":{%q:%q}}`, rolloutrecord.RecordKey, base64.StdEncoding.EncodeToString(data)))
}

func TestARejectionOutlastsTheStatefulSetAndTheRecordsConfigMap(t *testing.T) {
	s := shared.Start(t, "outlasts", rollouttest.QuickGate, "replicas: 2")
	good := s.Desired()
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	pods := s.UIDs("pod/gw-0", "pod/gw-1")

	forgeRecord(s)
	s.Promotes(good)
	s.Delete(rollouttest.RecordConfigMap)
	s.There(rollouttest.RecordConfigMap)
	for range 3 { // Kubernetes may observe the edited template before the operator restores it.
		s.Kubectl("rollout", "undo", "statefulset/gw")
		s.Becomes("statefulset/gw", rollouttest.UpdateRevision, bad)
	}
	assert.True(t, s.Record().HasCandidate())
	s.OrphanStatefulSet()
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	assert.Equal(t, good, s.LosePod("gw-0"))
}

// The status advises a deletion with orphaning for a field that cannot change.
func TestGatewaysThatOutliveTheirStatefulSetAreNoOutage(t *testing.T) {
	s := shared.Start(t, "orphans", "replicas: 2")
	s.Says("dp/gw", "Available", "True")
	s.OrphanStatefulSet()
	s.Says("dp/gw", "Ready", "True")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Says("dp/gw", "Warning", "True")
	s.Kubectl("delete", "statefulset/gw", "--cascade=orphan")
	s.Delete("pod/gw-1")
	s.Says("dp/gw", "Available", "True", "1 of 2 gateways are ready")
	assert.Empty(t, s.Kubectl("get", "events", "--field-selector=reason=Outage", "--output=name"))
	s.Delete("pod/gw-0")
	s.Says("dp/gw", "Available", "False Outage")
}

func TestAKnownMistakeDoesNotCostTheOnlyGateway(t *testing.T) {
	s := shared.Start(t, "known-mistake", rollouttest.QuickGate, "replicas: 1")
	good, pod := s.Desired(), s.UIDs("pod/gw-0")
	s.Promotes(good)
	bad := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.Rejects(bad, good, "LintFailed", "ConfigMap shop, key b.cfg, line 2", "cert:///missing.pem")
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))
	s.Accept(bad)
	s.Runs(bad)
}

func TestTheRecordNeverOverwritesAUsersConfigMap(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "foreign-record")
	s.Kubectl("create", "configmap", "gw-rollout-record", "--from-literal=mine=yes")
	s.Apply(env.Service("gw"))
	s.Says("dp/gw", "ReleaseFailed", "True", "gw-rollout-record", "delete or rename it")
	assert.Equal(t, `{"mine":"yes"} `, s.Field(rollouttest.RecordConfigMap, "{.data} {.binaryData}"))
}
