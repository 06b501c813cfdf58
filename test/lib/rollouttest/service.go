// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// Gated has the default timeout, so that a busy machine cannot make the gate reject a good change.
	Gated = "rolloutGate: {}"
	// QuickGate is only for tests that wait for the gate's timeout to expire, or that hold up a rollout to show
	// that the timeout does not run meanwhile.
	QuickGate = "rolloutGate: {timeoutSeconds: 2}"

	// Management has the commands that enable the REST management interface.
	Management = "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"
	// MissingFile has commands that leave the object shop/partner down.
	MissingFile = "crypto\n certificate partner cert:///missing.pem\nexit\n"
	// NewEnv is a harmless patch of the service that restarts the gateways.
	NewEnv = `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`

	// UpdateRevision is the path to the newest revision of a StatefulSet.
	UpdateRevision = ".status.updateRevision"
	// PodRevision is the path to the revision of a pod.
	PodRevision = ".metadata.labels.controller-revision-hash"
)

// Service is the DataPowerService gw with the domain shop.
type Service struct {
	*env.Env
	// Served has the revisions of which a pod has ever been ready.
	Served sync.Map
}

// Start runs a test in parallel, with three ready gateways unless the spec says otherwise.
func (c *Cluster) Start(t *testing.T, namespace string, spec ...string) *Service {
	t.Helper()
	t.Parallel()
	s := Create(c.In(t, namespace), spec...)
	s.Ready("gw")
	s.Eventually("the first revision has a name", func() bool { return s.Desired() != "" })
	return s
}

// Create applies the service gw and its ConfigMaps. The service may not be ready when Create returns.
func Create(e *env.Env, spec ...string) *Service {
	e.Helper()
	s := &Service{Env: e}
	pods, err := env.Client(e, e.Config).Watch(e.Context(), &corev1.PodList{}, client.InNamespace(e.Namespace),
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	require.NoError(e, err)
	go func() {
		for event := range pods.ResultChan() {
			if pod, is := event.Object.(*corev1.Pod); is {
				if ready, _ := gatewaypod.Ready(pod); ready {
					s.Served.Store(pod.Labels["controller-revision-hash"], true)
				}
			}
		}
	}()
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a.cfg: %q}}\n---\n"
	configMaps := fmt.Sprintf(configMap+configMap, "management", Management, "shop", config.WebService("web", 8080))
	defaults := []string{
		"replicas: 3",
		"domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [shop]}}]",
	}
	s.Apply("---\n" + configMaps + env.Service("gw", append(defaults, spec...)...))
	s.There("dpm/gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
	return s
}

// StatefulSet reads the StatefulSet. It is empty while there is none.
func (s *Service) StatefulSet() *appsv1.StatefulSet {
	s.Helper()
	set := &appsv1.StatefulSet{}
	err := s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw"}, set)
	require.NoError(s, client.IgnoreNotFound(err))
	return set
}

// Desired returns the revision that the rollout is heading for. It waits until Kubernetes has named that revision,
// which may happen after the service is Ready.
func (s *Service) Desired() (name string) {
	s.Helper()
	s.Eventually("the desired revision has a name", func() bool { name = s.desiredIfNamed(); return name != "" })
	return name
}

func (s *Service) desiredIfNamed() string {
	s.Helper()
	set := s.StatefulSet()
	if plan := rolloutstate.PlanOf(set); plan.State != "" {
		return plan.Desired
	}
	if set.Status.ObservedGeneration != set.Generation {
		return ""
	}
	return set.Status.UpdateRevision
}

// Change patches an object and returns the revision that follows.
func (s *Service) Change(object, patch string) string {
	s.Helper()
	before, after := s.Desired(), ""
	s.Patch(object, patch)
	s.Eventually("the desired revision changes", func() bool {
		after = s.Desired()
		return after != "" && after != before
	})
	return after
}

