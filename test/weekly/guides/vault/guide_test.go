// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package vault_test follows the guide about secret stores with the real Vault, its agent and a real API server.
// The injector does not run, so the test starts the agent.
package vault_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	guide = "docs/guides/secret-stores.md"
	key   = "the key of the shop"
)

// startCluster starts a cluster without nodes, because no pod needs to run.
func startCluster(t *testing.T) *env.Env {
	t.Helper()
	e := env.New(t, cluster.Options{}).In(t, "shop")
	e.Kubectl("create", "serviceaccount", "shop-datapower")
	return e
}

// printedScript returns the shell commands that the guide prints below a title.
func printedScript(t *testing.T, title string) string {
	t.Helper()
	_, rest, found := strings.Cut(env.ReadFile(t, env.File(t, guide)), "```sh\n# "+title+"\n")
	require.True(t, found, "%s prints no commands with the title %q", guide, title)
	script, _, _ := strings.Cut(rest, "```")
	return script
}

// examplePod renders the guide's example with further flags of Helm, and returns the pod template.
func examplePod(e *env.Env, flags ...string) corev1.PodTemplateSpec {
	e.Helper()
	var service struct{ Spec map[string]any }
	require.NoError(e, yaml.Unmarshal([]byte(env.Shown(e, guide, "a key from Vault's injector")), &service))
	values, err := yaml.Marshal(service.Spec)
	require.NoError(e, err)
	command := []string{
		"template", "shop", env.File(e, "helm-charts/datapowerservice"), "--show-only=templates/statefulset.yaml",
		"--values=" + env.File(e, "test/chart/testdata/values/minimal.yaml"), "--values=-",
	}
	var set appsv1.StatefulSet
	require.NoError(e, yaml.Unmarshal([]byte(e.Helm(string(values), append(command, flags...)...)), &set))
	return set.Spec.Template
}

// allowTokenReviews binds the role that checks tokens to a ServiceAccount.
func allowTokenReviews(e *env.Env, account string) {
	e.Helper()
	e.Kubectl("create", "clusterrolebinding", account, "--clusterrole=system:auth-delegator",
		"--serviceaccount=shop:"+account)
}

func TestTheAgentWritesTheKeyOrFails(t *testing.T) {
	e := startCluster(t)
	v := startVault(e)
	e.Kubectl("create", "serviceaccount", "reviewer")
	allowTokenReviews(e, "reviewer")
	v.connectToKubernetes(e.Kubectl("create", "token", "reviewer"))
	v.write("shop.key", key)
	v.run(printedScript(t, "the setup of Vault"))
	example := examplePod(e)
	withUsualToken := examplePod(e, "--set=automountServiceAccountToken=true,extraVolumes=null")

	t.Log("The example works as printed.")
	assert.Equal(t, key, v.injectedKey(example))

	t.Log("The agent fails if the key is stored in another field.")
	v.run("vault kv put kv/shop tls.key=@shop.key")
	agent := v.startAgent(example)
	assert.NotZero(t, v.exitCode(agent))
	assert.Contains(t, agent.Log(20), "map has no entry for key")
	v.run("vault kv put kv/shop key=@shop.key")

	t.Log("The role of the example refuses the usual token.")
	v.requireLoginError(withUsualToken, "invalid audience (aud) claim")

	t.Log("A Vault without a reviewer token refuses the token of the example.")
	allowTokenReviews(e, "shop-datapower")
	v.connectToKubernetes("")
	v.requireLoginError(example, "permission denied")

	t.Log("The usual token works with a role that has no audience.")
	v.run(printedScript(t, "a role for the usual token"))
	assert.Equal(t, key, v.injectedKey(withUsualToken))
}

// Vault's chart copies both values into the injector's webhook, which has the name vault.hashicorp.com.
func TestOnlyTheGatewaysWaitForAnInjectorThatIsDown(t *testing.T) {
	e := startCluster(t)
	var values struct {
		Injector struct {
			Webhook admissionregistrationv1.MutatingWebhook
		}
	}
	require.NoError(t, yaml.UnmarshalStrict([]byte(env.Shown(t, guide, "values for Vault's Helm chart")), &values))
	selector, err := json.Marshal(values.Injector.Webhook.ObjectSelector)
	require.NoError(t, err)
	e.Apply(fmt.Sprintf(deadInjector, *values.Injector.Webhook.FailurePolicy, selector, env.FreeAddress(t)))

	createPod := func(set labels.Set) error {
		_, err := e.TryKubectl("", "run", "trial", "--image=trial", "--dry-run=server", "--labels="+set.String())
		return err
	}
	gatewayLabels := examplePod(e).Labels
	e.Eventually("the gateway's pod is refused", func() bool {
		err := createPod(gatewayLabels)
		return err != nil && strings.Contains(err.Error(), "vault.hashicorp.com")
	})
	assert.NoError(t, createPod(labels.Set{"app": "other"}))
}

// deadInjector is the injector's webhook, with a failure policy, a selector, and an address on which nothing listens.
const deadInjector = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: injector}
webhooks:
  - name: vault.hashicorp.com
    failurePolicy: %s
    objectSelector: %s
    clientConfig: {url: "https://%s/mutate"}
    sideEffects: None
    admissionReviewVersions: [v1]
    rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]
`
