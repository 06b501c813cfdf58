// SPDX-License-Identifier: Apache-2.0

package gatewaymetrics

import (
	"context"
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
)

// The metrics of a certificate. No status provider has them.
const (
	metricExpiry = "certificate_expiry_timestamp_seconds"
	metricNotice = "certificate_notice_timestamp_seconds"

	maxCertificateSeries = 2 * maxCertificates
)

// certificates asks for the dates of the certificates of all domains, with one request for each certificate. If a
// request gets no response, it returns what has arrived.
func (r reader) certificates(ctx context.Context, domains []string) *sample {
	found := &sample{domains: beginningWith(r.first, domains)}
	for at, domain := range found.domains {
		if err := r.readCertificates(ctx, domain, found); err != nil {
			found.cutShort(err, found.domains[at:])
			break
		}
	}
	return found
}

func (r reader) readCertificates(ctx context.Context, domain string, found *sample) error {
	names, err := r.client.Certificates(ctx, domain)
	if err != nil && !partial(err) {
		return err
	}
	for _, name := range names {
		if len(found.series) >= maxCertificateSeries {
			found.omitted++
			continue
		}
		viewed, err := r.client.ViewCertificate(ctx, domain, name)
		if partial(err) {
			continue
		}
		if err != nil {
			return err
		}
		period := certificate.Period{NotBefore: viewed.NotBefore.Unix(), NotAfter: viewed.NotAfter.Unix()}
		found.add(metricExpiry, float64(period.NotAfter), truncate(domain), truncate(name))
		found.add(metricNotice, float64(period.Notice().Unix()), truncate(domain), truncate(name))
	}
	return nil
}

// keepCertificates adds the certificates that an earlier read has found in the unread domains. So a slow read does not
// resolve an alert.
func (s *sample) keepCertificates(earlier *sample) {
	if earlier == nil {
		return
	}
	for _, old := range earlier.series {
		isUnread := slices.Contains(s.unread, old.labels[0])
		if isUnread && len(s.series) < maxCertificateSeries {
			s.add(old.metric, old.value, old.labels...)
		}
	}
}
