// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
)

// subject is a service to plan. file is nil if the service stays as it is.
type subject struct {
	key  client.ObjectKey
	file *unstructured.Unstructured
}

// subjects returns the services that the command line asks for, in the order of the output.
func (p planner) subjects(ctx context.Context, flags planFlags) ([]subject, error) {
	if flags.name != "" {
		return p.namedSubject(ctx, flags.name)
	}
	found, err := p.liveSubjects(ctx, flags.allNamespaces)
	if len(p.Files) > 0 && !flags.allNamespaces && apierrors.IsForbidden(err) {
		p.remarks.assume("no other service is affected, because you may not list services")
	} else if err != nil {
		return nil, fmt.Errorf("list the services: %w", err)
	}
	maps.Copy(found, p.fileSubjects())
	if p.hasNewValues && !flags.allNamespaces {
		if len(found) == 0 {
			return nil, fmt.Errorf("%w in namespace %s to plan the chart values for: add -A",
				cli.ErrNoService, p.Namespace)
		}
		p.remarks.skip("the effect of the chart values in other namespaces: add -A")
	}
	return sorted(found), nil
}

func sorted(subjects map[client.ObjectKey]subject) []subject {
	return slices.SortedFunc(maps.Values(subjects), func(a, b subject) int {
		return cmp.Or(cmp.Compare(a.key.Namespace, b.key.Namespace), cmp.Compare(a.key.Name, b.key.Name))
	})
}

// namedSubject prefers the service of the files, which may name its own namespace.
func (p planner) namedSubject(ctx context.Context, name string) ([]subject, error) {
	key := client.ObjectKey{Namespace: p.Namespace, Name: name}
	found := p.fileSubjects()
	if own, isInFiles := found[key]; isInFiles {
		return []subject{own}, nil
	}
	maps.DeleteFunc(found, func(other client.ObjectKey, _ subject) bool { return other.Name != name })
	_, err := cli.Clients{Objects: p.Client, Namespace: p.Namespace}.ReadService(ctx, name)
	if err == nil { // The files may also have inputs of this service.
		found[key] = subject{key: key}
	}
	if len(found) == 0 {
		return nil, err
	}
	return sorted(found), nil
}

func (p planner) fileSubjects() map[client.ObjectKey]subject {
	found := map[client.ObjectKey]subject{}
	for _, file := range p.Files {
		if chart.IsService(file.Unstructured) {
			key := client.ObjectKeyFromObject(file)
			found[key] = subject{key, file.Unstructured}
		}
	}
	return found
}

// liveSubjects returns the services in the namespaces that may be affected, as far as they can be listed.
func (p planner) liveSubjects(ctx context.Context, allNamespaces bool) (map[client.ObjectKey]subject, error) {
	namespaces := sets.New(p.Namespace)
	for _, file := range p.objects.files {
		namespaces.Insert(file.GetNamespace())
	}
	if allNamespaces {
		namespaces = sets.New(metav1.NamespaceAll)
	}
	found := map[client.ObjectKey]subject{}
	var failures error
	for _, namespace := range sets.List(namespaces) {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(chart.Kind.GroupVersion().WithKind(chart.Kind.Kind + "List"))
		failures = errors.Join(failures, p.Client.List(ctx, list, client.InNamespace(namespace)))
		for i := range list.Items {
			key := client.ObjectKeyFromObject(&list.Items[i])
			found[key] = subject{key: key}
		}
	}
	return found, failures
}

// placedFiles returns the objects of the files, each with a namespace. A Secret or ConfigMap without a namespace counts
// in the user's namespace, and in those of the services in the files.
func (p planner) placedFiles() (placed []*unstructured.Unstructured) {
	files := p.overlay().files
	namespaces := sets.New(p.Namespace)
	for key := range p.fileSubjects() {
		namespaces.Insert(key.Namespace)
	}
	for _, file := range files {
		if file.GetNamespace() != "" {
			placed = append(placed, file)
			continue
		}
		for namespace := range namespaces {
			inNamespace := file.DeepCopy()
			inNamespace.SetNamespace(namespace)
			placed = append(placed, inNamespace)
		}
	}
	return placed
}
