//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const small = "resources: {requests: {cpu: 1, memory: 4Gi}, limits: {memory: 4Gi}}"

func memory(limit string) string {
	return fmt.Sprintf(`{"spec":{"resources":{"limits":{"memory":%q}}}}`, limit)
}

func limitRange(most string) string {
	return env.Manifest("v1", "LimitRange", "sizes", "limits: [{type: Container, max: {memory: "+most+"}}]")
}

func TestNoGatewayIsDeletedForAPodThatWouldBeRefused(t *testing.T) {
	s := shared.Start(t, "refused", small, "replicas: 1", "storage: [{type: persistent, path: /data, size: 1Gi}]")
	s.Apply(limitRange("8Gi"))
	pod := s.UIDs("pod/gw-0")
	s.Patch("dp/gw", memory("12Gi"))
	s.Says("dp/gw", "Error", "True", "maximum memory usage per Container is 8Gi", "the running pods are kept")
	assert.Contains(t, s.Kubectl("get", "dp"), "maximum memory usage")
	s.Patch("dp/gw", `{"spec":{"serviceAccountName":"absent","resources":{"limits":{"memory":"4Gi"}}}}`)
	s.Says("dp/gw", "Error", "True", `serviceaccount "absent" not found`)
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))

	s.Runs(s.Change("dp/gw", `{"spec":{"serviceAccountName":"default"}}`))
	s.Runs(s.Change("dp/gw", `{"spec":{"serviceAccountName":null}}`)) // its account comes with the same change
}

func TestAQuotaCountsThePodsAsTheyWillBe(t *testing.T) {
	s := shared.Start(t, "quota", small, "replicas: 2")
	s.Apply(env.Manifest("v1", "ResourceQuota", "team", "hard: {limits.memory: 10Gi, pods: 2}"))
	s.Becomes("resourcequota/team", ".status.used.pods", "2")
	pods := s.UIDs("pod/gw-0", "pod/gw-1")
	s.Patch("dp/gw", memory("6Gi")) // the first successor would still fit
	s.Says("dp/gw", "Error", "True", "exceeded quota: team allows limits.memory=10Gi, and the update needs 12Gi")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
	s.Runs(s.Change("dp/gw", memory("5Gi")))
}

func TestARuleThatComesDuringARolloutStopsIt(t *testing.T) {
	s := shared.Start(t, "late-rule", small, "rolloutGate: {timeoutSeconds: 600}", "replicas: 2")
	pod := s.UIDs("pod/gw-0")
	next := s.Edit("shop", "b.cfg", rollouttest.MissingFile)
	s.RetriesObjects("gw-1")
	s.Apply(limitRange("3Gi"))
	s.Accept(next)
	s.Says("dpr/"+next, "Progressing", "False SuccessorRefused", "maximum memory usage")
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))

	set := &appsv1.StatefulSet{}
	require.NoError(t, s.Kube.Get(t.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw"}, set))
	access, err := s.Cluster.RESTConfigFor("without-permissions")
	require.NoError(t, err)
	limited := env.Client(t, access)
	assert.NoError(t, successor.Check(t.Context(), limited, limited, set, &set.Spec.Template.Spec), "the permission is optional")
}