// Edit writes a file of a ConfigMap and returns the revision that follows.
func (s *Service) Edit(configMap, key, commands string) string {
	s.Helper()
	return s.Change("configmap/"+configMap, fmt.Sprintf(`{"data":{%q:%q}}`, key, commands))
}

// Runs waits until all pods are ready with a revision.
func (s *Service) Runs(revision string) {
	s.Helper()
	replicas := s.Field("statefulset/gw", ".spec.replicas")
	s.Becomes("statefulset/gw", "{.status.currentRevision} {.status.currentReplicas} {.status.readyReplicas}",
		revision+" "+replicas+" "+replicas)
}

// Rejects waits until a revision is rejected and all pods have the previous one again.
func (s *Service) Rejects(revision, previous, reason string, cause ...string) {
	s.Helper()
	s.Says("dpr/"+revision, "Progressing", "False "+reason, cause...)
	s.Runs(previous)
	s.Says("dp/gw", "Ready", "False", append(cause, "updated: 0/", "the rollout is stopped")...)
	s.Says("dp/gw", "Warning", "True", append(cause, "rollout undo")...)
	_, served := s.Served.Load(revision)
	assert.False(s, served, "a pod of the rejected revision was ready")
	_, served = s.Served.Load(previous)
	assert.True(s, served, "the watch sees ready pods")
}

// RejectsAndRecovers adds a file with a mistake to the domain shop, waits for the rejection, and corrects the file.
func (s *Service) RejectsAndRecovers(commands, cause string) {
	// A return must lead to the previous revision, and not to the first one.
	good := s.Change("dp/gw", NewEnv)
	s.Runs(good)
	s.Becomes("dp/gw", ".status.firmware[0].pods[0]", "gw-0")
	first := s.UIDs("pod/gw-0")
	s.Rejects(s.Edit("shop", "b.cfg", commands), good, "ObjectsDown", cause)
	if s.Field("dp/gw", ".spec.replicas") != "1" {
		assert.Equal(s, first, s.UIDs("pod/gw-0"))
	}
	s.Runs(s.Edit("shop", "b.cfg", config.WebService("web2", 8081)))
	s.Ready("gw")
	s.Says("dp/gw", "Warning", "False")
}

// RetriesObjects waits until the rollout gate has found objects of a canary down.
func (s *Service) RetriesObjects(canary string) {
	s.Helper()
	s.Becomes("dp/gw", "{.status.canary.pod} {.status.canary.checks[*].result}", canary+" Retrying")
}

// Accept sets the annotation that makes the operator roll out a rejected or blocked revision.
func (s *Service) Accept(revision string) {
	s.Helper()
	s.Patch("dp/gw", fmt.Sprintf(`{"metadata":{"annotations":{"datapower.ibm.com/accept-revision":%q}}}`, revision))
}

// AcceptMistake writes a file of the domain shop that blocks a service without the gate, and accepts the change. It
// returns the revision that follows.
func (s *Service) AcceptMistake(key, commands string) string {
	s.Helper()
	before := s.Desired()
	s.Promotes(before)
	s.Patch("configmap/shop", fmt.Sprintf(`{"data":{%q:%q}}`, key, commands))
	s.Says("dp/gw", "Stalled", "True LintFailed")
	s.Accept(rolloutstate.PlanOf(s.StatefulSet()).Withheld)
	return s.Changes("statefulset/gw", UpdateRevision, before)
}

// UIDs identifies objects.
func (s *Service) UIDs(objects ...string) []string {
	s.Helper()
	var found []string
	for _, object := range objects {
		found = append(found, string(s.There(object).GetUID()))
	}
	return found
}

// Counts is the path to the ready gateways, the replicas, the desired replicas and the rollout state of a service.
const Counts = "{.status.gateways} {.status.replicas} {.status.desiredReplicas} {.status.rolloutState}"

// ConfigMap returns the manifest of a ConfigMap whose file a.cfg has the given text.
func ConfigMap(name, text string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a.cfg: %q}}", name, text)
}
