// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// RecordConfigMap is the object that stores the rollout record of the service gw.
const RecordConfigMap = "configmap/gw-rollout-record"

// Record reads the rollout record.
func (s *Service) Record() rolloutrecord.Record {
	s.Helper()
	key := client.ObjectKey{Namespace: s.Namespace, Name: "gw"}
	found, err := rolloutrecord.ReadRecord(s.Context(), s.Kube, key, "")
	require.NoError(s, err)
	return found
}

// Promotes waits until the record has a stable revision of a name.
func (s *Service) Promotes(revision string) {
	s.Helper()
	s.Eventually("revision "+revision+" is stable", func() bool {
		stable := s.Record().Stable
		return stable != nil && stable.Name == revision
	})
}

// OrphanStatefulSet deletes the StatefulSet but not its pods, and waits for the new StatefulSet.
func (s *Service) OrphanStatefulSet() {
	s.Helper()
	before := s.UIDs("statefulset/gw")[0]
	s.DeleteRecreated("statefulset/gw", "--cascade=orphan")
	s.Changes("statefulset/gw", ".metadata.uid", before)
}

// LosePod deletes a pod and returns the revision of its successor.
func (s *Service) LosePod(name string) string {
	s.Helper()
	before := s.UIDs("pod/" + name)[0]
	s.Delete("pod/" + name)
	s.Changes("pod/"+name, ".metadata.uid", before)
	return s.Field("pod/"+name, PodRevision)
}
