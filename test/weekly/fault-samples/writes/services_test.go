// SPDX-License-Identifier: Apache-2.0

//go:build slow

package writes_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/faultcases"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

// serviceName is the name of all services. Each service has a namespace of its own.
const serviceName = "gw"

// variant names one of two specs. A variant shows in the pod template as the variable VARIANT, and in the gateway's
// files as a domain of the same name.
type variant string

const (
	original variant = "original"
	changed  variant = "changed"
)

// fields returns the fields of the spec that differ between the variants, as JSON.
func (v variant) fields() string {
	return fmt.Sprintf(`{"env": [{"name": "VARIANT", "value": %[1]q}],
		"domains": [{"name": "default", "dpApp": {"config": ["management"]}}, {"name": %[1]q}]}`, v)
}

const managementConfigMap = `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: management},
 data: {a.cfg: "rest-mgmt\n admin-state enabled\n local-address 0.0.0.0 5554\nexit\n"}}
---
`

// testbed is a cluster with simulated gateways, and an operator whose helm-operator writes through an injector.
type testbed struct {
	*env.Env
	injector *injector
	fleet    *gateway.Fleet
	// cached spares the API server the polling of many services.
	cached       client.Reader
	helmOperator env.Command
	services     []*service
}

func newTestbed(t *testing.T) *testbed {
	nodes := 8
	if faultcases.Full() {
		nodes = 32 // A node has room for 64 gateways, and the full run starts about 800.
	}
	e := env.New(t, cluster.Options{Nodes: nodes})
	b := &testbed{Env: e, injector: &injector{namespaces: map[string]*traffic{}}}
	b.fleet = fleettest.Start(t, e.Config, gateway.FleetOptions{})
	b.helmOperator = env.Command{Program: "helm-operator", User: env.Operator,
		Kubeconfig: e.Intercept(b.injector.handle)}
	e.Start(b.helmOperator)
	e.Start(env.Command{Program: "sidecar", Env: env.GatewayProxy(b.fleet.ProxyURL().String()), Args: []string{
		"--webhooks=false", "--monitor-retry-interval=2s",
		"--must-gather-bind-address=" + env.FreeAddress(t), "--must-gather-folder=" + t.TempDir(),
	}})
	informers, err := cache.New(e.Config, cache.Options{
		Scheme: e.Kube.Scheme(), DefaultUnsafeDisableDeepCopy: new(true),
	})
	require.NoError(t, err)
	go func() { _ = informers.Start(t.Context()) }() // A cache that has not started fails each read.
	require.True(t, informers.WaitForCacheSync(t.Context()))
	b.cached = informers
	return b
}

// service is the DataPowerService of one test case.
type service struct {
	*env.Env
	bed  *testbed
	name string
	// spec has the fields that both variants share.
	spec string
	// current and generation describe the present spec. The generation is 0 before the service exists.
	current    variant
	generation int64
	// step is called repeatedly. It may act, and returns nil once the service has reached the goal of the phase.
	step func() error
	// failure is why the case has failed. A failed case takes no part in later phases.
	failure error
}

// add prepares the namespace of a service. The first call of [service.set] creates the service itself.
func (b *testbed) add(name, spec string) *service {
	s := &service{Env: b.At(fmt.Sprint("case-", len(b.services))), bed: b, name: name, spec: spec}
	s.step = func() error { return nil }
	b.services = append(b.services, s)
	b.injector.arm(s.Namespace, fault{})
	require.NoError(b, b.Kube.Create(b.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.Namespace}}))
	return s
}

// set creates or changes the service.
func (s *service) set(v variant) {
	if s.generation == 0 {
		for _, object := range env.Objects(s, managementConfigMap+env.Service(serviceName, s.spec, v.fields())) {
			object.SetNamespace(s.Namespace)
			require.NoError(s, s.Kube.Create(s.Context(), object))
		}
	} else {
		s.Patch("dp/"+serviceName, `{"spec": `+v.fields()+"}")
	}
	s.current, s.generation = v, s.Get("dp/"+serviceName).GetGeneration()
}

const (
	// pollInterval is the time between two steps of a service.
	pollInterval = 400 * time.Millisecond
	// progressTimeout is longer than the operator's longest delay between two retries of an error.
	progressTimeout = 90 * time.Second
)

