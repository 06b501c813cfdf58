// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// A SecretOrder is an invented kind that asks for a Secret with one key.
const (
	orderCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: secretorders.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: SecretOrder, plural: secretorders}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, properties: {key: {type: string}}}}
`
	// withOrder takes the password of the project shop from the Secret synced, which the project orders.
	withOrder = `echo '{apiVersion: example.com/v1, kind: SecretOrder, metadata: {name: synced}, key: first}' \
			>shop/order.yaml
		sed -i 's/^- datapowerservice.yaml$/&\n- order.yaml/' shop/kustomization.yaml
		sed -i 's/passwordSecret: shop-user-admin.*/passwordSecret: synced\n      passwordKey: first/' shop/*.yaml
		`
	// withNewKey orders and uses another key.
	withNewKey  = "sed -i 's/ey: first/ey: second/' shop/*.yaml\n"
	othersFirst = "shop/deploy.sh --others-first"
	waitsForKey = "for the missing Secrets and keys.\n"
)

var installsOrderCRD sync.Mutex

// newOrderReader returns a reader whose cluster has the kind SecretOrder.
func newOrderReader(t *testing.T, namespace string) reader {
	r := newReader(shared.In(t, namespace))
	installsOrderCRD.Lock()
	defer installsOrderCRD.Unlock()
	r.Apply(orderCRD)
	r.Kubectl("wait", "--for=condition=Established", "crd/secretorders.example.com")
	return r
}

// fulfilOrders is the controller of the SecretOrder synced until the test ends. It only adds keys.
func (r reader) fulfilOrders() {
	objects, err := client.New(r.Config, client.Options{})
	require.NoError(r, err)
	go wait.UntilWithContext(r.Context(), func(ctx context.Context) {
		order := &unstructured.Unstructured{}
		order.SetAPIVersion("example.com/v1")
		order.SetKind("SecretOrder")
		secret := &corev1.Secret{Namespace: r.Namespace, Name: "synced"}
		if objects.Get(ctx, client.ObjectKeyFromObject(secret), order) != nil {
			return
		}
		_, _ = controllerutil.CreateOrUpdate(ctx, objects, secret, func() error { // The next round tries again.
			key := env.Field(order, ".key")
			if secret.Data[key] == nil {
				secret.StringData = map[string]string{key: "password-" + key}
			}
			return nil
		})
	}, time.Second)
}

func TestAFolderOrdersANewSecretAndANewKey(t *testing.T) {
	t.Parallel()
	r := newOrderReader(t, "pipeline-others")
	r.fulfilOrders()
	r.run(withoutGateways + withOrder + "git init -q\n" + commitOn(1))

	assert.Contains(t, r.run("kubectl datapower plan -k shop"), "apply it first: SecretOrder synced\n")
	commands := advisedCommands(r.refusal("shop/deploy.sh"))
	require.Equal(t, []string{"  shop/deploy.sh shop --others-first --namespace " + r.Namespace}, commands)
	require.Empty(t, r.run("kubectl get secretorders,dp -o name"))
	require.Nil(t, r.Get(shopRecord))
	r.run(commands[0])

	r.run(withNewKey + commitOn(2))
	refusal := r.refusal("shop/deploy.sh")
	assert.Contains(t, refusal, `has no key "second"`)
	r.run(advisedCommands(refusal)[0])
	assert.Equal(t, "second", r.Field("dp/shop", ".spec.users[0].passwordKey"))

	t.Log("An older job applies nothing, although its key is missing.")
	r.Patch("secret/synced", `{"data": {"first": null}}`)
	assert.Contains(t, r.run("git checkout -q day1; ! "+othersFirst+" 2>&1"), "is older than")
	assert.Equal(t, "second", r.run("kubectl get secretorder synced -o jsonpath='{.key}'"))

	t.Log("No other object can provide a key of the folder's own Secret.")
	printed := r.run(`git checkout -q day2; sed -i 's/Secret: synced/Secret: own/' shop/datapowerservice.yaml
		echo 'secretGenerator: [{name: own, literals: [a=b]}]' >>shop/kustomization.yaml
		kubectl datapower plan -k shop`)
	assert.Contains(t, printed, `has no key "second"`)
	assert.NotContains(t, printed, "apply it first")
}

func TestOthersFirstStopsForASecondJobAndSaysWhatItHasApplied(t *testing.T) {
	t.Parallel()
	r := newOrderReader(t, "pipeline-others-overlap")
	later := t.TempDir()
	r.run(withoutGateways + "git init -q\n" + commitOn(1) + "shop/deploy.sh\n" + commitOn(3) +
		"git clone -q . " + later + "; git checkout -q day1\n" + withOrder + commitOn(2))

	printed, err := r.deployWith("exec "+othersFirst, at(waitsForKey, func() {
		r.run(later + "/shop/deploy.sh")
		r.fulfilOrders()
	}))
	require.Error(t, err)
	assert.Contains(t, printed, "nothing is applied except SecretOrder synced: another deployment")
	assert.Equal(t, strings.TrimSpace(r.run("git rev-parse day3")), r.Field(shopRecord, ".data.appliedCommit"))
	assert.Equal(t, "shop-user-admin", r.Field("dp/shop", ".spec.users[0].passwordSecret"))
}

func TestOthersFirstLeavesTheRecordAndTheApprovalToAPlanThatPasses(t *testing.T) {
	t.Parallel()
	r := newOrderReader(t, "pipeline-others-approval")
	r.fulfilOrders()
	r.run(withApprovals + withOrder + commitOn(1))
	approval := "shop/deploy.sh shop --promote --namespace " + r.Namespace
	assert.Contains(t, r.run(othersFirst+" 2>&1 || echo code $?"), "\n  "+approval+"\ncode 3")

	t.Log("The plan finds an outage only after the key has arrived.")
	recorded := r.Field(shopRecord, ".data")
	r.run(withNewKey + "sed -i '/^  updateStrategy:/,/maxSurge/d' shop/datapowerservice.yaml\n" + commitOn(2))
	assert.Contains(t, r.refusal(othersFirst), "nothing is applied except SecretOrder synced, because the plan has an")
	assert.Equal(t, recorded, r.Field(shopRecord, ".data"))
	assert.Contains(t, r.refusal(othersFirst+" --promote"), "nothing is promoted")

	r.run("git checkout -q day1; kubectl datapower deploy shop 2>&1 || [ $? = 3 ]; " + approval)
	assert.Equal(t, "Stable", r.Field("dp/shop", ".status.rolloutState"))
}

func TestTheNamespaceIsAppliedFirstAndTheServiceLast(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-stages"))
	namespace := r.Namespace + "-new"
	t.Cleanup(func() { _, _ = r.TryKubectl("", "delete", "namespace", namespace, "--wait=false") })
	r.run(withoutGateways + `cd overlays/prod
		echo '{apiVersion: v1, kind: Namespace, metadata: {name: ` + namespace + `}}' >namespace.yaml
		echo '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spek: {}}' >policy.yaml
		printf '%s\n' 'resources: [../../shop, policy.yaml, namespace.yaml]' 'sortOptions: {order: fifo}' \
			'namespace: ` + namespace + `' 'secretGenerator: [{name: shop-user-admin, literals: [password=hush]}]' \
			>kustomization.yaml`)

	assert.Contains(t, r.refusal("shop/deploy.sh overlays/prod"), `unknown field "spek"`)
	assert.Equal(t, shopRecord, r.run("kubectl get dp,secrets,configmaps -o name -n "+namespace+" | grep shop"))
	assert.Regexp(t, `\] apply\nnamespace/.*\nnetworkpolicy.*\n((configmap|secret)/.*\n)+datapowerservice.*\n\[`,
		r.run("sed -i s/spek/spec/ overlays/prod/policy.yaml; shop/deploy.sh overlays/prod"))
}
