package install

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestWhoManagesTheConversionWebhook(t *testing.T) {
	const a, b = "a/datapower-operator", "b/datapower-operator"
	both := []string{a, b}
	for name, tc := range map[string]struct {
		situation situation
		want      role
	}{
		"the CRD names no operator":                          {situation{operators: both}, claim},
		"the CRD names me":                                   {situation{operators: both, holder: a}, manage},
		"the CRD names one that exists":                      {situation{operators: both, holder: b}, standBy},
		"the CRD names one that is gone":                     {situation{operators: []string{a}, holder: b}, claim},
		"the CRD names nonsense":                             {situation{operators: both, holder: "/"}, claim},
		"outside a cluster: taken by one that started later": {situation{wasHolder: true, holder: b}, standBy},
		"outside a cluster: a new start takes it":            {situation{holder: b}, claim},
		"outside a cluster: the annotation was only removed": {situation{wasHolder: true}, claim},
		"in a cluster: it was mine, and the other is gone":   {situation{wasHolder: true, operators: []string{a}, holder: b}, claim},
	} {
		t.Run(name, func(t *testing.T) {
			tc.situation.self = a
			assert.Equal(t, tc.want, tc.situation.decide())
		})
	}
}

func TestADeploymentThatTookTheNameOfTheHolderIsNoOperator(t *testing.T) {
	deployment := func(namespace, uid string) appsv1.Deployment {
		return appsv1.Deployment{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: datapower.OperatorName, UID: types.UID(uid)},
		}
	}
	all := []appsv1.Deployment{deployment("a", "1"), deployment("b", "2")}
	const a, b = "a/datapower-operator", "b/datapower-operator"
	assert.Equal(t, []string{a, b}, existing(all, a, "1"))
	assert.Equal(t, []string{b}, existing(all, a, "0"), "the holder had another UID")
	assert.Equal(t, []string{a, b}, existing(all, a, ""), "an older operator wrote no UID")
}

func TestTheHolderIsWhomTheDefinitionNames(t *testing.T) {
	service := &apiextensionsv1.CustomResourceConversion{Webhook: &apiextensionsv1.WebhookConversion{
		ClientConfig: &apiextensionsv1.WebhookClientConfig{Service: &apiextensionsv1.ServiceReference{Namespace: "ibm"}},
	}}
	for name, tc := range map[string]struct {
		annotations map[string]string
		conversion  *apiextensionsv1.CustomResourceConversion
		want        string
	}{
		"no operator":                     {want: ""},
		"by the annotation":               {annotations: map[string]string{HolderAnnotation: "a/datapower-operator"}, conversion: service, want: "a/datapower-operator"},
		"by the Service, as IBM's writes": {conversion: service, want: "ibm/datapower-operator"},
	} {
		crd := &apiextensionsv1.CustomResourceDefinition{ObjectMeta: metav1.ObjectMeta{Annotations: tc.annotations}}
		crd.Spec.Conversion = tc.conversion
		assert.Equal(t, tc.want, holderOf(crd), name)
	}
}

// TestHoweverOperatorsRaceOneManages lets several operators act in any order on stale data. A write succeeds only if
// the CRD is unchanged, as with the API server.
func TestHoweverOperatorsRaceOneManages(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(2, 4).Draw(t, "operators")
		deployed := rapid.Bool().Draw(t, "with Deployments")
		type view struct {
			holder  string
			version int
		}
		var operators []string
		for i := range n {
			operators = append(operators, operatorIn(fmt.Sprintf("ns-%d", i)))
		}
		exist := operators
		if !deployed {
			exist = nil
		}
		crd := view{}
		seen := make([]view, n)
		wasHolder := make([]bool, n)
		act := func(i int) bool {
			now := situation{self: operators[i], operators: exist, holder: seen[i].holder, wasHolder: wasHolder[i]}.decide()
			switch {
			case now == manage:
				wasHolder[i] = true
			case now == claim && seen[i].version == crd.version:
				crd = view{operators[i], crd.version + 1}
				return true
			}
			return false
		}
		for range rapid.IntRange(0, 60).Draw(t, "steps") {
			i := rapid.IntRange(0, n-1).Draw(t, "who")
			if rapid.Bool().Draw(t, "looks") {
				seen[i] = crd
			}
			act(i)
		}
		writes := 0
		for range 10 {
			for i := range n {
				seen[i] = crd
				if act(i) {
					writes++
					seen[i] = crd
					act(i)
				}
			}
		}
		managers := 0
		for i := range n {
			seen[i] = crd
			if (situation{self: operators[i], operators: exist, holder: seen[i].holder, wasHolder: wasHolder[i]}).decide() == manage {
				managers++
			}
		}
		require.Equal(t, 1, managers)
		require.LessOrEqual(t, writes, n, "no flapping")
	})
}
