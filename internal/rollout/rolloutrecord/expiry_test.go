// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
)

func TestAnExpiredCertificateBlocksOnlyAChangeThatWouldTakeObjectsDown(t *testing.T) {
	type uses = []certificate.Use
	until := func(url string, notAfter int64) certificate.Use {
		return certificate.Use{URL: url, Period: certificate.Period{NotAfter: notAfter}}
	}
	const before, expiry, after, now = 10, 20, 30, 40
	expired, own := until("partner", expiry), until("own", 50)
	for name, c := range map[string]struct {
		stable, desired uses
		started         int64
		want            State
	}{
		"it expired while the gateways ran": {uses{expired, own}, uses{expired, own}, before, Blocked},
		"the change adds it":                {uses{own}, uses{expired, own}, after, Blocked},
		"its objects are down already":      {uses{expired}, uses{expired}, after, Verifying},
		"the change renews it":              {uses{expired}, uses{until("partner", 90)}, before, Verifying},
		"the change removes it":             {uses{expired}, nil, before, Verifying},
		"the change renews another one":     {uses{expired, own}, uses{expired, until("own", 90)}, before, Verifying},
		"it is still valid":                 {uses{own}, uses{own}, before, Verifying},
	} {
		record := gatedChange()
		record.Stable.Certificates, record.Desired.Certificates = c.stable, c.desired
		o := Observation{Replicas: 2, Now: time.Unix(now, 0), Pods: []Pod{
			{Revision: "old", Started: time.Unix(c.started, 0)}, {Revision: "old"},
		}}
		assert.Equal(t, c.want, Decide(record, o).State, name)

		if c.want == Blocked {
			isRestartTheCause := strings.Contains(Decide(record, o).Verdict.Message, "the change would restart")
			assert.Equal(t, c.started == before, isRestartTheCause, name)
		}

		upgraded, ungated, unchanged := record, record, record
		upgraded.Stable = &Revision{Name: "old", Spec: []byte("{}")}
		ungated.Policy.Gate, unchanged.Desired = nil, *record.Stable
		assert.Equal(t, c.want == Blocked, Decide(ungated, o).State == Blocked, name)
		for _, other := range []Record{upgraded, unchanged} {
			assert.NotEqual(t, Blocked, Decide(other, o).State, name)
		}
	}
}

func TestARenewalIsNotBlockedByACertificateThatTheRecordHadNoRoomFor(t *testing.T) {
	var all []certificate.Use
	for notAfter := range int64(certificate.MaxUses + 1) {
		all = append(all, certificate.Use{Period: certificate.Period{NotAfter: notAfter}})
	}
	record := gatedChange()
	record.Stable.Certificates, record.Desired.Certificates = all[:certificate.MaxUses], all[1:]
	assert.Equal(t, Verifying, Decide(record, Observation{Replicas: 2, Now: time.Unix(1000, 0)}).State)
}
