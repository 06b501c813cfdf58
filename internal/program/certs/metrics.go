package certs

import (
	"crypto/x509"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// Metrics report the certificates of each use. Make them with [NewMetrics].
type Metrics struct {
	expiry *prometheus.GaugeVec
	renew  *prometheus.GaugeVec
	writes *prometheus.CounterVec
	failed *prometheus.GaugeVec
}

// ProgramMetrics returns the metrics of the program, which all uses share: every use is a label.
var ProgramMetrics = sync.OnceValue(func() *Metrics { return NewMetrics(metrics.Registry) })

// NewMetrics registers the metrics.
func NewMetrics(registry prometheus.Registerer) *Metrics {
	factory := promauto.With(registry)
	return &Metrics{
		expiry: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "datapower_operator_certificate_expiry_timestamp_seconds",
			Help: "Expiry of a certificate, in seconds since 1970. certificate is ca or leaf; served is the leaf that this replica serves.",
		}, []string{"use", "certificate"}),
		renew: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "datapower_operator_certificate_renewal_timestamp_seconds",
			Help: "When a certificate is due for renewal, about two thirds into its life, in seconds since 1970. certificate is ca, leaf or served.",
		}, []string{"use", "certificate"}),
		writes: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "datapower_operator_certificate_writes_total",
			Help: "Writes to the Secret of a certificate, ca or leaf.",
		}, []string{"use", "certificate"}),
		failed: factory.NewGaugeVec(prometheus.GaugeOpts{
			Name: "datapower_operator_certificate_failing",
			Help: "1 while the certificates cannot be renewed, else 0.",
		}, []string{"use"}),
	}
}

// stored reports what the Secrets of a use hold.
func (m *Metrics) stored(use string, state State) {
	m.set(use, "ca", state.CA.Cert)
	m.set(use, "leaf", state.Leaf.Cert)
}

// written counts a write to the Secret of a CA or a leaf.
func (m *Metrics) written(use, certificate string) { m.writes.WithLabelValues(use, certificate).Inc() }

// failing reports whether the certificates of a use can be kept.
func (m *Metrics) failing(use string, err error) {
	failing := 0.0
	if err != nil {
		failing = 1
	}
	m.failed.WithLabelValues(use).Set(failing)
}

// Served reports the leaf that this replica serves.
func (m *Metrics) Served(use string, serving *Serving) {
	if leaf := serving.Leaf(); leaf != nil {
		m.set(use, "served", EncodeBundle([]*x509.Certificate{leaf}))
	}
}

func (m *Metrics) set(use, certificate string, text []byte) {
	if certs := authorities(text); len(certs) > 0 {
		m.expiry.WithLabelValues(use, certificate).Set(float64(certs[0].NotAfter.Unix()))
		m.renew.WithLabelValues(use, certificate).Set(float64(RenewAt(certs[0]).Unix()))
	}
}
