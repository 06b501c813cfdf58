package gitops_test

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

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// situation is a state of a DataPowerService, and the verdicts that kstatus and Argo CD must come to.
type situation struct {
	name, kstatus, argo string
	changes             []change
}

type change func(*status.Input)

const (
	missingSecret = `Secret "shop-admin" not found (spec.users[0].passwordSecret)`
	objectsDown   = "objects are down: CryptoCertificate shop/partner (Cannot read cert:///partner.pem)"
	tooLarge      = `new pods would be refused: pods "shop-0" is forbidden: maximum memory usage per Container is 8Gi`
	overQuota     = `create Pod shop-2 in StatefulSet shop failed error: ` +
		`pods "shop-2" is forbidden: exceeded quota: team`
	unschedulable = `status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable,
		message: "0/6 nodes are available: 6 Insufficient memory."}]}`
	crashes = `{ready: false, state: {waiting: {reason: CrashLoopBackOff}},
		lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}`
)

var situations = []situation{
	{"running", "Current", "Healthy", nil},
	{"starting", "InProgress", "Progressing", []change{set("status: {readyReplicas: 0}")}},
	{"rolling out", "InProgress", "Progressing", []change{updated(1)}},
	{"verifying", "InProgress", "Progressing", []change{updated(1), plan("state: Verifying")}},
	{"the gate rejects a change", "Failed", "Degraded", []change{updated(0), rejected}},
	{"Kubernetes processes the rollback", "Failed", "Degraded", []change{
		updated(1), rejected, set("metadata: {generation: 2}")}},
	{"the correction was just applied", "InProgress", "Progressing", []change{
		updated(0), rejected, func(in *status.Input) { in.Outdated = true }}},
	{"lint blocks a change", "Failed", "Degraded", []change{updated(0), plan(
		"state: Blocked, verdict: {reason: LintFailed, message: 'no such file (ConfigMap shop, line 3)'}")}},
	{"a peering stops the rollout", "Failed", "Degraded", []change{
		updated(1), plan("state: Progressing"), stoppedBy("PeeringNotHealthy", "shop-2 is disconnected")}},
	{"a rollout is paused", "InProgress", "Suspended", []change{
		updated(0), plan("state: Paused"), annotated(datapower.PauseRolloutAnnotation)}},
	{"the next rollout is paused", "Current", "Healthy", []change{annotated(datapower.PauseRolloutAnnotation)}},
	{"a rejected rollout is paused", "Failed", "Degraded", []change{
		updated(0), rejected, annotated(datapower.PauseRolloutAnnotation)}},
	{"a manual partition holds two pods", "Current", "Healthy", []change{
		updated(1), set("spec: {updateStrategy: {rollingUpdate: {partition: 2}}}"),
		service("spec: {updateStrategy: {mode: manual}}"), annotated(datapower.PauseRolloutAnnotation)}},
	{"reconciliation is paused", "Current", "Healthy", []change{annotated(datapower.PauseAnnotation)}},
	{"an edit waits for the end of a pause", "InProgress", "Suspended", []change{
		annotated(datapower.PauseAnnotation), service("metadata: {generation: 3}")}},
	{"a Secret is late", "InProgress", "Progressing", []change{
		refused("Irreconcilable", "ReferenceNotFound", missingSecret, time.Second)}},
	{"a Secret stays missing", "Failed", "Degraded", []change{
		refused("Irreconcilable", "ReferenceNotFound", missingSecret, time.Hour)}},
	{"the API server refuses a change", "Failed", "Degraded", []change{
		refused("ReleaseFailed", "UpgradeError", tooLarge, time.Second)}},
	{"Kubernetes cannot create a pod", "Failed", "Degraded", []change{
		set("status: {replicas: 2, readyReplicas: 2}"), func(in *status.Input) { in.Refusal = overQuota }}},
	{"no node has room", "Failed", "Degraded", []change{
		set("status: {readyReplicas: 2}"), func(in *status.Input) { merge(&in.Pods[2], unschedulable) }}},
	{"an image does not exist", "Failed", "Degraded", []change{updated(1), container(2, "shop-new",
		"{ready: false, state: {waiting: {reason: ErrImagePull, message: not found}}}")}},
	{"a gateway crashes", "Failed", "Degraded", []change{container(2, "shop-old", crashes)}},
	{"a correction replaces a gateway that crashes", "InProgress", "Progressing", []change{
		updated(0), container(2, "shop-old", crashes)}},
	{"a gateway crashes below the partition", "Failed", "Degraded", []change{
		updated(1), set("spec: {updateStrategy: {rollingUpdate: {partition: 1}}}"),
		service("spec: {updateStrategy: {mode: manual, partition: 1}}"), container(0, "shop-old", crashes)}},
	{"a gateway crashes while reconciliation is paused", "Failed", "Degraded", []change{
		updated(1), annotated(datapower.PauseAnnotation), container(0, "shop-old", crashes)}},
	{"a rollout waits for a new node", "InProgress", "Progressing", []change{
		updated(1), plan("state: Verifying"),
		func(in *status.Input) {
			merge(&in.Pods[2], unschedulable)
			in.Pods[2].Status.Conditions[0].LastTransitionTime = metav1.NewTime(now)
		}}},
	{"a generated Secret is lost", "Failed", "Degraded", []change{
		refused("Irreconcilable", "GeneratedSecretLost", "generated Secret shop-hash-key not found", time.Second)}},
	{"stopped", "Current", "Healthy", []change{stopped}},
	{"stopped with an unverified change", "InProgress", "Suspended", []change{stopped, plan("state: Verifying")}},
	{"stopped with a rejected change", "Failed", "Degraded", []change{stopped, rejected}},
	// Ready stays False, so that kubectl wait waits for the gateways after the hibernation has ended.
	{"hibernating", "InProgress", "Healthy", []change{annotated(datapower.HibernateAnnotation), hibernated}},
	{"orphaned gateways wait for a Secret", "InProgress", "Progressing", []change{
		func(in *status.Input) { in.Orphaned = true },
		refused("Irreconcilable", "ReferenceNotFound", missingSecret, time.Second)}},
}

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// input returns a healthy service with three gateways, after the changes of the situation.
func (s situation) input(t *testing.T) status.Input {
	t.Helper()
	catalogue, err := config.ParseCatalogue([]byte("catalogue: {versions: {10.6.0.11sr1: {}}}"))
	require.NoError(t, err)
	in := status.Input{
		Service: &v1beta3.DataPowerService{}, StatefulSet: &appsv1.StatefulSet{}, Pods: make([]corev1.Pod, 3),
		Catalogue: catalogue, Now: now,
	}
	merge(in.Service, `{apiVersion: datapower.ibm.com/v1beta3, kind: DataPowerService,
		metadata: {namespace: prod, name: shop, generation: 2}, spec: {version: 10.6.0.11sr1, replicas: 3},
		status: {observedGeneration: 2, conditions: [{type: Deployed, status: "True", observedGeneration: 2}]}}`)
	merge(in.StatefulSet, `{metadata: {generation: 1, labels: {app.kubernetes.io/version: 10.6.0.11sr1}},
		spec: {replicas: 3}, status: {observedGeneration: 1, replicas: 3, readyReplicas: 3, updatedReplicas: 3,
		currentRevision: shop-old, updateRevision: shop-old}}`)
	for i := range in.Pods {
		merge(&in.Pods[i], fmt.Sprintf(`{metadata: {name: shop-%d, labels: {controller-revision-hash: shop-old}},
			status: {containerStatuses: [{name: datapower, image: "example.com/datapower:1", ready: true}]}}`, i))
	}
	for _, change := range s.changes {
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

func service(fields string) change { return func(in *status.Input) { merge(in.Service, fields) } }

func set(fields string) change { return func(in *status.Input) { merge(in.StatefulSet, fields) } }

func annotated(key string) change { return service(`metadata: {annotations: {` + key + `: "true"}}`) }

func updated(pods int) change {
	return set(fmt.Sprintf("status: {updateRevision: shop-new, updatedReplicas: %d}", pods))
}

// plan gives the StatefulSet a rollout plan in which the operator replaces the pods.
func plan(fields string) change {
	return func(in *status.Input) {
		encoded, err := yaml.YAMLToJSON([]byte("{hash: a, policy: {operated: true}, " + fields + "}"))
		if err != nil {
			panic(err)
		}
		metav1.SetMetaDataAnnotation(&in.StatefulSet.ObjectMeta, datapower.RolloutPlanAnnotation, string(encoded))
	}
}

func rejected(in *status.Input) {
	plan(fmt.Sprintf("state: Rejected, verdict: {reason: ObjectsDown, message: %q}", objectsDown))(in)
}

func stoppedBy(reason, message string) change {
	return func(in *status.Input) {
		in.Rollouts = make([]v1beta1.DataPowerRollout, 1)
		merge(&in.Rollouts[0], fmt.Sprintf(`{metadata: {name: shop-new},
			status: {conditions: [{type: Progressing, status: "False", reason: %s, message: %q}]}}`, reason, message))
	}
}

// container gives a pod a revision and a container that is not ready.
func container(ordinal int, revision, fields string) change {
	return func(in *status.Input) {
		in.StatefulSet.Status.ReadyReplicas--
		in.Pods[ordinal].Labels[appsv1.ControllerRevisionHashLabelKey] = revision
		merge(&in.Pods[ordinal].Status.ContainerStatuses[0], fields)
	}
}

// refused makes the deployment of generation 2 fail, while the gateways of generation 1 keep running.
func refused(conditionType, reason, message string, age time.Duration) change {
	return func(in *status.Input) {
		in.Service.Status.Conditions = []metav1.Condition{
			{Type: "Ready", Status: "True", ObservedGeneration: 1},
			{Type: "Deployed", Status: "False", Reason: reason, ObservedGeneration: 2},
			{
				Type: conditionType, Status: "True", Reason: reason, Message: message, ObservedGeneration: 2,
				LastTransitionTime: metav1.NewTime(now.Add(-age)),
			},
		}
	}
}

func stopped(in *status.Input) {
	annotated(datapower.StopAnnotation)(in)
	set("{spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, updatedReplicas: 0}}")(in)
	in.Pods = nil
}

func hibernated(in *status.Input) {
	in.StatefulSet, in.Pods = nil, nil
	service(`status: {versions: {reconciled: 10.6.0.11sr1},
  conditions: [{type: Deployed, status: "False", reason: Hibernated, observedGeneration: 2}]}`)(in)
}

// reported returns the service with the status that the helm-operator computes for the situation.
func (s situation) reported(t *testing.T) *v1beta3.DataPowerService {
	t.Helper()
	in := s.input(t)
	computed, stored := status.Compute(in), &in.Service.Status
	stored.Phase, stored.Versions = computed.Phase, &computed.Versions
	stored.Summary, stored.RolloutState = computed.Summary, computed.RolloutState
	for _, condition := range computed.Conditions {
		meta.SetStatusCondition(&stored.Conditions, condition)
	}
	return in.Service
}
