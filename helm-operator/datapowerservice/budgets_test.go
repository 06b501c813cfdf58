package datapowerservice_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

// budget is a PodDisruptionBudget in the namespace prod.
func budget(t *testing.T, metadata, selector string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte("{metadata: {"+metadata+"}, spec: {selector: "+selector+"}}"), &u.Object))
	u.SetGroupVersionKind(datapowerservice.BudgetKind)
	u.SetNamespace("prod")
	return u
}

const rendered = "name: gw, labels: {helm.sdk.operatorframework.io/owner-uid: uid-of-a-deleted-service}"

func TestPodsThatABudgetOfOthersSelectsNeedNone(t *testing.T) {
	n := newNamespace(t)
	n.specify([]string{"admin"}, nil, "labels: {tier: web, datapower.ibm.com/service: stolen}")
	for selector, want := range map[string]bool{
		`null`: false,
		`{}`:   true, // all pods of the namespace
		`{matchLabels: {app.kubernetes.io/instance: prod-gw}}`:                true,
		`{matchLabels: {app.kubernetes.io/instance: prod-gw, tier: web}}`:     true,
		`{matchLabels: {app.kubernetes.io/instance: prod-other, tier: web}}`:  false,
		`{matchExpressions: [{key: tier, operator: In, values: [api, web]}]}`: true,
		`{matchExpressions: [{key: tier, operator: Exists, values: [web]}]}`:  false, // invalid, so it selects nothing
		`{matchLabels: {datapower.ibm.com/service: stolen}}`:                  false,
	} {
		budgets := []unstructured.Unstructured{*budget(t, rendered, "{}"), *budget(t, "name: theirs", selector)}
		got, err := n.valuesIn(cluster{budgets: budgets})
		require.NoError(t, err)
		assert.Equal(t, want, got["budgeted"], selector)
	}
}

func TestAllServicesOfTheNamespaceAreReconciledWhenABudgetOfOthersChanges(t *testing.T) {
	watches := newNamespace(t).kind.Watches()
	theirs := budget(t, "name: a", "{matchLabels: {a: b}}")
	busy := theirs.DeepCopy()
	busy.Object["status"] = map[string]any{"currentHealthy": int64(2)}
	for name, test := range map[string]struct {
		before, after client.Object
		want          bool
	}{
		"created":                   {nil, theirs, true},
		"deleted":                   {theirs, nil, true},
		"another selector":          {theirs, budget(t, "name: a", "{}"), true},
		"a pod became ready":        {theirs, busy, false},
		"a copy of the chart's own": {nil, budget(t, "name: a, "+copied, "{}"), true},
		"the chart's own, created":  {nil, budget(t, rendered, "{}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			var want []reconcile.Request
			if test.want {
				want = []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: "prod"}}}
			}
			assert.Equal(t, want, watches[1].Requests(test.before, test.after))
		})
	}
}
