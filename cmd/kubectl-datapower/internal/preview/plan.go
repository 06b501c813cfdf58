// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/internal/guard"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// planWorkers is the number of services that are planned at the same time.
const planWorkers = 4

// newOwnerUID stands for the UID of a new service in dry runs, because an owner reference needs one.
const newOwnerUID = "00000000-0000-0000-0000-000000000000"

// row is the forecast for one service.
type row struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	datapowerservice.Forecast
	// Keeps lists the fields of the spec that keep their value, although the chart values change their default.
	Keeps []string `json:"keeps,omitempty"`

	// chart is the chart that the operator has deployed.
	chart string
}

// planner makes the rows.
type planner struct {
	Previewer
	guard *guard.Guard
	// installed has the chart values that are in force, if other values are planned. Otherwise it is nil.
	installed *chart.Chart
	objects   overlay
}

// subject is a service to plan. file is nil if the service stays as it is.
type subject struct {
	key  client.ObjectKey
	file *unstructured.Unstructured
}

// subjects returns the services of the files and of the given namespaces, in the order of the output.
func (p planner) subjects(ctx context.Context, namespaces []string) ([]subject, error) {
	found := map[string]subject{}
	var failures error
	for _, namespace := range namespaces {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(chart.Kind.GroupVersion().WithKind(chart.Kind.Kind + "List"))
		failures = errors.Join(failures, p.Client.List(ctx, list, client.InNamespace(namespace)))
		for i := range list.Items {
			key := client.ObjectKeyFromObject(&list.Items[i])
			found[key.String()] = subject{key: key}
		}
	}
	for _, file := range p.Files {
		if key := client.ObjectKeyFromObject(file); chart.IsService(file.Unstructured) {
			found[key.String()] = subject{key, file.Unstructured}
		}
	}
	return slices.SortedFunc(maps.Values(found), func(a, b subject) int {
		return cmp.Or(cmp.Compare(a.key.Namespace, b.key.Namespace), cmp.Compare(a.key.Name, b.key.Name))
	}), failures
}

// rows plans the subjects. With onlyAffected, it leaves out the services that use none of the files. done is called
// after each subject.
func (p planner) rows(ctx context.Context, subjects []subject, onlyAffected bool, done func()) []row {
	rows := make([]row, len(subjects))
	var workers errgroup.Group
	workers.SetLimit(planWorkers)
	for i, s := range subjects {
		workers.Go(func() error {
			defer done()
			c, err := p.changeOf(ctx, s)
			switch {
			case err != nil:
				rows[i].Forecast = datapowerservice.Plan(ctx, datapowerservice.PlanInput{Failure: err})
			case onlyAffected && s.file == nil && !p.usesFiles(c.live):
				return nil
			default:
				rows[i] = p.rowOf(ctx, c)
			}
			rows[i].Namespace, rows[i].Name = s.key.Namespace, s.key.Name
			return nil
		})
	}
	_ = workers.Wait() // An error becomes a row.
	return slices.DeleteFunc(rows, func(r row) bool { return r.Name == "" })
}

func (p planner) changeOf(ctx context.Context, s subject) (Change, error) {
	if s.file != nil {
		return p.admitInCluster(ctx, s.file)
	}
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(chart.Kind)
	err := p.Client.Get(ctx, s.key, live)
	return Change{live: live, resource: live}, err
}

// usesFiles reports whether the files have the monitor, a Secret or a ConfigMap of a service.
func (p planner) usesFiles(service *unstructured.Unstructured) bool {
	refs, err := datapowerservice.NewValues(p.Chart.Service).References(service)
	refs = append(refs, values.Reference{GroupVersionKind: datapowerservice.MonitorKind, Name: service.GetName()})
	return err != nil || slices.ContainsFunc(refs, func(ref values.Reference) bool {
		return p.objects.filesOf(ref.GroupKind(), service.GetNamespace())[ref.Name] != nil
	})
}

func (p planner) rowOf(ctx context.Context, c Change) (r row) {
	objects, err := p.withDefaultMonitor(ctx, c, p.objects)
	if err != nil {
		return row{Forecast: datapowerservice.Plan(ctx, datapowerservice.PlanInput{Failure: err})}
	}
	watch, owner := p.Chart.Watch(c.resource), apply.OwnerOf(c.resource)
	owner.UID = cmp.Or(owner.UID, newOwnerUID)
	// The operator ignores an invalid annotation too.
	ignored, _ := config.ParseIgnoreRules(c.resource.GetAnnotations()[reconciler.IgnoreDriftAnnotation])
	r.Forecast = datapowerservice.Plan(ctx, datapowerservice.PlanInput{
		Resource: c.resource, Config: p.Chart.Service, Cluster: objects, Validate: p.guard.Validate,
		Writer: apply.Writer{
			Client: p.Client, Owner: owner, PrunedManagers: watch.DriftManagers,
			Ignored: slices.Concat(watch.IgnoreDrift, ignored),
		},
		Render: func(values, settings map[string]any) ([]*unstructured.Unstructured, error) {
			return p.render(ctx, c, values, settings)
		},
		Deleted: func(rendered []*unstructured.Unstructured) ([]metav1.PartialObjectMetadata, error) {
			return p.pruned(ctx, objects.cluster, Change{Objects: rendered, live: c.resource, resource: c.resource})
		},
	})
	r.chart, _, _ = unstructured.NestedString(c.resource.Object, "status", "deployedRelease", "chart")
	if p.installed != nil {
		r.Keeps = keptFields(c.resource, p.installed.Service, p.Chart.Service)
	}
	return r
}
