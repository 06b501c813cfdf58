package gatewaymetrics

import (
	"context"
	"errors"
	"slices"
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
	// omitted counts the series that did not fit, and the domains and certificates that were not read.
	omitted int
	// cut is the error that ended the read early, and unread are the domains that the read did not finish.
	cut    error
	unread []string
	// inspected are the domains that have listed their objects, or that have none to list.
	inspected []string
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

// cutShort records the early end of a read.
func (s *sample) cutShort(cause error, unread []string) {
	s.cut = cause
	s.unread = unread
	s.omitted += len(unread)
}

// isPartial reports whether objects may be down that the sample does not name.
func (s *sample) isPartial() bool { return s.cut != nil || len(s.inspected) < len(s.domains) }

// resumeAt returns the domain with which the next read begins, or "" after a complete read. That is the first unread
// domain, unless this read began with it: a domain that hangs must not hide the others.
func (s *sample) resumeAt() string {
	switch {
	case len(s.unread) == 0:
		return ""
	case len(s.unread) == len(s.domains):
		return s.unread[1%len(s.unread)]
	}
	return s.unread[0]
}

// beginningWith returns the domains from first on, and then those before first.
func beginningWith(first string, domains []string) []string {
	at := max(0, slices.Index(domains, first))
	return slices.Concat(domains[at:], domains[:at])
}

// keepObjectsDown adds the objects that an earlier read has found down in the domains that this read did not inspect.
// So a partial read does not resolve an alert.
func (s *sample) keepObjectsDown(earlier *sample) {
	if earlier == nil {
		return
	}
	isMissed := func(domain string) bool {
		return slices.Contains(s.domains, domain) && !slices.Contains(s.inspected, domain)
	}
	for _, old := range earlier.series {
		if old.metric == metricObjectDown && isMissed(old.labels[0]) {
			s.add(old.metric, old.value, old.labels...)
		}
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
	// first is the domain with which the read begins. It may be empty.
	first string
}

// read asks a gateway for all but its certificates. It fails if the first request fails, or if the gateway refuses the
// credentials. After any other failure, and when the context ends, it returns what has arrived.
func (r reader) read(ctx context.Context) (*sample, error) {
	first, cancel := context.WithTimeout(ctx, firstTime)
	defer cancel()
	rows, err := r.client.Status(first, gateway.DefaultDomain, ofGateway[0].name)
	if err != nil {
		return nil, err
	}
	found := &sample{domains: domainsOf(rows)}
	found.rows(ofGateway[0], rows)
	if over := len(found.domains) - maxDomains; over > 0 {
		found.omitted, found.domains = found.omitted+over, found.domains[:maxDomains]
	}
	found.domains = beginningWith(r.first, found.domains)
	r.readRest(ctx, found)
	if errors.Is(found.cut, gateway.ErrUnauthorized) {
		return nil, found.cut
	}
	return found, nil
}

// readRest asks the providers after the first one, until a request gets no response.
func (r reader) readRest(ctx context.Context, found *sample) {
	for _, p := range ofGateway[1:] {
		rows, err := r.client.Status(ctx, gateway.DefaultDomain, p.name)
		if err != nil && !partial(err) {
			found.cutShort(err, found.domains)
			return
		}
		found.rows(p, r.choose(p, rows))
	}
	for at, domain := range found.domains {
		if err := r.readDomain(ctx, domain, found); err != nil {
			found.cutShort(err, found.domains[at:])
			return
		}
	}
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
		isAnswered := err == nil || errors.Is(err, gateway.ErrNotFound)
		if at == 0 && isAnswered {
			found.inspected = append(found.inspected, domain)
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
