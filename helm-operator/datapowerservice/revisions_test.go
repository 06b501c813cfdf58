package datapowerservice_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/kubernetes/scheme"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var errCrashed = errors.New("the operator crashed")

// files are the data of objects.
type files map[revision.Ref]map[string][]byte

// namespace has one service with the real store and chart, a fake API server and a model of the StatefulSet controller.
type namespace struct {
	testing.TB
	api   client.WithWatch
	chart *render.Chart
	cr    *unstructured.Unstructured

	kind          kind.Kind
	reader        *references.Reader
	reads, writes int
	// crashAt is the number of the last write that takes effect, 0 for none.
	crashAt int
	// warnings and events are those of the last reconcile.
	warnings []string
	events   []kind.Event

	status    appsv1.StatefulSetStatus
	templates map[string]corev1.PodTemplateSpec // by revision
	rollouts  int64
	pods      [2]string        // their revisions
	started   map[string]files // by revision
}

func newNamespace(t testing.TB) *namespace {
	t.Helper()
	chart, err := render.Load("../../helm-charts/datapowerservice")
	require.NoError(t, err)
	tracker := clienttesting.NewObjectTracker(scheme.Scheme, scheme.Codecs.UniversalDecoder())
	n := &namespace{
		TB: t, chart: chart, api: fake.NewClientBuilder().WithObjectTracker(tracker).Build(),
		templates: map[string]corev1.PodTemplateSpec{}, started: map[string]files{},
	}
	n.put(&corev1.Secret{ObjectMeta: named("gw-hash-key"), Data: map[string][]byte{"key": []byte("fixed")}})
	for _, name := range []string{"admin", "ops", "shop"} {
		n.edit(name, "first")
	}
	n.specify([]string{"admin"}, []string{"shop"})
	n.restart()
	return n
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: "prod", Name: name, UID: uuid.NewUUID(), Labels: map[string]string{datapower.ServiceLabel: "gw"}}
}

func (n *namespace) remove(object client.Object) {
	require.NoError(n, client.IgnoreNotFound(n.api.Delete(n.Context(), object)))
}

func (n *namespace) put(object client.Object) {
	n.remove(object)
	object.SetResourceVersion("")
	require.NoError(n, n.api.Create(n.Context(), object))
}

// edit writes the Secret and the ConfigMap that the user and the domain of this name refer to.
func (n *namespace) edit(name, text string) {
	n.put(&corev1.Secret{ObjectMeta: named(name), Data: map[string][]byte{"password": []byte(text)}})
	n.put(&corev1.ConfigMap{ObjectMeta: named(name), Data: map[string]string{"a.cfg": "# " + text}})
}

func (n *namespace) specify(users, domains []string, more ...string) {
	spec := append([]string{"license: {accept: true, use: developers}", "version: 10.6-lts"}, more...)
	spec = append(spec, "users:")
	for _, name := range users {
		spec = append(spec, fmt.Sprintf("- {name: %s, passwordSecret: %[1]s, accessLevel: privileged}", name))
	}
	spec = append(spec, "domains:")
	for _, name := range domains {
		spec = append(spec, fmt.Sprintf("- {name: %s, dpApp: {config: [%[1]s]}, certs: [{certType: usrcerts, secret: %[1]s}]}", name))
	}
	n.cr = service(n, strings.Join(spec, "\n"))
}

// restart starts a new process of the operator.
func (n *namespace) restart() {
	n.reads, n.writes, n.crashAt = 0, 0, 0
	written := func(err error) error {
		if n.writes++; n.writes == n.crashAt {
			return errCrashed
		}
		return err
	}
	live := interceptor.NewClient(n.api, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			n.reads++
			return c.Get(ctx, key, o)
		},
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			o.SetUID(uuid.NewUUID())
			return written(c.Create(ctx, o))
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.DeleteOption) error {
			return written(c.Delete(ctx, o))
		},
	})
	settings, err := config.NewService(n.chart.Values(), nil, nil)
	require.NoError(n, err)
	n.kind = n.newKind(live, settings)
	n.reader = references.NewReader(n.api, live)
}

