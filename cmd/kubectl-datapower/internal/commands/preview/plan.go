// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/internal/guard"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// planWorkers is the number of services that are planned at the same time.
const planWorkers = 4

// planner makes the rows.
type planner struct {
	Previewer
	guard  *guard.Guard
	isMove bool
	// hasNewValues is true if other chart values are planned. installed then has the values that are in force.
	hasNewValues bool
	installed    *chart.Chart
	objects      overlay
	// filesByKey has the last object of each name among the files.
	filesByKey map[fileKey]*unstructured.Unstructured
	// inputs has the results of [planner.sharedInput].
	inputs *sync.Map
	// linting protects the positions in the files, which are parsed at their first use.
	linting *sync.Mutex
	remarks *remarks
}

// newPlanner reads the files, connects to the cluster, and loads the chart.
func newPlanner(ctx context.Context, o cli.Options, flags planFlags) (p planner, err error) {
	p = planner{
		Previewer: Previewer{Warnings: io.Discard, applyFlags: flags.apply}, remarks: newRemarks(),
		linting: &sync.Mutex{}, isMove: flags.isMove,
	}
	p.Files, err = readPlanned(flags, o.In)
	if err != nil {
		return p, err
	}
	if err := p.connect(ctx, o, flags.operator); err != nil {
		return p, err
	}
	if err := p.loadChart(flags.renderFlags); err != nil {
		return p, err
	}
	p.guard, err = guard.New(p.Chart.Service)
	return p, err
}

// begin checks the files, and returns the planner for one report. The planner has no object of an earlier report.
func (p planner) begin(ctx context.Context) (planner, error) {
	if err := p.checkKinds(); err != nil {
		return p, err
	}
	p.remarks = p.remarks.clone()
	p.inputs = &sync.Map{}
	p.objects = overlay{files: p.placedFiles(), cluster: &sharedLists{Client: p.Client}}
	p.filesByKey = map[fileKey]*unstructured.Unstructured{}
	for _, file := range p.objects.files {
		p.filesByKey[keyOf(file)] = file
	}
	p.newNamespaces = p.findNewNamespaces(ctx)
	return p, p.tryChartValues(ctx)
}

// forOneService returns a planner that reads each object once.
func (p planner) forOneService() planner {
	p.Client = &serviceCache{Client: p.objects.cluster}
	p.objects.cluster = p.Client
	return p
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
			p := p.forOneService()
			c, err := p.changeOf(ctx, s)
			switch {
			case err != nil:
				rows[i].Forecast = forecastOf(ctx, err)
			case onlyAffected && s.file == nil && !p.mayUseFiles(c.live):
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
	if s.file == nil {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(chart.Kind)
		err := p.Client.Get(ctx, s.key, live)
		return Change{live: live, resource: live, method: dryrun.MethodOf(live, nil)}, err
	}
	p.remarks.cover(s.file)
	if p.newNamespaces.Has(s.key.Namespace) {
		stored, err := p.admitLocally(s.file)
		return Change{resource: stored}, err
	}
	c, err := p.admitInCluster(ctx, s.file)
	p.remarks.assume(c.assumption)
	return c, err
}

func (p planner) rowOf(ctx context.Context, c Change) row {
	r := row{Forecast: p.forecastOfApply(ctx, c), chart: deployedChart(c.resource), isNew: c.live == nil}
	if p.installed != nil {
		r.Keeps = keptFields(c.resource, p.installed.Service, p.Chart.Service)
	}
	return r
}

func deployedChart(service *unstructured.Unstructured) string {
	name, _, _ := unstructured.NestedString(service.Object, "status", "deployedRelease", "chart")
	return name
}

// forecastOfApply plans all writes of the files that concern a service.
func (p planner) forecastOfApply(ctx context.Context, c Change) datapowerservice.Forecast {
	inputs, err := p.inputsOf(ctx, c)
	if errors.Is(err, errEncrypted) && c.live == nil { // A new service has no clients that could be harmed.
		p.remarks.skip("the configuration of the new %s, because it needs an encrypted file", keyOf(c.resource))
		return datapowerservice.Forecast{Effect: forecast.Update, Cause: "creates the gateways"}
	}
	if err != nil {
		return forecastOf(ctx, err)
	}
	p.readAhead(ctx, c.resource)
	final := p.forecast(ctx, c, p.objects.with(inputs...))
	if final.Effect == forecast.Unknown {
		return final
	}
	if err := p.testDefaultValues(ctx, c); err != nil {
		return withUnknown(final, forecastOf(ctx, err))
	}
	final = p.withMissingIngressSecrets(ctx, c, final)
	final = p.withHeldBackFields(ctx, c, inputs, final)
	final = p.inAnyOrder(ctx, c, inputs, final)
	return p.withDriftKept(ctx, c, inputs, final)
}

// forecast plans one reconcile, in which the operator sees these objects.
func (p planner) forecast(ctx context.Context, c Change, objects overlay) datapowerservice.Forecast {
	in, err := p.inputOf(ctx, c, objects)
	if err != nil {
		return forecastOf(ctx, err)
	}
	result := datapowerservice.Plan(ctx, in)
	for _, unchecked := range result.Unchecked {
		p.remarks.skip("%s", unchecked)
	}
	return result
}

func forecastOf(ctx context.Context, failure error) datapowerservice.Forecast {
	return datapowerservice.Plan(ctx, datapowerservice.PlanInput{Failure: failure})
}

func (p planner) inputOf(ctx context.Context, c Change, objects overlay) (datapowerservice.PlanInput, error) {
	objects, err := p.withDefaultMonitor(ctx, c, p.withLiveInputs(ctx, c, objects))
	return datapowerservice.PlanInput{
		Resource: c.resource, Config: p.Chart.Service, Cluster: objects, Validate: p.guard.Validate,
		Writer: p.writerOf(c.resource), IsMove: p.isMove,
		Render: func(values, settings map[string]any) ([]*unstructured.Unstructured, error) {
			return p.render(ctx, c, values, settings)
		},
		Deleted: func([]*unstructured.Unstructured) ([]metav1.PartialObjectMetadata, error) {
			existing, forbidden, err := p.existing(ctx, objects.cluster, c.resource)
			for _, kind := range forbidden {
				if kind == "Service" || kind == "Ingress" || strings.HasSuffix(kind, "Route") { // Clients use these.
					p.remarks.skip("deletions of the kind %s, because you may not list that kind", kind)
				}
			}
			return existing, err
		},
	}, err
}

// readAhead fills the cache with the rendered objects of a service, several at a time, because the operator's code
// reads one after the other. That code reports the errors.
func (p planner) readAhead(ctx context.Context, service *unstructured.Unstructured) {
	objects, _, _ := p.existing(ctx, p.Client, service)
	_, _ = cli.ReadEach(objects, func(object metav1.PartialObjectMetadata) (any, error) {
		live := &unstructured.Unstructured{}
		live.SetGroupVersionKind(object.GroupVersionKind())
		return nil, p.Client.Get(ctx, client.ObjectKeyFromObject(&object), live)
	})
}
