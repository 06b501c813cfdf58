// Package resourcemetrics reports the state of DataPowerServices, DataPowerMonitors and rollouts, and the quotas of their
// namespaces, as metrics. Each scrape reads the caches of the leader. So a deleted resource has no series, and no resource
// has two.
package resourcemetrics

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

const (
	// maxResources bounds how many resources of a kind have series of their own.
	maxResources = 2000
	// maxUnhealthySeries bounds the series of gateways.
	maxUnhealthySeries = 1000
	// maxQuotaSeries bounds the series of quotas.
	maxQuotaSeries = 4000
	// readTimeout bounds the reads of one scrape.
	readTimeout = 5 * time.Second
	// phaseUnknown stands for a resource without a phase.
	phaseUnknown = "Unknown"
)

// phases and conditions are all values of their labels.
var (
	phases     = []string{string(datapower.PhasePending), string(datapower.PhaseRunning), string(datapower.PhaseFailed), phaseUnknown}
	conditions = []string{datapower.ConditionReady, datapower.ConditionPending, datapower.ConditionError, datapower.ConditionWarning}
)

// Collector is a [prometheus.Collector]. Make it with [New].
type Collector struct {
	cached client.Reader
	acts   func() bool
	synced atomic.Bool

	resources, condition, pending, debounce, unhealthy, rollout, quota, omitted *prometheus.Desc

	replicas, reason, warning, waiting, place *prometheus.Desc
}

// New makes a collector that reads cached. It reports nothing before [Collector.Synced], and only while acts returns true.
func New(cached client.Reader, acts func() bool) *Collector {
	desc := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc("datapower_operator_"+name, help, labels, nil)
	}
	return &Collector{
		cached: cached, acts: acts,
		resources: desc("resources", "Resources of the watched namespaces by kind and phase; Unknown is one without a phase yet.", "kind", "phase"),
		condition: desc("service_condition",
			"1 while a condition of a DataPowerService is True, else 0. At most 2000 services have these series.", "namespace", "name", "condition"),
		replicas: desc("service_gateways", "Ready and desired gateways. A stopped or hibernated service desires 0.",
			"namespace", "name", "service", "state"),
		reason: desc("service_reason", "1 for the current reason of a condition of a DataPowerService.",
			"namespace", "name", "service", "condition", "reason"),
		warning: desc("service_warning", "1 for each kind of warning of a DataPowerService, for at most 24 kinds.",
			"namespace", "name", "service", "kind"),
		waiting: desc("site_change_waiting_services", "DataPowerServices whose site change waits for a place."),
		place: desc("site_change_place", "1 for each DataPowerService that holds a place in a site change.",
			"namespace", "name", "service"),
		pending: desc("monitor_work_pending_since_timestamp_seconds",
			"When the last pod event came for which work is pending, in seconds since 1970; absent while none is. At most 2000 monitors have this series.",
			"namespace", "name"),
		debounce: desc("monitor_debounce_seconds",
			"How long a DataPowerMonitor waits after the last pod event before it works. At most 2000 monitors have this series.", "namespace", "name"),
		unhealthy: desc("peering_unhealthy_gateways",
			"1 for each gateway and each reason why its peering is not healthy. At most 1000 series.", "namespace", "service", "pod", "reason"),
		rollout: desc("rollout",
			"1 for each DataPowerService whose gateways are still to be replaced, with the reason of the DataPowerRollout. At most 2000 services have this series.",
			"namespace", "service", "reason"),
		quota: desc("namespace_quota",
			"Used and hard limits of the ResourceQuotas of namespaces with a DataPowerService, in the unit of the resource (cores, bytes, objects). At most 4000 series.",
			"namespace", "resourcequota", "resource", "type"),
		omitted: desc("series_omitted", "Resources or series that were left out of a metric because of its bound.", "metric"),
	}
}

// Synced allows reads. An earlier read would start the caches.
func (c *Collector) Synced() { c.synced.Store(true) }

// Describe implements [prometheus.Collector].
func (c *Collector) Describe(descriptions chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.resources, c.condition, c.pending, c.debounce, c.unhealthy, c.rollout,
		c.quota, c.omitted, c.replicas, c.reason, c.warning, c.waiting, c.place} {
		descriptions <- d
	}
}

