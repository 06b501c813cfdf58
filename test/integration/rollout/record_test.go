//go:build slow

package rollout_test

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/env"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

const record = "configmap/gw-rollout-record"

func (s *service) record() rolloutstate.Record {
	s.Helper()
	key := client.ObjectKey{Namespace: s.Namespace, Name: "gw"}
	found, err := rolloutstate.ReadRecord(s.Context(), s.Kube, key, "")
	require.NoError(s, err)
	return found
}

// promotes waits until the record has a stable revision of a name.
func (s *service) promotes(revision string) {
	s.Helper()
	s.Eventually("revision "+revision+" is stable", func() bool {
		stable := s.record().Stable
		return stable != nil && stable.Name == revision
	})
}

// forgeRecord makes the desired revision the stable one, as a user who may write ConfigMaps could.
func (s *service) forgeRecord() {
	s.Helper()
	forged := s.record()
	forged.Stable, forged.Rejection = &forged.Desired, rolloutstate.Verdict{}
	data, err := forged.Encode()
	require.NoError(s, err)
	s.Patch(record,
		fmt.Sprintf(`{"binaryData":{%q:%q}}`, rolloutstate.RecordKey, base64.StdEncoding.EncodeToString(data)))
}

func (s *service) orphanStatefulSet() {
	s.Helper()
	before := s.uids("statefulset/gw")[0]
	s.DeleteRecreated("statefulset/gw", "--cascade=orphan")
	s.Changes("statefulset/gw", ".metadata.uid", before)
}

// losePod deletes a pod and returns the revision of its successor.
func (s *service) losePod(name string) string {
	s.Helper()
	before := s.uids("pod/" + name)[0]
	s.Delete("pod/" + name)
	s.Changes("pod/"+name, ".metadata.uid", before)
	return s.Field("pod/"+name, podRevision)
}

func TestARejectionOutlastsTheStatefulSetAndTheRecordsConfigMap(t *testing.T) {
	s := start(t, "outlasts", quickGate, "replicas: 2")
	good := s.desired()
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	pods := s.uids("pod/gw-0", "pod/gw-1")

	s.forgeRecord()
	s.promotes(good)
	s.Delete(record)
	s.There(record)
	for range 3 { // Kubernetes may observe the edited template before the operator restores it.
		s.Kubectl("rollout", "undo", "statefulset/gw")
		s.Becomes("statefulset/gw", updateRevision, bad)
	}
	assert.True(t, s.record().HasCandidate())
	s.orphanStatefulSet()
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1"))
	assert.Equal(t, good, s.losePod("gw-0"))
}

func TestAKnownMistakeDoesNotCostTheOnlyGateway(t *testing.T) {
	s := start(t, "known-mistake", quickGate, "replicas: 1")
	good, pod := s.desired(), s.uids("pod/gw-0")
	s.promotes(good)
	bad := s.edit("shop", "b.cfg", missingFile)
	s.rejects(bad, good, "LintFailed", "ConfigMap shop, key b.cfg, line 2", "cert:///missing.pem")
	assert.Equal(t, pod, s.uids("pod/gw-0"))
	s.accept(bad)
	s.runs(bad)
}

func TestTheRecordNeverOverwritesAUsersConfigMap(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "foreign-record")
	s.Kubectl("create", "configmap", "gw-rollout-record", "--from-literal=mine=yes")
	s.Apply(env.Service("gw"))
	s.Says("dp/gw", "ReleaseFailed", "True", "gw-rollout-record", "delete or rename it")
	assert.Equal(t, `{"mine":"yes"} `, s.Field(record, "{.data} {.binaryData}"))
}