// inputsOnly is a cluster without monitors and budgets.
type inputsOnly struct{ *references.Reader }

func (inputsOnly) Get(context.Context, kind.Reference, string) (*unstructured.Unstructured, error) {
	return nil, nil
}

func (inputsOnly) List(context.Context, schema.GroupVersionKind, string) ([]unstructured.Unstructured, error) {
	return nil, nil
}

// reconcile takes the steps of a run that concern the stored objects.
func (n *namespace) reconcile() error {
	run := n.begin()
	defer func() { n.reader.Release(); n.warnings = run.Finish() }()
	operator, blocked := run.Values(n.Context())
	if blocked == nil {
		if err := run.Write(n.Context(), exists); err != nil {
			return err
		}
		all := maps.Clone(n.cr.Object["spec"].(map[string]any))
		all[kind.ValuesKey] = operator
		result, err := n.chart.Render(render.Request{Name: "gw", Namespace: "prod", Values: all, Capabilities: &chartutil.Capabilities{
			KubeVersion: chartutil.KubeVersion{Version: "v1.37.0"},
		}})
		require.NoError(n, err)
		at := slices.IndexFunc(result.Objects, func(u *unstructured.Unstructured) bool { return u.GetKind() == "StatefulSet" })
		var set appsv1.StatefulSet
		require.NoError(n, runtime.DefaultUnstructuredConverter.FromUnstructured(result.Objects[at].Object, &set))
		n.applyTemplate(set.Spec.Template)
	}
	events, err := run.Prune(n.Context(), exists, false)
	n.events = events
	return cmp.Or(err, blocked)
}

func (n *namespace) applyTemplate(template corev1.PodTemplateSpec) {
	text, err := json.Marshal(appsv1.StatefulSet{Spec: appsv1.StatefulSetSpec{Template: template}})
	require.NoError(n, err)
	name := datapower.ShortHash(string(text))
	if name == n.status.UpdateRevision {
		return
	}
	n.rollouts++
	history := &appsv1.ControllerRevision{ObjectMeta: named(name), Revision: n.rollouts, Data: runtime.RawExtension{Raw: text}}
	history.OwnerReferences = []metav1.OwnerReference{{UID: "uid-set", Controller: new(true)}}
	n.put(history)
	n.templates[name], n.status.UpdateRevision, n.status.CurrentRevision = template, name, cmp.Or(n.status.CurrentRevision, name)
	if n.started[name] == nil {
		n.started[name] = n.mounted(name)
	}
	n.writeStatus()
}

func (n *namespace) writeStatus() {
	set := &appsv1.StatefulSet{ObjectMeta: named("gw"), Status: n.status}
	set.UID, set.Spec.Template = "uid-set", n.templates[n.status.UpdateRevision]
	n.put(set)
}

// replace deletes a pod, and creates it from a revision unless that is "".
func (n *namespace) replace(ordinal int, from string) {
	pod := &corev1.Pod{ObjectMeta: named(fmt.Sprint("gw-", ordinal)), Spec: n.templates[from].Spec}
	pod.Annotations, pod.Labels[appsv1.ControllerRevisionHashLabelKey] = n.templates[from].Annotations, from
	if n.remove(pod); from != "" {
		n.put(pod)
	}
	if n.pods[ordinal] = from; n.pods[0] == n.status.UpdateRevision && n.pods[1] == n.status.UpdateRevision {
		n.status.CurrentRevision = from
		n.writeStatus()
	}
}

// rollOut brings the present inputs to all pods.
func (n *namespace) rollOut() error {
	if err := n.reconcile(); err != nil {
		return err
	}
	n.replace(1, n.status.UpdateRevision)
	n.replace(0, n.status.UpdateRevision)
	return n.reconcile()
}

