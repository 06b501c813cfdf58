// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

func warningOf(in Input) string {
	return find(Compute(in).Conditions, datapower.ConditionWarning).Message
}

func TestTheWarningAboutACertificateAppearsByItsOwnTimer(t *testing.T) {
	in := healthy(t)
	expiry := in.Now.Add(40 * 24 * time.Hour).Truncate(time.Second)
	in.Record.Stable = &rolloutrecord.Revision{Certificates: []certificate.Use{
		{URL: "cert:///tls.crt", Place: "Secret tls, key tls.crt", Period: certificate.Period{NotAfter: expiry.Unix()}},
	}}
	in.Record.Desired = *in.Record.Stable
	var changes []time.Time
	for shown := ""; Compute(in).RequeueAfter > 0; shown = warningOf(in) {
		if in.Now = in.Now.Add(Compute(in).RequeueAfter); warningOf(in) != shown {
			changes = append(changes, in.Now)
		}
	}
	assert.Equal(t, []time.Time{expiry.AddDate(0, 0, -30), expiry}, changes)
	assert.Regexp(t, `^Secret tls, key tls.crt: [^;]* expired at [^;]* restarts [^;]*$`, warningOf(in))

	in.Record.Desired.Certificates = nil
	assert.Contains(t, warningOf(in), "expired", "the gateways still run the stable revision")
}

func TestTheWarningNamesASecretThatWaitsBehindARejectedChange(t *testing.T) {
	in := healthy(t)
	in.Record.Stable = &rolloutrecord.Revision{Secrets: map[string]string{"tls": "a", "admin": "a"}}
	in.Record.Desired.Secrets = map[string]string{"tls": "b", "admin": "a", "added": "a"}
	assert.Empty(t, warningOf(in))
	in.StatefulSet.Annotations = map[string]string{
		datapower.RolloutPlanAnnotation: `{"hash": "a", "state": "Rejected", "verdict": {"reason": "ObjectsDown"}}`,
	}
	assert.Contains(t, warningOf(in), `Secret "tls" reaches`)
	assert.NotRegexp(t, "admin|added", warningOf(in))
}
