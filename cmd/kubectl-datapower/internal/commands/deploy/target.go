// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/domainfiles"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// target is the service's namespace, and the objects that belong there.
type target struct {
	cli.Clients
	key     client.ObjectKey
	objects []object
	// service is one of the objects.
	service object
	// label is [project.label].
	label        string
	isServerSide bool
	options      cli.Options
	// countsScaling is true if the result of kubectl scale is a difference. Normally it is not, because scaling
	// replaces no release.
	countsScaling bool
}

// object is a copy of a built object, with its namespace.
type object struct {
	*unstructured.Unstructured
	mapping *meta.RESTMapping
}

// connect returns the clients for the namespace of the project's service.
func connect(o cli.Options, p project) (cli.Clients, error) {
	clients, err := o.Connect()
	if err != nil {
		return cli.Clients{}, err
	}
	named := ptr.Deref(o.Target.Flags.Namespace, "")
	clients.Namespace = cmp.Or(named, p.service.GetNamespace(), clients.Namespace)
	return clients.Discover()
}

// newTarget fails for an object that names another namespace than the service, or whose kind the cluster lacks.
func newTarget(o cli.Options, c cli.Clients, built []manifest.Object, p project, isServerSide bool) (target, error) {
	t := target{Clients: c, label: p.label, isServerSide: isServerSide, options: o}
	t.key = client.ObjectKey{Namespace: t.Namespace, Name: p.service.GetName()}
	for _, file := range built {
		placed, err := t.place(file)
		if err != nil {
			return target{}, fmt.Errorf("%s: %s %s: %w", file.Field("").File, file.GetKind(), file.GetName(), err)
		}
		t.objects = append(t.objects, placed)
		if chart.IsService(placed.Unstructured) {
			t.service = placed
		}
	}
	return t, nil
}

func (t target) place(file manifest.Object) (object, error) {
	kind := file.GroupVersionKind()
	mapping, err := t.Objects.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	switch {
	case meta.IsNoMatchError(err) && chart.IsService(file.Unstructured):
		return object{}, cli.NotInstalled(err)
	case meta.IsNoMatchError(err):
		return object{}, fmt.Errorf("%w: correct kind and apiVersion, or install the CRD", err)
	case err != nil:
		return object{}, err
	}
	placed := object{file.DeepCopy(), mapping}
	if mapping.Scope.Name() == meta.RESTScopeNameRoot {
		placed.SetNamespace("")
		return placed, nil
	}
	if differ(file.GetNamespace(), t.Namespace) {
		return object{}, fmt.Errorf("the object names the namespace %s, but the deployment is for %s: "+
			"give all objects and the flag --namespace the same namespace", file.GetNamespace(), t.Namespace)
	}
	placed.SetNamespace(t.Namespace)
	return placed, nil
}

// readLive returns nil if the cluster lacks the object.
func (t target) readLive(ctx context.Context, o object) (*unstructured.Unstructured, error) {
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(o.GroupVersionKind())
	switch err := t.Objects.Get(ctx, client.ObjectKeyFromObject(o), live); {
	case apierrors.IsNotFound(err):
		return nil, nil
	case err != nil:
		return nil, fmt.Errorf("read %s %s: %w", o.GetKind(), o.GetName(), err)
	}
	return live, nil
}

func isConfigMap(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == "v1" && u.GetKind() == v1beta3.KindConfigMap
}

// configMaps has the project's live ConfigMaps by their names.
type configMaps map[string]*corev1.ConfigMap

func (t target) listConfigMaps(ctx context.Context) (configMaps, error) {
	if t.label == "" {
		return configMaps{}, nil
	}
	list := &corev1.ConfigMapList{}
	err := t.Objects.List(ctx, list, client.InNamespace(t.Namespace), client.MatchingLabels{domainfiles.Label: t.label})
	if err != nil {
		return nil, fmt.Errorf("list the project's ConfigMaps: %w", err)
	}
	live := configMaps{}
	for i := range list.Items {
		live[list.Items[i].Name] = &list.Items[i]
	}
	return live, nil
}