// Collect implements [prometheus.Collector]. What cannot be read has no series.
func (c *Collector) Collect(metrics chan<- prometheus.Metric) {
	if !c.acts() || !c.synced.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), readTimeout)
	defer cancel()
	var services v1beta3.DataPowerServiceList
	if err := c.cached.List(ctx, &services, client.UnsafeDisableDeepCopy); err != nil {
		return
	}
	c.services(metrics, services.Items)
	c.siteChange(metrics, services.Items)
	var monitors v1beta2.DataPowerMonitorList
	if err := c.cached.List(ctx, &monitors, client.UnsafeDisableDeepCopy); err == nil {
		c.monitors(metrics, monitors.Items)
		c.gateways(metrics, monitors.Items)
	}
	var rollouts v1beta1.DataPowerRolloutList
	if err := c.cached.List(ctx, &rollouts, client.UnsafeDisableDeepCopy); err == nil {
		c.rollouts(ctx, metrics, rollouts.Items)
	}
	var quotas corev1.ResourceQuotaList
	if err := c.cached.List(ctx, &quotas, client.UnsafeDisableDeepCopy); err == nil {
		c.quotas(metrics, quotas.Items, services.Items)
	}
}

func (c *Collector) services(metrics chan<- prometheus.Metric, services []v1beta3.DataPowerService) {
	count(c, metrics, "DataPowerService", services, func(s *v1beta3.DataPowerService) datapower.Phase { return s.Status.Phase })
	for _, s := range bounded(c, metrics, "service_condition", services, maxResources, byName[*v1beta3.DataPowerService]) {
		c.assessment(metrics, s)
		for _, condition := range conditions {
			value := 0.0
			if meta.IsStatusConditionTrue(s.Status.Conditions, condition) {
				value = 1
			}
			gauge(metrics, c.condition, value, s.Namespace, s.Name, condition)
		}
	}
}

func (c *Collector) monitors(metrics chan<- prometheus.Metric, monitors []v1beta2.DataPowerMonitor) {
	count(c, metrics, "DataPowerMonitor", monitors, func(m *v1beta2.DataPowerMonitor) datapower.Phase { return m.Status.Phase })
	for _, m := range bounded(c, metrics, "monitor_debounce_seconds", monitors, maxResources, byName[*v1beta2.DataPowerMonitor]) {
		wait := int32(v1beta2.DefaultLifecycleDebounceMs)
		if m.Spec.LifecycleDebounceMs != nil {
			wait = *m.Spec.LifecycleDebounceMs
		}
		gauge(metrics, c.debounce, float64(wait)/1000, m.Namespace, m.Name)
		if since, err := time.Parse(time.RFC3339, m.Status.LastEvent); err == nil && m.Status.WorkPending {
			gauge(metrics, c.pending, float64(since.UnixMilli())/1000, m.Namespace, m.Name)
		}
	}
}

// unhealthyGateway is a series.
type unhealthyGateway struct{ namespace, service, pod, reason string }

// gateways reports gateways with stale peers, and all problems of a monitor that has one which does not pass by itself.
func (c *Collector) gateways(metrics chan<- prometheus.Metric, monitors []v1beta2.DataPowerMonitor) {
	var found []unhealthyGateway
	for i := range monitors {
		m := &monitors[i]
		for _, gw := range m.Status.Gateways {
			reasons := map[string]bool{}
			if m.Status.Phase == datapower.PhaseFailed {
				reasons[gw.Reason] = true
			}
			for _, p := range gw.Peerings {
				if len(p.StalePeers) > 0 {
					reasons[string(peering.ReasonStalePeers)] = true
				}
				if m.Status.Phase == datapower.PhaseFailed {
					reasons[p.Reason] = true
				}
			}
			delete(reasons, "")
			for reason := range reasons {
				found = append(found, unhealthyGateway{m.Namespace, m.Name, gw.Name, reason})
			}
		}
	}
	kept := bounded(c, metrics, "peering_unhealthy_gateways", found, maxUnhealthySeries, func(a, b *unhealthyGateway) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.service, b.service), cmp.Compare(a.pod, b.pod), cmp.Compare(a.reason, b.reason))
	})
	for _, gw := range kept {
		gauge(metrics, c.unhealthy, 1, gw.namespace, gw.service, gw.pod, gw.reason)
	}
}

