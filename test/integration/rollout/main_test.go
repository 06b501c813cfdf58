//go:build slow

// Package rollout_test changes running services on real Kubernetes, with simulated nodes and gateways, and checks that no
// change takes one down.
package rollout_test

import (
	"fmt"
	"os"
	"sync"
	"testing"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

// fleet has the gateways of the running cluster.
var fleet *gateway.Fleet

// operator is the user of both programs.
const operator = env.Operator

// shared is where the tests run, each in a namespace of its own.
var shared = env.Share(func(t testing.TB) *env.Env {
	e := env.New(t, cluster.Options{Nodes: 6, AuditLog: true})
	fleet = fleettest.Start(t, e.Config, gateway.FleetOptions{})
	for _, command := range commands(t, fleet) {
		e.Start(command)
	}
	return e
})

func TestMain(m *testing.M) { os.Exit(env.Main(m)) }

func commands(t testing.TB, fleet *gateway.Fleet) []env.Command {
	return []env.Command{{Program: "helm-operator"}, {
		Program: "sidecar", Env: env.GatewayProxy(fleet.ProxyURL().String()),
		Args: []string{
			"--webhooks=false", "--monitor-retry-interval=2s",
			"--must-gather-bind-address=" + env.FreeAddress(t), "--must-gather-folder=" + t.TempDir(),
		},
	}}
}

const (
	// gated has the default timeout, so that a busy machine cannot make the gate reject a good change.
	gated = "rolloutGate: {}"
	// quickGate is only for tests that wait for the gate's timeout to expire, or that hold up a rollout to show
	// that the timeout does not run meanwhile.
	quickGate = "rolloutGate: {timeoutSeconds: 2}"

	management  = "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"
	missingFile = "crypto\n certificate partner cert:///missing.pem\nexit\n"
	newEnv      = `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`

	updateRevision = ".status.updateRevision"
	podRevision    = ".metadata.labels.controller-revision-hash"
)

// service is the DataPowerService gw with the domain shop.
type service struct {
	*env.Env
	// served has the revisions of which a pod has ever been ready.
	served sync.Map
}

// start runs a test in parallel, with three ready gateways unless the spec says otherwise.
func start(t *testing.T, namespace string, spec ...string) *service {
	t.Helper()
	t.Parallel()
	s := create(shared.In(t, namespace), spec...)
	s.Ready("gw")
	s.Eventually("the first revision has a name", func() bool { return s.desired() != "" })
	return s
}

func create(e *env.Env, spec ...string) *service {
	e.Helper()
	s := &service{Env: e}
	pods, err := env.Client(e, e.Config).Watch(e.Context(), &corev1.PodList{}, client.InNamespace(e.Namespace),
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	require.NoError(e, err)
	go func() {
		for event := range pods.ResultChan() {
			if pod, is := event.Object.(*corev1.Pod); is {
				if ready, _ := gatewaypod.Ready(pod); ready {
					s.served.Store(pod.Labels["controller-revision-hash"], true)
				}
			}
		}
	}()
	const configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {a.cfg: %q}}\n---\n"
	s.Apply("---\n" + fmt.Sprintf(configMap+configMap, "management", management, "shop", config.WebService("web", 8080)) +
		env.Service("gw", append([]string{
			"replicas: 3", "domains: [{name: default, dpApp: {config: [management]}}, {name: shop, dpApp: {config: [shop]}}]",
		}, spec...)...))
	s.There("dpm/gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
	return s
}

// statefulSet reads the StatefulSet. It is empty while there is none.
func (s *service) statefulSet() *appsv1.StatefulSet {
	s.Helper()
	set := &appsv1.StatefulSet{}
	err := s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw"}, set)
	require.NoError(s, client.IgnoreNotFound(err))
	return set
}

// desired returns the revision that the rollout is heading for. It waits until Kubernetes has named that revision,
// which may happen after the service is Ready.
func (s *service) desired() (name string) {
	s.Helper()
	s.Eventually("the desired revision has a name", func() bool { name = s.desiredIfNamed(); return name != "" })
	return name
}

func (s *service) desiredIfNamed() string {
	s.Helper()
	set := s.statefulSet()
	if plan := rolloutstate.PlanOf(set); plan.State != "" {
		return plan.Desired
	}
	if set.Status.ObservedGeneration != set.Generation {
		return ""
	}
	return set.Status.UpdateRevision
}

// change patches an object and returns the revision that follows.
func (s *service) change(object, patch string) string {
	s.Helper()
	before, after := s.desired(), ""
	s.Patch(object, patch)
	s.Eventually("the desired revision changes", func() bool {
		after = s.desired()
		return after != "" && after != before
	})
	return after
}

// edit writes a file of a ConfigMap and returns the revision that follows.
func (s *service) edit(configMap, key, commands string) string {
	s.Helper()
	return s.change("configmap/"+configMap, fmt.Sprintf(`{"data":{%q:%q}}`, key, commands))
}

// runs waits until all pods are ready with a revision.
func (s *service) runs(revision string) {
	s.Helper()
	replicas := s.Field("statefulset/gw", ".spec.replicas")
	s.Becomes("statefulset/gw", "{.status.currentRevision} {.status.currentReplicas} {.status.readyReplicas}",
		revision+" "+replicas+" "+replicas)
}

// rejects waits until a revision is rejected and all pods have the previous one again.
func (s *service) rejects(revision, previous, reason string, cause ...string) {
	s.Helper()
	s.Says("dpr/"+revision, "Progressing", "False "+reason, cause...)
	s.runs(previous)
	s.Says("dp/gw", "Ready", "False", append(cause, "updated: 0/", "the rollout is stopped")...)
	s.Says("dp/gw", "Warning", "True", append(cause, "rollout undo")...)
	_, served := s.served.Load(revision)
	assert.False(s, served, "a pod of the rejected revision was ready")
	_, served = s.served.Load(previous)
	assert.True(s, served, "the watch sees ready pods")
}

// retriesObjects waits until the rollout gate has found objects of a canary down.
func (s *service) retriesObjects(canary string) {
	s.Helper()
	s.Becomes("dp/gw", "{.status.canary.pod} {.status.canary.checks[*].result}", canary+" Retrying")
}

func (s *service) accept(revision string) {
	s.Helper()
	s.Patch("dp/gw", fmt.Sprintf(`{"metadata":{"annotations":{"datapower.ibm.com/accept-revision":%q}}}`, revision))
}

// uids identifies objects.
func (s *service) uids(objects ...string) []string {
	s.Helper()
	var found []string
	for _, object := range objects {
		found = append(found, string(s.There(object).GetUID()))
	}
	return found
}
