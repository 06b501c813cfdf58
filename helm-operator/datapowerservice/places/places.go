// SPDX-License-Identifier: Apache-2.0

// Package places limits how many services have an unfinished site change. The package rolloutstate explains the terms.
//
// The rollout record of a service stores its place, and the record's ConfigMap repeats the place in a label. So a new
// process counts the places from its cache, without reading any record. A tenant can edit that label, so the status of
// the service counts too. Once the process has written a record, only its memory of that record counts.
package places

import (
	"context"
	"fmt"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// These labels on the ConfigMap of a rollout record have the [rolloutstate.Place] of the service, and a hash of the
// chart values with which the record was written.
const placeLabel, valuesLabel = datapower.Group + "/site-change", datapower.Group + "/site-values"

// wakeCount is how many waiting services are reconciled for each free place. One of them may have been paused.
const wakeCount = 2

// Places grants the places. It is safe for concurrent use.
type Places struct {
	cached client.Reader
	limit  config.SiteLimit
	// values is the hash of the present chart values.
	values string

	// stored has the [rolloutstate.Place] of each service whose record this process has written or confirmed.
	stored sync.Map

	mutex sync.Mutex
	// granted are the services that got a place from this process. Their records may still lack that place.
	granted sets.Set[client.ObjectKey]
	// denied are the services to reconcile when a place becomes free.
	denied sets.Set[client.ObjectKey]
}

// New returns the places of a site. cached must have the services and the metadata of ConfigMaps.
func New(cached client.Reader, site *config.Service) *Places {
	return &Places{
		cached: cached, limit: site.SiteLimit(), values: datapower.ShortHash(fmt.Sprint(site.Values)),
		granted: sets.New[client.ObjectKey](), denied: sets.New[client.ObjectKey](),
	}
}

// AddLabels adds a place to the labels of a rollout record's ConfigMap.
func (p *Places) AddLabels(labels map[string]string, place rolloutstate.Place) {
	labels[placeLabel], labels[valuesLabel] = string(place), p.values
}

// Of returns the place of a service as it is counted. It sends no request.
//
// Nothing is rendered for a service that hibernates or whose reconciliation is paused, so no correction would free the
// place of that service. Its place therefore counts only until the chart values change.
func (p *Places) Of(ctx context.Context, service metav1.Object) (rolloutstate.Place, error) {
	stored, _ := p.stored.Load(client.ObjectKey{Namespace: service.GetNamespace(), Name: service.GetName()})
	if place, isKnown := stored.(rolloutstate.Place); isKnown {
		return place, nil
	}
	record := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: revision.ConfigMap}}
	key := client.ObjectKey{Namespace: service.GetNamespace(), Name: revision.RecordName(service.GetName())}
	if err := p.cached.Get(ctx, key, record); client.IgnoreNotFound(err) != nil {
		return rolloutstate.NoPlace, fmt.Errorf("read the rollout record of a service: %w", err)
	}
	isHeld := holdsPlace(record) || reportedPlace(service) == string(rolloutstate.PlaceHeld)
	isOutdated := record.Labels[valuesLabel] != p.values && isAsleep(service)
	switch {
	case isHeld && !isOutdated:
		return rolloutstate.PlaceHeld, nil
	case record.Labels[placeLabel] == string(rolloutstate.PlaceAwaited):
		return rolloutstate.PlaceAwaited, nil
	}
	return rolloutstate.NoPlace, nil
}

// reportedPlace returns status.siteChange of a typed or an unstructured service.
func reportedPlace(service metav1.Object) (place string) {
	switch service := service.(type) {
	case *v1beta3.DataPowerService:
		place = service.Status.SiteChange
	case *unstructured.Unstructured:
		place, _, _ = unstructured.NestedString(service.Object, "status", "siteChange")
	}
	return place
}

func isAsleep(service metav1.Object) bool {
	annotations := service.GetAnnotations()
	asked := operating.Of(annotations)
	return asked.Hibernate || asked.Pause.Active()
}

// IsUnlimited reports whether no site change waits.
func (p *Places) IsUnlimited() bool { return p.limit.IsUnlimited() }

// Grant reports whether a service gets a place. The caller must store the place before it uses the place.
func (p *Places) Grant(ctx context.Context, service client.ObjectKey) (bool, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.granted.Has(service) {
		return true, nil
	}
	free, err := p.free(ctx)
	if err != nil || free <= 0 {
		p.denied.Insert(service)
		return false, err
	}
	p.granted.Insert(service)
	p.denied.Delete(service)
	return true, nil
}

// free returns the number of free places. Only the records of existing services count, so a tenant cannot take more
// places than the tenant has services.
func (p *Places) free(ctx context.Context) (int, error) {
	services := &unstructured.UnstructuredList{}
	services.SetGroupVersionKind(v1beta3.GroupVersion.WithKind("DataPowerServiceList"))
	if err := p.cached.List(ctx, services, client.UnsafeDisableDeepCopy); err != nil {
		return 0, fmt.Errorf("list the services: %w", err)
	}
	free := p.limit.Of(len(services.Items))
	for i := range services.Items {
		place, err := p.Of(ctx, &services.Items[i])
		if err != nil {
			return 0, err
		}
		if place == rolloutstate.PlaceHeld || p.granted.Has(client.ObjectKeyFromObject(&services.Items[i])) {
			free--
		}
	}
	return free, nil
}

// Stored notes the place that the record of a service has now. A grant that was not stored ends here.
func (p *Places) Stored(service client.ObjectKey, place rolloutstate.Place) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.stored.Store(service, place)
	p.granted.Delete(service)
	if place != rolloutstate.PlaceAwaited {
		p.denied.Delete(service)
	}
}

// Forget frees the place of a deleted service.
func (p *Places) Forget(service client.ObjectKey) {
	p.Stored(service, rolloutstate.NoPlace)
	p.stored.Delete(service)
}

// Wake returns waiting services to reconcile if a change of a ConfigMap frees a place. before and after may be nil.
// A waiting service also asks again by itself, so a wasted wake only delays the site change.
func (p *Places) Wake(before, after client.Object) (requests []reconcile.Request) {
	if !holdsPlace(before) || holdsPlace(after) {
		return nil
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for range min(wakeCount, p.denied.Len()) {
		service, _ := p.denied.PopAny()
		requests = append(requests, reconcile.Request{NamespacedName: service})
	}
	return requests
}

func holdsPlace(record client.Object) bool {
	return record != nil && record.GetLabels()[placeLabel] == string(rolloutstate.PlaceHeld)
}