// rollouts reports the services whose newest rollout is not complete.
func (c *Collector) rollouts(ctx context.Context, metrics chan<- prometheus.Metric, rollouts []v1beta1.DataPowerRollout) {
	var found []v1beta1.DataPowerRollout
	for i := range rollouts {
		if !rollouts[i].Status.WorkComplete && c.current(ctx, &rollouts[i]) {
			found = append(found, rollouts[i])
		}
	}
	for _, r := range bounded(c, metrics, "rollout", found, maxResources, byName[*v1beta1.DataPowerRollout]) {
		progressing := meta.FindStatusCondition(r.Status.Conditions, datapower.ConditionProgressing)
		if progressing != nil {
			gauge(metrics, c.rollout, 1, r.Namespace, r.Labels[datapower.ServiceLabel], progressing.Reason)
		}
	}
}

// current reports whether a rollout is that of the newest revision, and the operator replaces or holds the gateways. The
// status of others stays as it was.
func (c *Collector) current(ctx context.Context, r *v1beta1.DataPowerRollout) bool {
	set := &appsv1.StatefulSet{}
	err := c.cached.Get(ctx, client.ObjectKey{Namespace: r.Namespace, Name: r.Labels[datapower.ServiceLabel]}, set)
	return err == nil && rolloutstate.TowardsDesired(set, nil).Status.UpdateRevision == r.Name &&
		rolloutstate.PlanOf(set).ReplacedBy() == rolloutstate.BySidecar
}

// quotaSeries is a limit, or what is used of it.
type quotaSeries struct {
	namespace, quota, resource, kind string
	value                            float64
}

func (c *Collector) quotas(metrics chan<- prometheus.Metric, quotas []corev1.ResourceQuota, services []v1beta3.DataPowerService) {
	ours := map[string]bool{}
	for i := range services {
		ours[services[i].Namespace] = true
	}
	var series []quotaSeries
	for i := range quotas {
		q := &quotas[i]
		if !ours[q.Namespace] {
			continue
		}
		for kind, list := range map[string]corev1.ResourceList{"hard": q.Status.Hard, "used": q.Status.Used} {
			for resource, quantity := range list {
				series = append(series, quotaSeries{q.Namespace, q.Name, string(resource), kind, quantity.AsApproximateFloat64()})
			}
		}
	}
	kept := bounded(c, metrics, "namespace_quota", series, maxQuotaSeries, func(a, b *quotaSeries) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.quota, b.quota),
			cmp.Compare(a.resource, b.resource), cmp.Compare(a.kind, b.kind))
	})
	for _, s := range kept {
		gauge(metrics, c.quota, s.value, s.namespace, s.quota, s.resource, s.kind)
	}
}

// count counts resources by phase; each phase has a series.
func count[T any](c *Collector, metrics chan<- prometheus.Metric, kind string, all []T, phaseOf func(*T) datapower.Phase) {
	counts := map[string]int{}
	for i := range all {
		phase := string(phaseOf(&all[i]))
		if !slices.Contains(phases, phase) {
			phase = phaseUnknown
		}
		counts[phase]++
	}
	for _, phase := range phases {
		gauge(metrics, c.resources, float64(counts[phase]), kind, phase)
	}
}

func gauge(metrics chan<- prometheus.Metric, desc *prometheus.Desc, value float64, labels ...string) {
	metrics <- prometheus.MustNewConstMetric(desc, prometheus.GaugeValue, value, labels...)
}

func byName[T client.Object](a, b T) int {
	return cmp.Or(cmp.Compare(a.GetNamespace(), b.GetNamespace()), cmp.Compare(a.GetName(), b.GetName()))
}

// bounded returns the first of all in their order, and reports how many it left out.
func bounded[T any](c *Collector, metrics chan<- prometheus.Metric, metric string, all []T, limit int, order func(a, b *T) int) []*T {
	sorted := make([]*T, 0, len(all))
	for i := range all {
		sorted = append(sorted, &all[i])
	}
	slices.SortFunc(sorted, order)
	if over := len(sorted) - limit; over > 0 {
		gauge(metrics, c.omitted, float64(over), "datapower_operator_"+metric)
		return sorted[:limit]
	}
	return sorted
}
