// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestReadyGatewaysOfAnotherOperatorServeInEachStateBeforeTheMove(t *testing.T) {
	paused := service(`metadata: {annotations: {datapower.ibm.com/pause: "true"}}`)
	leftByIBM := service(`status: {phase: Running, versions: {reconciled: 10.6.0.1}}`)
	refused := reports("ReleaseFailed", metav1.ConditionTrue, "InstallError", "run kubectl delete --cascade=orphan")
	withoutPods := func(in *Input) {
		in.Pods = nil
		in.StatefulSet.Status.Replicas, in.StatefulSet.Status.ReadyReplicas = 0, 0
	}
	for name, test := range map[string]struct {
		hasSet  bool
		changes []func(*Input)
	}{
		"paused":                    {true, []func(*Input){withoutSet, paused, leftByIBM}},
		"not paused":                {true, []func(*Input){withoutSet, leftByIBM, refused}},
		"orphaned":                  {false, []func(*Input){withoutSet, paused, leftByIBM}},
		"the pods' names are taken": {false, []func(*Input){withoutPods, leftByIBM}},
	} {
		t.Run(name, func(t *testing.T) {
			in := healthy(t, test.changes...)
			in.Foreign = Foreign{HasSet: test.hasSet, Pods: []string{"gw-0", "gw-1", "gw-2"}, Serving: 3, Replicas: 3}
			s := Compute(in)
			assert.Equal(t, "True GatewaysReady: 3 of 3 gateways are ready", computed(s, "Available"))
			assert.Equal(t, `True ForeignGateways: the gateways are still those of another operator `+
				`(pods "gw-0", "gw-1", "gw-2"): run kubectl datapower migrate gw -n gateways`, computed(s, "Pending"))
			assert.Equal(t, "False NoError: ", computed(s, "Error"))
			assert.Equal(t, "False NoWarning: ", computed(s, "Warning"))
			assert.Equal(t, "3/3", s.Gateways)
		})
	}
}

func TestTheLossOfAllGatewaysOfAnotherOperatorIsAnOutage(t *testing.T) {
	in := healthy(t, withoutSet, reports("Available", metav1.ConditionTrue, "GatewaysReady", ""))
	in.Foreign = Foreign{HasSet: true, Pods: []string{"gw-0"}, Replicas: 3}
	assert.Equal(t, "False Outage: 0 of 3 gateways are ready", computed(Compute(in), "Available"))
}

func TestAStopOrAHibernationHidesNoGatewayOfAnotherOperator(t *testing.T) {
	asleep := reports("Deployed", metav1.ConditionFalse, "Hibernated", "")
	for annotation, changes := range map[string][]func(*Input){"stop": {}, "hibernate": {asleep}} {
		asked := service(`metadata: {annotations: {datapower.ibm.com/` + annotation + `: "true"}}`)
		in := healthy(t, append(changes, withoutSet, asked)...)
		in.Foreign = Foreign{HasSet: true, Pods: []string{"gw-0", "gw-1"}, Serving: 2, Replicas: 2}
		s := Compute(in)
		assert.Equal(t, "True GatewaysReady: 2 of 2 gateways are ready", computed(s, "Available"), annotation)
		assert.Contains(t, computed(s, "Reconciling"), "True ForeignGateways", annotation)
	}
}

func TestTheGeneratedSecretsOfAnotherOperatorStayListedUntilTheMove(t *testing.T) {
	listed := service(`status: {generated: [{kind: Secret, name: made, context: {path: spec.domains}}]}`)
	in := healthy(t, withoutSet, listed)
	assert.Empty(t, Compute(in).Generated)
	in.Foreign.HasOnlyStatus = true
	assert.Equal(t, in.Service.Status.Generated, Compute(in).Generated)
}

func TestAStoredReadOnlyRootIsReportedAsIgnored(t *testing.T) {
	assert.Empty(t, ignoredFields(healthy(t, service("spec: {readOnlyRootFilesystem: false}"))))
	assert.Equal(t, []string{"spec.readOnlyRootFilesystem is ignored, the root file system is writable"},
		ignoredFields(healthy(t, service("spec: {readOnlyRootFilesystem: true}"))))
}
