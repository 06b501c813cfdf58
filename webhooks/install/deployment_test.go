package install

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/pod-security-admission/api"
	"k8s.io/pod-security-admission/policy"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// partOf returns the part of the conversion webhook with type T, and its set function.
func partOf[T client.Object](t *testing.T) (T, part) {
	t.Helper()
	for _, each := range conversionParts("operators", podSettings{image: "operator:1", command: []string{"/sidecar"}}) {
		if object, ok := each.object.(T); ok {
			each.set()
			return object, each
		}
	}
	var none T
	require.Failf(t, "no such part", "%T", none)
	return none, part{}
}

func TestThePodsSatisfyTheRestrictedPodSecurityStandard(t *testing.T) {
	evaluator, err := policy.NewEvaluator(policy.DefaultChecks(), nil)
	require.NoError(t, err)
	deployment, _ := partOf[*appsv1.Deployment](t)
	pod := deployment.Spec.Template
	results := evaluator.EvaluatePod(api.LevelVersion{Level: api.LevelRestricted, Version: api.LatestVersion()}, &pod.ObjectMeta, &pod.Spec)
	for _, result := range results {
		assert.True(t, result.Allowed, "%s: %s", result.ForbiddenReason, result.ForbiddenDetail)
	}
	assert.Equal(t, ptr.To(false), pod.Spec.AutomountServiceAccountToken, "a conversion needs no API server")
}

// A ResourceQuota that accepts the operator's pods must not refuse the webhook's pods for a missing value.
func TestThePodsNameEachResourceThatTheOperatorNames(t *testing.T) {
	text, err := os.ReadFile("../../config/manager/deployment.yaml")
	require.NoError(t, err)
	operator := &appsv1.Deployment{}
	require.NoError(t, yaml.Unmarshal(text, operator))
	require.NotEmpty(t, operator.Spec.Template.Spec.Containers)
	webhook := container(podSettings{}).Resources
	for _, own := range operator.Spec.Template.Spec.Containers {
		require.NotEmpty(t, own.Resources.Limits, own.Name)
		for name := range own.Resources.Requests {
			assert.Contains(t, webhook.Requests, name)
		}
		for name := range own.Resources.Limits {
			assert.Contains(t, webhook.Limits, name)
		}
	}
}

func TestWhatOthersRightlySetIsKept(t *testing.T) {
	deployment, part := partOf[*appsv1.Deployment](t)
	deployment.Annotations["deployment.kubernetes.io/revision"] = "3"
	deployment.Spec.Template.Annotations = map[string]string{"kubectl.kubernetes.io/restartedAt": "now"}
	deployment.Spec.Paused = true
	part.set()
	assert.Equal(t, "3", deployment.Annotations["deployment.kubernetes.io/revision"])
	assert.Equal(t, "now", deployment.Spec.Template.Annotations["kubectl.kubernetes.io/restartedAt"])
	assert.False(t, deployment.Spec.Paused)
	account, part := partOf[*corev1.ServiceAccount](t)
	account.ImagePullSecrets = []corev1.LocalObjectReference{{Name: "openshift"}}
	part.set()
	assert.Len(t, account.ImagePullSecrets, 1)
}

func TestImmutableFieldsMakeAnObjectAnew(t *testing.T) {
	deployment, deploymentPart := partOf[*appsv1.Deployment](t)
	service, servicePart := partOf[*corev1.Service](t)
	binding, bindingPart := partOf[*rbacv1.ClusterRoleBinding](t)
	for _, part := range []part{deploymentPart, servicePart, bindingPart} {
		assert.False(t, part.immutable(), "%T", part.object)
	}
	deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"app": "other"}}
	service.Spec.ClusterIP = corev1.ClusterIPNone
	binding.RoleRef.Name = "cluster-admin"
	for _, part := range []part{deploymentPart, servicePart, bindingPart} {
		assert.True(t, part.immutable(), "%T", part.object)
	}
}

func TestTheCommandToDeleteIsThatOfKubectl(t *testing.T) {
	assert.Equal(t, "kubectl delete clusterrolebinding/dpop-conv-webhook", deleteCommand(&rbacv1.ClusterRoleBinding{ObjectMeta: metav1.ObjectMeta{Name: AccountName}}))
	assert.Equal(t, "kubectl delete -n old secret/datapower-conversion-key-cert",
		deleteCommand(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "old", Name: ConversionSecret}}))
}

func TestThePodsFollowTheLabelsOfTheOperator(t *testing.T) {
	const name = "app.kubernetes.io/name"
	deployment := &appsv1.Deployment{}
	deployment.Spec.Template.Labels = map[string]string{"mesh": "added"}
	with := func(added map[string]string) map[string]string { return labels.Merge(conversionLabels(), added) }

	inheritLabels(deployment, map[string]string{name: datapower.OperatorName, "team": "a", "cost-centre": "4711"})
	want := with(map[string]string{"mesh": "added", "team": "a", "cost-centre": "4711"})
	assert.Equal(t, want, deployment.Spec.Template.Labels, "the operator's Service must not select the pods")

	inheritLabels(deployment, nil)
	assert.Equal(t, want, deployment.Spec.Template.Labels, "the webhook outlives the operator's Deployment")

	inheritLabels(deployment, map[string]string{name: datapower.OperatorName, "team": "b"})
	assert.Equal(t, with(map[string]string{"mesh": "added", "team": "b"}), deployment.Spec.Template.Labels)
}
