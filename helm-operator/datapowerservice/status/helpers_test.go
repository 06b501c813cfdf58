package status

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// epoch is when everything began: the transition time of conditions.
var epoch = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// A healthy service with three gateways.
const (
	healthyService = `
metadata: {namespace: gateways, name: gw, uid: service, generation: 1}
spec:
  license: {accept: true, license: L-ABCD-EFGHIJ, use: production}
  version: 10.6-lts
  replicas: 3
  users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]
status: {conditions: [{type: Deployed, status: "True", observedGeneration: 1}]}`
	healthySet = `
metadata: {name: gw, generation: 1, labels: {app.kubernetes.io/version: 10.6.0.1}}
spec: {replicas: 3, selector: {matchLabels: {datapower.ibm.com/service: gw}}, updateStrategy: {type: RollingUpdate}}
status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, updatedReplicas: 3, currentRevision: gw-old, updateRevision: gw-old}`
	healthyPod = `
metadata: {name: gw-%d}
status:
  conditions: [{type: PodScheduled, status: "True"}]
  containerStatuses: [{name: datapower, image: "example.com/datapower:1", ready: true}]`
)

// knownCatalogue knows the version and the licence of the healthy service.
const knownCatalogue = `
catalogue:
  channels: {10.6-lts: {version: 10.6.0.1}}
  versions: {10.6.0.1: {licenses: [L-ABCD-EFGHIJ, L-OTHR-ABCDEF]}, 10.5.0.0: {licenses: [L-OTHR-ABCDEF]}, 10.0.1.0: {}}
  licenses:
    L-ABCD-EFGHIJ: {displayName: Production, uses: [production]}
    L-OTHR-ABCDEF: {uses: [nonproduction, developers]}
    L-VAGU-EEEEEE: {}
  aliases: {10.6-eus: 10.6-lts}
`

// healthy returns the input of a healthy service, with changes.
func healthy(t require.TestingT, changes ...func(*Input)) Input {
	catalogue, err := config.ParseCatalogue([]byte(knownCatalogue))
	require.NoError(t, err)
	in := Input{
		Service: &v1beta3.DataPowerService{}, StatefulSet: &appsv1.StatefulSet{}, Pods: make([]corev1.Pod, 3),
		Catalogue: catalogue, Now: epoch.Add(time.Hour),
	}
	merge(in.Service, healthyService)
	merge(in.StatefulSet, healthySet)
	for i := range in.Pods {
		merge(&in.Pods[i], fmt.Sprintf(healthyPod, i))
	}
	for _, change := range changes {
		change(&in)
	}
	return in
}

// merge puts fields in YAML over an object.
func merge(object any, fields string) {
	if err := yaml.Unmarshal([]byte(fields), object); err != nil {
		panic(err)
	}
}

func service(fields string) func(*Input) { return func(in *Input) { merge(in.Service, fields) } }

func set(fields string) func(*Input) { return func(in *Input) { merge(in.StatefulSet, fields) } }

func withoutSet(in *Input) { in.StatefulSet, in.Pods = nil, nil }

func pod(ordinal int, fields string) func(*Input) {
	return func(in *Input) { merge(&in.Pods[ordinal], fields) }
}

// containerIs changes the status of a gateway's container.
func containerIs(ordinal int, fields string) func(*Input) {
	return func(in *Input) { merge(&in.Pods[ordinal].Status.ContainerStatuses[0], fields) }
}

// waits returns the status of a container that waits.
func waits(reason, message string) string {
	return fmt.Sprintf("{ready: false, state: {waiting: {reason: %q, message: %q}}}", reason, message)
}

// unscheduled says that no node takes a pod.
func unscheduled(ordinal int, reason, message string) func(*Input) {
	return pod(ordinal, fmt.Sprintf("{status: {containerStatuses: null, conditions: [{type: PodScheduled, status: 'False', reason: %s, message: %q}]}}", reason, message))
}

// reports puts a condition into the service's status.
func reports(conditionType string, status metav1.ConditionStatus, reason, message string) func(*Input) {
	return func(in *Input) {
		meta.SetStatusCondition(&in.Service.Status.Conditions, metav1.Condition{
			Type: conditionType, Status: status, ObservedGeneration: 1, Reason: reason, Message: message, LastTransitionTime: metav1.NewTime(epoch),
		})
	}
}

// computed returns a condition of the status in the form "Status Reason: message", "" when it is absent.
func computed(s Status, conditionType string) string {
	c := find(s.Conditions, conditionType)
	if c.Type == "" {
		return ""
	}
	return fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
}

// summaryOf is the message of the condition Ready.
func summaryOf(t *testing.T, s Status) string {
	t.Helper()
	require.NotEmpty(t, computed(s, "Ready"))
	return find(s.Conditions, "Ready").Message
}
