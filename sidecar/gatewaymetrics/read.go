package gatewaymetrics

import (
	"context"
	"errors"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
)

// Bounds for one gateway, so that it can use up neither the operator's memory nor that of Prometheus.
const (
	maxDomains      = 50
	maxSeries       = 1000
	maxCertificates = 200
	maxLabelLength  = 200
)

// series is one value of a gateway. Its labels are in the order of the metric's, without those of all gateways.
type series struct {
	metric string
	labels []string
	value  float64
}

// sample is what a gateway said at one time.
type sample struct {
	domains []string
	series  []series
	// omitted counts what did not fit: series, and domains and certificates that were not asked for.
	omitted int
	// down are the objects that are down with an error, unless the user ignores them.
	down []objectstatus.Finding

	seen map[string]bool
}

// add adds a value. Two rows with the same labels would make the whole scrape fail, so the first one counts.
func (s *sample) add(metric string, value float64, labels ...string) {
	key := metric + "\x00" + strings.Join(labels, "\x00")
	switch {
	case s.seen[key]:
	case len(s.series) >= maxSeries:
		s.omitted++
	default:
		if s.seen == nil {
			s.seen = map[string]bool{}
		}
		s.seen[key] = true
		s.series = append(s.series, series{metric, labels, value})
	}
}

// rows adds the metrics of a provider's rows. first are the values of the labels before the provider's own.
func (s *sample) rows(p provider, rows []gateway.Row, first ...string) {
	for _, row := range rows {
		labels := append([]string(nil), first...)
		for _, label := range p.labels {
			labels = append(labels, truncate(row.Text(label.field)))
		}
		for _, metric := range p.metrics {
			if value, known := metric.value(row); known {
				s.add(metric.name, value, labels...)
			}
		}
	}
}

// truncate bounds the value of a label. It also makes it valid UTF-8, as Prometheus requires.
func truncate(text string) string {
	runes := []rune(text)
	return string(runes[:min(len(runes), maxLabelLength)])
}

// reader asks one gateway.
type reader struct {
	client *gateway.Client
	// self is the gateway's address.
	self   string
	ignore []v1beta3.IgnoredObject
}

// read asks a gateway for all but its certificates. It fails when the gateway does not answer.
func (r reader) read(ctx context.Context) (*sample, error) {
	found := &sample{}
	for at, p := range ofGateway {
		rows, err := r.client.Status(ctx, gateway.DefaultDomain, p.name)
		if err != nil && (at == 0 || !partial(err)) {
			return nil, err
		}
		if at == 0 {
			found.domains = domainsOf(rows)
		}
		found.rows(p, r.choose(p, rows))
	}
	if over := len(found.domains) - maxDomains; over > 0 {
		found.omitted, found.domains = found.omitted+over, found.domains[:maxDomains]
	}
	for _, domain := range found.domains {
		if err := r.readDomain(ctx, domain, found); err != nil {
			return nil, err
		}
	}
	return found, nil
}

func domainsOf(rows []gateway.Row) []string {
	names := make([]string, 0, len(rows))
	for _, row := range rows {
		names = append(names, row.Text(fieldDomain))
	}
	return names
}

// readDomain asks only for what the domain has. When the domain does not list its objects, it asks for everything.
func (r reader) readDomain(ctx context.Context, domain string, found *sample) error {
	var classes map[string]bool
	for at, p := range ofDomain {
		if p.class != "" && classes != nil && !classes[p.class] {
			continue
		}
		rows, err := r.client.Status(ctx, domain, p.name)
		if err != nil && !partial(err) {
			return err
		}
		if at == 0 && len(rows) > 0 {
			classes = enabledClasses(rows)
			found.down = append(found.down, objectstatus.Faulty(truncate(domain), rows, r.ignore)...)
		}
		found.rows(p, r.choose(p, rows), truncate(domain))
	}
	return nil
}

func (r reader) choose(p provider, rows []gateway.Row) []gateway.Row {
	if p.choose == nil {
		return rows
	}
	return p.choose(rows, r.self)
}

// partial reports whether the gateway answers, but not to this request: its firmware lacks a provider, hides it, or fails. The
// metric is then absent.
func partial(err error) bool {
	var answered *gateway.APIError
	return errors.As(err, &answered) && !errors.Is(err, gateway.ErrUnauthorized) ||
		errors.Is(err, gateway.ErrMalformed) || errors.Is(err, gateway.ErrAnswerTooLarge)
}

// metricExpiry is the only metric that no status provider has.
const metricExpiry = "certificate_expiry_timestamp_seconds"

// certificates asks for the expiry of the certificates of all domains: one request for each of them.
func (r reader) certificates(ctx context.Context, domains []string) (*sample, error) {
	found := &sample{}
	for _, domain := range domains {
		names, err := r.client.Certificates(ctx, domain)
		if err != nil && !partial(err) {
			return nil, err
		}
		for _, name := range names {
			if len(found.series) == maxCertificates {
				found.omitted++
				continue
			}
			certificate, err := r.client.ViewCertificate(ctx, domain, name)
			if err != nil && !partial(err) {
				return nil, err
			}
			if err == nil {
				found.add(metricExpiry, float64(certificate.NotAfter.Unix()), truncate(domain), truncate(name))
			}
		}
	}
	return found, nil
}