// stored returns the objects that the operator wrote.
func (n *namespace) stored() files {
	secrets, configMaps, found := &corev1.SecretList{}, &corev1.ConfigMapList{}, files{}
	require.NoError(n, n.api.List(n.Context(), secrets, client.HasLabels{apply.OwnerUIDLabel}))
	require.NoError(n, n.api.List(n.Context(), configMaps, client.HasLabels{apply.OwnerUIDLabel}))
	for _, s := range secrets.Items {
		found[revision.Ref{Kind: revision.Secret, Name: s.Name}] = s.Data
	}
	for _, c := range configMaps.Items {
		found[revision.Ref{Kind: revision.ConfigMap, Name: c.Name}] = revision.DataOf(&c)
	}
	return found
}

// mounted returns what a container of a revision would start from now.
func (n *namespace) mounted(name string) files {
	template, stored, found := n.templates[name], n.stored(), files{}
	for _, ref := range revision.NamedBy(template.Annotations, &template.Spec) {
		require.Contains(n, slices.Collect(maps.Keys(stored)), ref)
		found[ref] = stored[ref]
	}
	return found
}

// change does something that users, Kubernetes or a crash can do.
func (n *namespace) change(random *rand.Rand) {
	some := func() []string {
		names := []string{"admin", "ops", "shop"}
		random.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		return names[:1+random.IntN(len(names))]
	}
	switch random.IntN(12) {
	case 0, 1:
		n.specify(some(), some())
	case 2, 3, 4:
		n.edit(some()[0], []string{"first", "second", "third", "fourth", ""}[random.IntN(5)])
	case 5:
		n.remove(&corev1.ConfigMap{ObjectMeta: named(some()[0])})
	case 6:
		n.replace(random.IntN(2), "")
	case 7: // below the partition
		n.replace(random.IntN(2), n.status.CurrentRevision)
	case 8:
		n.crashAt = n.writes + 1 + random.IntN(4)
	default:
		n.replace(random.IntN(2), n.status.UpdateRevision)
	}
}

func TestRevisionsCostNoRequestWhenIdleAndNoWriteAtARestart(t *testing.T) {
	n := newNamespace(t)
	n.specify([]string{"admin"}, []string{"shop"}, "env: [{name: A, valueFrom: {secretKeyRef: {name: admin, key: password}}}]")
	require.NoError(t, n.rollOut())
	assert.Equal(t, 4, n.reads, "three inputs and the key, once each")
	n.edit("shop", "second")
	require.NoError(t, n.rollOut())
	n.restart()
	require.NoError(t, n.reconcile())
	n.reads = 0
	n.cr.Object["spec"].(map[string]any)["replicas"] = int64(5)
	require.NoError(t, n.reconcile())
	assert.Zero(t, n.reads)
	assert.Zero(t, n.writes)
}

func TestPodsWithoutARevisionKeepTheirConfigMapsUntilTheyAreReplaced(t *testing.T) {
	n := newNamespace(t)
	var template corev1.PodTemplateSpec
	for _, name := range []string{"gw-init", "gw-user-commands"} {
		plan := &corev1.ConfigMap{ObjectMeta: named(name), Data: map[string]string{"user.0": name}}
		plan.Labels[apply.OwnerUIDLabel], plan.OwnerReferences = "uid-gw", []metav1.OwnerReference{apply.OwnerOf(n.cr).Reference()}
		n.put(plan)
		template.Spec.Volumes = append(template.Spec.Volumes, corev1.Volume{VolumeSource: corev1.VolumeSource{
			ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: name}},
		}})
	}
	n.applyTemplate(template)
	old := n.status.UpdateRevision
	n.replace(0, old)
	require.NoError(t, n.reconcile())
	assert.Equal(t, n.started[old], n.mounted(old))
	require.NoError(t, n.rollOut())
	assert.Equal(t, n.mounted(n.status.UpdateRevision), n.stored())
}

