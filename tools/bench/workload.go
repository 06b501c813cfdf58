package main

import (
	"errors"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// kind of the custom resources, see workload.yaml.
var kind = schema.GroupVersionKind{Group: "bench.example", Version: "v1", Kind: "Gateway"}

const spec = `{version: 10.6-lts, replicas: 1, license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC},
users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}], env: [{name: ROUND, value: %s}],
domains: [{name: shop, dpApp: {config: [shop]}}], expose: {ports: [{name: https, port: 9090}]}}`

// roundText is in the specs of a round, and in what is deployed for them.
func roundText(round int) string { return fmt.Sprintf("round-%d", round) }

func newResource(kind schema.GroupVersionKind) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	return u
}

// perNamespace is the number of custom resources that share a namespace, as in the namespaces of teams.
const perNamespace = 10

// createNamespaces creates the namespaces of n custom resources. first must be a multiple of perNamespace.
func (m *measurement) createNamespaces(first int) error {
	for i := first; i < first+m.n; i += perNamespace {
		if err := m.createNamespace(m.resource(i).GetNamespace()); err != nil {
			return fmt.Errorf("create namespace: %w", err)
		}
	}
	return nil
}

// createNamespace creates a namespace with the inputs that the spec names.
func (m *measurement) createNamespace(name string) error {
	return errors.Join(
		m.client.Create(m, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}),
		m.client.Create(m, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "admin-credentials"},
			StringData: map[string]string{"password": "change-me-please"},
		}),
		m.client.Create(m, &corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "shop"},
			Data:       map[string]string{"shop.cfg": "matching all\n  urlmatch *\nexit\n"},
		}),
	)
}

// resource is custom resource i.
func (m *measurement) resource(i int) *unstructured.Unstructured {
	u := newResource(kind)
	if m.program == product {
		u = newResource(v1beta3.GroupVersion.WithKind("DataPowerService"))
	}
	u.SetNamespace(fmt.Sprintf("team-%d", i/perNamespace))
	u.SetName(fmt.Sprintf("gateway-%d", i))
	return u
}

// each calls do for n custom resources, beginning with the number first.
func (m *measurement) each(first int, do func(*unstructured.Unstructured) error) error {
	var group errgroup.Group
	group.SetLimit(writers)
	for i := range m.n {
		group.Go(func() error { return do(m.resource(first + i)) })
	}
	return group.Wait()
}

func (m *measurement) create(u *unstructured.Unstructured) error {
	var desired map[string]any
	if err := yaml.Unmarshal(fmt.Appendf(nil, spec, roundText(m.round)), &desired); err != nil {
		return err
	}
	u.Object["spec"] = desired
	return m.client.Create(m, u)
}

// touch adds an annotation that means nothing.
func (m *measurement) touch(u *unstructured.Unstructured) error {
	return m.client.Patch(m, u, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"annotations":{"bench.example/touched":"yes"}}}`)))
}

func (m *measurement) change(u *unstructured.Unstructured) error {
	return m.setVariable(u, roundText(m.round))
}

// setVariable changes the environment variable of a custom resource.
func (m *measurement) setVariable(u *unstructured.Unstructured, value string) error {
	patch := fmt.Appendf(nil, `{"spec":{"env":[{"name":"ROUND","value":%q}]}}`, value)
	return m.client.Patch(m, u, client.RawPatch(types.MergePatchType, patch))
}

// hasVariable reports whether a StatefulSet has the value of [measurement.setVariable].
func hasVariable(set *appsv1.StatefulSet, value string) bool {
	variables := set.Spec.Template.Spec.Containers[0].Env
	return slices.ContainsFunc(variables, func(e corev1.EnvVar) bool { return e.Value == value })
}
