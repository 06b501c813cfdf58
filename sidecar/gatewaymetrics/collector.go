package gatewaymetrics

import (
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
)

const prefix = "datapower_"

// identity are the labels of every series.
var identity = []string{"namespace", "service", "pod"}

// Metrics about the reads.
const (
	metricUp      = "gateway_up"
	metricRead    = "gateway_read_timestamp_seconds"
	metricOmitted = "gateway_series_omitted"
)

// descriptions are those of all metrics, by their names without the prefix.
var descriptions = describe()

func describe() map[string]*prometheus.Desc {
	all := map[string]*prometheus.Desc{}
	add := func(name, help string, labels ...string) {
		all[name] = prometheus.NewDesc(prefix+name, help, append(identity[:len(identity):len(identity)], labels...), nil)
	}
	add(metricUp, "1 when the gateway answered the last time that the operator asked it for its status, else 0.")
	add(metricRead, "When the gateway's other metrics were read, in seconds since 1970.")
	add(metricOmitted, "Series, domains and certificates of a gateway that were left out, "+
		"because it has too many or responds too slowly.")
	add(metricExpiry, "Expiry of a certificate in the gateway's configuration, in seconds since 1970. It is read once an hour.", labelDomain, "certificate")
	add(metricNotice, "When a certificate begins to count as expiring, in seconds since 1970: "+
		"a seventh of its lifetime before the expiry, and at most 30 days.", labelDomain, "certificate")
	for _, p := range ofGateway {
		p.describe(add)
	}
	for _, p := range ofDomain {
		p.describe(add, labelDomain)
	}
	return all
}

func (p provider) describe(add func(name, help string, labels ...string), first ...string) {
	labels := first
	for _, label := range p.labels {
		labels = append(labels, label.name)
	}
	for _, metric := range p.metrics {
		add(metric.name, metric.help, labels...)
	}
}

// Collector serves what gateways said last. It is a [prometheus.Collector]. Make it with [NewCollector].
type Collector struct {
	clock clock.PassiveClock

	mutex    sync.Mutex
	gateways map[types.NamespacedName]*state
}

// state is what is served of one gateway.
type state struct {
	service string
	up      bool
	// status and certificates are nil until the gateway answered. They are not changed.
	status, certificates *sample
	// read is when the gateway gave its status, and expiry when that is too old to be served.
	read, expiry time.Time
}

// NewCollector returns a collector without gateways.
func NewCollector(c clock.PassiveClock) *Collector {
	return &Collector{clock: c, gateways: map[types.NamespacedName]*state{}}
}

// update changes what is served of a gateway.
func (c *Collector) update(pod types.NamespacedName, change func(*state)) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.gateways[pod] == nil {
		c.gateways[pod] = &state{}
	}
	change(c.gateways[pod])
}

func (c *Collector) forget(pod types.NamespacedName) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	delete(c.gateways, pod)
}

// Describe implements [prometheus.Collector].
func (c *Collector) Describe(to chan<- *prometheus.Desc) {
	for _, description := range descriptions {
		to <- description
	}
}

// Collect implements [prometheus.Collector].
func (c *Collector) Collect(to chan<- prometheus.Metric) {
	c.mutex.Lock()
	all := make(map[types.NamespacedName]state, len(c.gateways))
	for pod, gateway := range c.gateways {
		all[pod] = *gateway
	}
	c.mutex.Unlock()
	now := c.clock.Now()
	for pod, gateway := range all {
		serve := func(metric string, value float64, labels ...string) {
			labels = append([]string{pod.Namespace, gateway.service, pod.Name}, labels...)
			to <- prometheus.MustNewConstMetric(descriptions[metric], prometheus.GaugeValue, value, labels...)
		}
		if !gateway.up {
			serve(metricUp, 0)
		} else {
			serve(metricUp, 1)
		}
		if gateway.status == nil || now.After(gateway.expiry) {
			continue
		}
		serve(metricRead, float64(gateway.read.UnixMilli())/1000)
		omitted := 0
		for _, sample := range []*sample{gateway.status, gateway.certificates} {
			if sample != nil {
				omitted += sample.omitted
				for _, s := range sample.series {
					serve(s.metric, s.value, s.labels...)
				}
			}
		}
		if omitted > 0 {
			serve(metricOmitted, float64(omitted))
		}
	}
}