func TestAServiceKeepsTheUserThatWroteItsVolumes(t *testing.T) {
	n := newNamespace(t)
	n.specify([]string{"admin"}, nil, "storage: [{type: persistent, path: /a, size: 1Gi}]")
	user := func() int64 {
		require.NoError(t, n.reconcile())
		return *n.templates[n.status.UpdateRevision].Spec.SecurityContext.RunAsUser
	}
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: named("storage-a-gw-0")}
	n.put(claim)
	assert.EqualValues(t, 1000, user(), "a new service")

	plan := &corev1.ConfigMap{ObjectMeta: named("gw-init")}
	n.put(plan)
	n.applyTemplate(corev1.PodTemplateSpec{Spec: corev1.PodSpec{SecurityContext: &corev1.PodSecurityContext{RunAsUser: new(int64(101))}}})
	assert.EqualValues(t, 101, user(), "after an upgrade")

	n.remove(plan)
	n.remove(&appsv1.StatefulSet{ObjectMeta: named("gw")})
	n.restart()
	assert.EqualValues(t, 101, user(), "after a hibernation")

	claim.Labels["datapower.ibm.com/volume-user"] = "1000"
	n.put(claim)
	assert.EqualValues(t, 1000, user(), "after the files were handed over")
}

func TestAnErrorNamesObjectKeyAndField(t *testing.T) {
	n := newNamespace(t)
	n.edit("admin", "")
	assert.Regexp(t, `^Secret admin, key password: .* \(spec.users\[0\].passwordSecret\)$`, n.reconcile())
}

func TestEveryVariableIsCheckedAndOnlyItsKeyIsCopied(t *testing.T) {
	n := newNamespace(t)
	n.put(&corev1.Secret{ObjectMeta: named("env"), Data: map[string][]byte{
		"a": []byte("1"), "binary": {0}, "large": []byte(strings.Repeat("x", 128<<10-len("B="))),
	}})
	second := func(selector string) error {
		n.specify([]string{"admin"}, nil, "env:", "- {name: A, valueFrom: {secretKeyRef: {name: env, key: a}}}",
			"- {name: B, valueFrom: {secretKeyRef: {name: env, "+selector+"}}}")
		return n.reconcile()
	}
	require.ErrorContains(t, second("key: b"), `Secret "env" has no key "b" (spec.env[1].valueFrom.secretKeyRef)`)
	require.ErrorContains(t, second("key: binary"), `Secret "env", key "binary": a variable must be UTF-8`)
	require.ErrorContains(t, second("key: large"), `Secret "env", key "large": Linux starts no program`)
	require.Empty(t, n.stored())
	require.NoError(t, second("key: b, optional: true"))
	assert.Contains(t, slices.Collect(maps.Values(n.stored())), map[string][]byte{"a": []byte("1")})
}

// addLargeDomain adds a domain with so many MiB of incompressible files.
func (n *namespace) addLargeDomain(size int) {
	random := rand.NewChaCha8([32]byte{})
	var names []any
	for i := range size {
		name, data := fmt.Sprint("large-", i), make([]byte, 1<<20)
		_, _ = random.Read(data)
		n.put(&corev1.ConfigMap{ObjectMeta: named(name), BinaryData: map[string][]byte{name + ".bin": data}})
		names = append(names, name)
	}
	spec := n.cr.Object["spec"].(map[string]any)
	spec["domains"] = append(spec["domains"].([]any), map[string]any{"name": "large", "dpApp": map[string]any{"local": names}})
}

func TestTooMuchInputIsRefusedByName(t *testing.T) {
	n := complete(t)
	c := cluster{sizes: map[string]int{"web-config": revision.MaxInputSize - 1000, "web-local": 1000}}
	assert.Contains(t, n.blockedIn(c), `"web-local" the Secrets and ConfigMaps of the service exceed 32 MiB`)
}

// BenchmarkRevision reads and assembles the inputs of a service. It includes the fake API server's work.
func BenchmarkRevision(b *testing.B) {
	for _, size := range []int{2, 10, 20} {
		b.Run(fmt.Sprint(size, "MiB"), func(b *testing.B) {
			n := newNamespace(b)
			n.addLargeDomain(size)
			b.SetBytes(int64(size) << 20)
			b.ReportAllocs()
			for b.Loop() {
				n.restart()
				_, err := n.begin().Values(b.Context())
				require.NoError(b, err)
			}
		})
	}
}
