// SPDX-License-Identifier: Apache-2.0

// Package producttest has the fixtures of the tests that run both programs without simulated gateways.
package producttest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Start runs the operator on a cluster of its own.
func Start(t testing.TB, watches string) *env.Env {
	e := NewCluster(t)
	StartOperator(e, watches)
	return e
}

// NewCluster starts a cluster without the operator.
func NewCluster(t testing.TB) *env.Env { return env.New(t, cluster.Options{Nodes: 3, AuditLog: true}) }

// StartOperator runs both programs. There are no admission webhooks, so the reconcile must refuse what they would.
func StartOperator(e *env.Env, watches string) {
	e.Kubectl("create", "namespace", "datapower-system")
	asInManager := []string{"GOMEMLIMIT=460MiB"} // config/manager
	e.Start(env.Command{Program: "helm-operator", Env: asInManager, Args: []string{"--watches-file=" + watches}})
	e.Start(env.Command{
		Program: "sidecar", Env: asInManager,
		Args: []string{"--webhooks=false", "--conversion=process", "--watches-file=" + watches},
	})
	e.Becomes("crd/datapowerservices.datapower.ibm.com", ".spec.conversion.strategy", "Webhook")
}

// GatewayPod waits for a pod, and returns it.
func GatewayPod(s *env.Env, name string) *corev1.Pod {
	s.Helper()
	pod := &corev1.Pod{}
	s.Until(name+" exists", func() error {
		return s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: name}, pod)
	})
	return pod
}

// RevisionOf returns the objects that a pod names, as "kind/name". The login Secret is the first.
func RevisionOf(s *env.Env, name string) []string {
	s.Helper()
	pod := GatewayPod(s, name)
	var objects []string
	for _, ref := range revision.NamedBy(pod.Annotations, &pod.Spec) {
		objects = append(objects, strings.ToLower(ref.Kind)+"/"+ref.Name)
	}
	require.NotEmpty(s, objects)
	return objects
}