// run steps all services until each has reached its goal and the helm-operator is idle. If no further service reaches
// its goal for a long time, the remaining services fail.
func (b *testbed) run(phase string) {
	begin, progress := time.Now(), time.Now()
	fewest, requests, idleRounds := len(b.services)+1, 0, 0
	for {
		time.Sleep(pollInterval)
		env.RequireHealthy(b)
		b.Get("namespace/default") // On a busy machine this request is slow, so a slow operator does not seem idle.
		idleRounds++
		if now := b.injector.requestCount(); now != requests {
			requests, idleRounds = now, 0
		}
		unfinished := b.stepAll()
		if len(unfinished) < fewest {
			fewest, progress = len(unfinished), time.Now()
		}
		isOverdue := time.Since(progress) > progressTimeout
		switch {
		case len(unfinished) == 0 && idleRounds > int(env.Quiet/pollInterval):
			b.Logf("%s: %s, %d requests so far", phase, time.Since(begin).Round(time.Second), requests)
			return
		case isOverdue && len(unfinished) == 0:
			b.Fatalf("%s: the helm-operator does not become idle", phase)
		case isOverdue:
			for s, err := range unfinished {
				s.failure = fmt.Errorf("%s, in namespace %s: %w", phase, s.Namespace, err)
			}
			progress = time.Now()
		}
	}
}

// stepAll returns the services that have not reached their goal, with the reason.
func (b *testbed) stepAll() map[*service]error {
	unfinished := map[*service]error{}
	for _, s := range b.services {
		if s.failure != nil {
			continue
		}
		if err := s.step(); err != nil {
			unfinished[s] = err
		}
	}
	return unfinished
}

// read reads an object of the service's namespace from the cache. The object must not be changed.
func (s *service) read(name string, into client.Object) error {
	return s.bed.cached.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: name}, into)
}

// runsCurrentSpec returns all differences between the cluster and the present spec. The StatefulSet and the record
// must agree with the spec too, because later pods are created from them.
func (s *service) runsCurrentSpec() error {
	set, resource := &appsv1.StatefulSet{}, &v1beta3.DataPowerService{}
	if err := errors.Join(s.read(serviceName, resource), s.read(serviceName, set)); err != nil {
		return err
	}
	errs := []error{
		s.checkConditions(resource),
		s.checkTemplate("the StatefulSet", set.Spec.Template.Annotations, &set.Spec.Template.Spec),
	}
	for ordinal := range *set.Spec.Replicas {
		errs = append(errs, s.checkPod(fmt.Sprintf("%s-%d", serviceName, ordinal)))
	}
	if err := errors.Join(errs...); err != nil {
		return fmt.Errorf("%w\nReady is %v", err,
			meta.FindStatusCondition(resource.Status.Conditions, datapower.ConditionReady))
	}
	return s.checkRecord()
}

// checkConditions requires the conditions to report success for the present generation.
func (s *service) checkConditions(resource *v1beta3.DataPowerService) error {
	conditions := resource.Status.Conditions
	for _, name := range []string{datapower.ConditionReady, datapower.ConditionDeployed} {
		c := meta.FindStatusCondition(conditions, name)
		if c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != s.generation {
			return fmt.Errorf("%s is not True for generation %d: %v", name, s.generation, c)
		}
	}
	for _, name := range []string{
		datapower.ConditionReleaseFailed, datapower.ConditionIrreconcilable, datapower.ConditionError,
		datapower.ConditionStalled, datapower.ConditionReconciling,
	} {
		if meta.IsStatusConditionTrue(conditions, name) {
			return fmt.Errorf("%s is True: %s", name, meta.FindStatusCondition(conditions, name).Message)
		}
	}
	return nil
}

func (s *service) checkPod(name string) error {
	pod := &corev1.Pod{}
	if err := s.read(name, pod); err != nil {
		return err
	}
	if err := s.checkTemplate("pod "+name, pod.Annotations, &pod.Spec); err != nil {
		return err
	}
	if ready, _ := gatewaypod.Ready(pod); !ready || pod.DeletionTimestamp != nil {
		return fmt.Errorf("pod %s is not ready", name)
	}
	running := s.bed.fleet.Instance(s.Namespace, name)
	if running == nil || running.Config().Domain(string(s.current)) == nil {
		return fmt.Errorf("the gateway of pod %s lacks the domain %s", name, s.current)
	}
	return nil
}

// checkTemplate requires the current variant, and all objects of the revision that a pod starts from.
func (s *service) checkTemplate(what string, annotations map[string]string, pod *corev1.PodSpec) error {
	if !slices.Contains(pod.Containers[0].Env, corev1.EnvVar{Name: "VARIANT", Value: string(s.current)}) {
		return fmt.Errorf("%s does not have the %s spec", what, s.current)
	}
	for _, ref := range revision.NamedBy(annotations, pod) {
		object := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: ref.Kind}}
		if err := s.read(ref.Name, object); err != nil {
			return fmt.Errorf("%s needs %s: %w", what, ref, err)
		}
	}
	return nil
}

func (s *service) checkRecord() error {
	key := client.ObjectKey{Namespace: s.Namespace, Name: serviceName}
	record, err := rolloutrecord.ReadRecord(s.Context(), s.bed.cached, key, "")
	if err != nil {
		return err
	}
	if record.Stable == nil || record.HasCandidate() {
		return errors.New("the desired revision of the record is not stable")
	}
	template, err := record.Stable.PodTemplate()
	if err != nil {
		return err
	}
	return s.checkTemplate("the record", template.Annotations, &template.Spec)
}
