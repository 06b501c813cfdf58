// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// restoreInto copies the service into another namespace, as Velero's File System Backup does. The pods get no node,
// because simulated nodes end init containers at once.
func restoreInto(s *rollouttest.Service, target *env.Env) {
	s.Helper()
	for _, name := range []string{
		"serviceaccount/gw-datapower", "secret/gw-admin", "secret/gw-hash-key",
		"configmap/management", "configmap/shop", rollouttest.RecordConfigMap,
	} {
		restore(s, target, s.There(name))
	}
	pods := &corev1.PodList{}
	require.NoError(s, s.Kube.List(s.Context(), pods, client.InNamespace(s.Namespace)))
	for _, pod := range pods.Items {
		gateway := pod.Spec.Containers[0]
		pod.Spec.NodeName, pod.Spec.SchedulerName = "", "none"
		pod.Spec.InitContainers = []corev1.Container{
			{Name: "restore-wait", Image: gateway.Image, SecurityContext: gateway.SecurityContext},
		}
		restore(s, target, &pod)
	}
	restore(s, target, s.There("dp/gw"))
}

func restore(s *rollouttest.Service, target *env.Env, object client.Object) {
	s.Helper()
	object.SetNamespace(target.Namespace)
	object.SetUID("")
	object.SetResourceVersion("")
	object.SetOwnerReferences(nil)
	object.SetManagedFields([]metav1.ManagedFieldsEntry{})
	require.NoError(s, s.Kube.Create(s.Context(), object))
}

func TestARestoredPodIsReplacedOnlyAfterItsDataHasArrived(t *testing.T) {
	t.Parallel()
	for name, spec := range map[string][]string{"gated": {rollouttest.QuickGate}, "ungated": nil} {
		t.Run(name, func(t *testing.T) {
			source := shared.Start(t, "backup-"+name, append(spec, "replicas: 1")...)
			source.Promotes(source.Desired())
			s := &rollouttest.Service{Env: shared.In(t, "restored-"+name)}
			restoreInto(source, s.Env)
			restored := s.UIDs("pod/gw-0")

			s.Says("dp/gw", "Reconciling", "True WaitingForRestore", "gw-0")
			s.Becomes("statefulset/gw", ".status.replicas", "1")
			if spec != nil {
				s.Says("dpr/"+s.Changes("statefulset/gw", rollouttest.UpdateRevision, ""),
					"Progressing", "True WaitingForRestore")
			}
			s.Says("dp/gw", "Ready", "False", "updated: 0/1")
			assert.Equal(t, restored, s.UIDs("pod/gw-0"))

			s.PatchStatus("pod/gw-0", fmt.Sprintf(
				`{"status":{"initContainerStatuses":[{"name":%q,"state":{"terminated":{"exitCode":0}}}]}}`,
				"restore-wait"))
			s.Changes("pod/gw-0", ".metadata.uid", restored[0])
			s.Ready("gw")
		})
	}
}

func TestARestoredServiceAndBudgetTakeFieldsThatExcludeTheRestoredOnes(t *testing.T) {
	source := shared.Start(t, "backup-door", "replicas: 2", rollouttest.ExposedWeb)
	s := &rollouttest.Service{Env: shared.In(t, "restored-door")}
	budget, door := source.There("poddisruptionbudget/gw"), source.There("service/gw")
	budget.Object["spec"] = map[string]any{"minAvailable": int64(1)}
	door.Object["spec"] = map[string]any{"ports": []any{map[string]any{"name": "web", "port": int64(81)}}}
	restore(source, s.Env, budget)
	restore(source, s.Env, door)
	s = rollouttest.Create(s.Env, "replicas: 2", "expose: {ports: [{name: web, port: 8080}]}")
	s.Ready("gw")
	s.Becomes("poddisruptionbudget/gw", "{.spec.maxUnavailable}/{.spec.minAvailable}", "1/")
	s.Becomes("service/gw", "{.spec.ports[*].port}", "8080")

	s.Expose(`"ports":[{"name":"web","port":82,"targetPort":8080}]`)
	s.Becomes("service/gw", "{.spec.ports[*].port}", "82")
}
