package status

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func TestTheStatusDescribesTheGateways(t *testing.T) {
	got := Compute(healthy(t, set("status: {replicas: 2, readyReplicas: 1}"), func(in *Input) { slices.Reverse(in.Pods) },
		pod(1, "metadata: {name: gw-10}"), service("spec: {image: example.com/x}")))
	assert.EqualValues(t, 2, got.Replicas, "the pods that exist, ready or not")
	assert.Equal(t, "datapower.ibm.com/service=gw", got.LabelSelector)
	assert.Equal(t, []string{"gw-0", "gw-2", "gw-10"}, got.Pods, "by ordinal")
	assert.Equal(t, []v1beta3.MgmtPort{{Name: "rest-mgmt", Port: 5554}}, got.MgmtPorts)
	assert.True(t, got.CustomImages)

	none := Compute(healthy(t, withoutSet))
	assert.Zero(t, none.Replicas)
	assert.Empty(t, none.LabelSelector)
	assert.Equal(t, []string{}, none.Pods, "an empty list is written, so that old names go away")
	assert.Empty(t, none.Versions.Reconciled)
	assert.False(t, none.CustomImages)
}

func TestVersions(t *testing.T) {
	got := Compute(healthy(t)).Versions
	assert.Equal(t, "10.6.0.1", got.Reconciled, "from the StatefulSet's label")
	license := func(id, name string, matches bool) v1beta3.AvailableLicense {
		return v1beta3.AvailableLicense{Name: id, DisplayName: name, MatchesCurrentType: matches, Link: "https://www.ibm.com/support/customer/csol/terms/?id=" + id}
	}
	production, other := license("L-ABCD-EFGHIJ", "Production", true), license("L-OTHR-ABCDEF", "", false)
	assert.Equal(t, &v1beta3.AvailableVersions{
		Channels: []v1beta3.AvailableVersion{{Name: "10.6-lts", Licenses: []v1beta3.AvailableLicense{production, other}}},
		Versions: []v1beta3.AvailableVersion{
			{Name: "10.0.1.0", Licenses: []v1beta3.AvailableLicense{}},
			{Name: "10.5.0.0", Licenses: []v1beta3.AvailableLicense{other}},
			{Name: "10.6.0.1", Licenses: []v1beta3.AvailableLicense{production, other}},
		},
	}, got.Available)
}

func TestGeneratedSecretsAreListedOnceTheyExist(t *testing.T) {
	got := Compute(healthy(t, service(`spec: {domains: [{name: shop, settings: {passphrase: {generate: true}}, passwordMap: [{alias: db, generate: true}]}]}`),
		func(in *Input) { in.Generated = sets.New("gw-shop-db-password") }))
	assert.Equal(t, []v1beta3.Generated{{
		Kind: "Secret", Name: "gw-shop-db-password",
		Context: v1beta3.GeneratedContext{Path: "spec.domains[0].passwordMap[0]", Domain: "shop", Alias: "db"},
	}}, got.Generated)
	assert.NotNil(t, Compute(healthy(t)).Generated, "an empty list is written")
}

// rollsOut adds a DataPowerRollout that is not complete.
func rollsOut(name, revision string, progressing metav1.ConditionStatus, message string) func(*Input) {
	return func(in *Input) {
		r := v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{datapower.RevisionAnnotation: revision}}}
		r.Status.Conditions = []metav1.Condition{{Type: "Progressing", Status: progressing, Reason: "NotReady", Message: message}}
		in.Rollouts = append(in.Rollouts, r)
	}
}

func TestTheRefusedObjectsFitTheCRD(t *testing.T) {
	in := healthy(t)
	assert.Nil(t, Compute(in).RefusedObjects, "without a refusal the field is absent")
	for i := range 25 {
		refused := v1beta3.RefusedObject{Kind: "Ingress", Name: fmt.Sprint("gw-", i)}
		in.RefusedObjects = append(in.RefusedObjects, refused)
	}
	assert.Equal(t, in.RefusedObjects[:20], Compute(in).RefusedObjects)
}

func TestTheHistoryNamesTheNewestRolloutFirst(t *testing.T) {
	got := Compute(healthy(t, rollsOut("gw-b", "9", "True", ""), rollsOut("gw-c", "10", "True", ""),
		rollsOut("gw-edited", "ten", "True", ""), rollsOut("gw-a", "8", "True", "")))
	assert.Equal(t, &v1beta3.RolloutHistory{Current: "gw-c", Previous: []string{"gw-b", "gw-a", "gw-edited"}}, got.RolloutHistory)
	assert.Nil(t, Compute(healthy(t)).RolloutHistory, "without rollouts the field is absent")

	in := healthy(t)
	for i := range 1000 {
		rollsOut(fmt.Sprint("gw-", i), fmt.Sprint(i), "True", "")(&in)
	}
	history := Compute(in).RolloutHistory
	require.NotNil(t, history)
	assert.Equal(t, "gw-999", history.Current)
	assert.Less(t, len(history.Previous), 101, "it is bounded")
}

func TestARolloutThatDoesNotGoOnSaysWhy(t *testing.T) {
	const paused, pause = "the rollout is paused by annotation datapower.ibm.com/pause-rollout", `metadata: {annotations: {datapower.ibm.com/pause-rollout: "true"}}`
	onDelete := set("spec: {updateStrategy: {type: OnDelete}}")
	outdated := set("{spec: {updateStrategy: {type: OnDelete}}, status: {updatedReplicas: 1, updateRevision: gw-new}}")
	for name, test := range map[string]struct {
		changes          []func(*Input)
		summary, warning string
	}{
		"it goes on":                             {[]func(*Input){outdated, rollsOut("gw-new", "2", "True", "replacing gw-2")}, ", updated: 1/3", ""},
		"a former one was stopped":               {[]func(*Input){outdated, rollsOut("gw-old", "1", "False", "gw-2 is not ready")}, ", updated: 1/3", ""},
		"it is paused":                           {[]func(*Input){outdated, service(pause)}, ", updated: 1/3: " + paused, paused},
		"it is stopped":                          {[]func(*Input){outdated, rollsOut("gw-new", "2", "False", "gw-2 is not ready")}, ", updated: 1/3: the rollout is stopped: gw-2 is not ready", "the rollout is stopped: gw-2 is not ready"},
		"it is stopped, and gives only a reason": {[]func(*Input){outdated, rollsOut("gw-new", "2", "False", "")}, ", updated: 1/3: the rollout is stopped: NotReady", "the rollout is stopped: NotReady"},
		"the next one is paused":                 {[]func(*Input){onDelete, service(pause)}, "", "the next change reaches no gateway, because of annotation datapower.ibm.com/pause-rollout"},
		"a hold is no partition of the user": {[]func(*Input){outdated, service(pause),
			set("spec: {updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2147483647}}}")}, ", updated: 1/3: " + paused, paused},
		"mode manual knows no pause": {[]func(*Input){service(pause), service("spec: {updateStrategy: {mode: manual}}")}, "", "annotation datapower.ibm.com/pause-rollout has no effect: Kubernetes updates the pods, " +
			"because spec.updateStrategy.mode is manual"},
	} {
		t.Run(name, func(t *testing.T) {
			got := Compute(healthy(t, test.changes...))
			assert.Equal(t, "StatefulSet replicas ready: 3/3"+test.summary, summaryOf(t, got))
			assert.Equal(t, test.warning, find(got.Conditions, "Warning").Message)
		})
	}
}
