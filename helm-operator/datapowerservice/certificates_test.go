// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestANewProcessKnowsTheDatesOfCertificatesWithoutReadingThem(t *testing.T) {
	n, expiry := newNamespace(t), time.Unix(1000, 0)
	certificate, key := shapes.KeyPair(time.Unix(0, 0), expiry)
	n.put(&corev1.ConfigMap{ObjectMeta: named("shop"), Data: map[string]string{
		"a.cfg": shapes.Credentials + "exec store:///a.cfg",
	}})
	n.put(&corev1.Secret{
		ObjectMeta: named("shop"), Data: map[string][]byte{"tls.crt": []byte(certificate), "tls.key": []byte(key)},
	})
	require.Empty(t, n.startAndStore(true).refusal, "an expired certificate is deployed")
	n.rollouts++ // The new process must write the record again.
	n.startAndStore(true)
	assert.LessOrEqual(t, n.reads, 2, "only the hash key and the record are read")

	record, err := rolloutrecord.ReadRecord(t.Context(), n.api, client.ObjectKeyFromObject(n.cr), "")
	require.NoError(t, err)
	require.Len(t, record.Desired.Certificates, 1)
	assert.Equal(t, expiry.Unix(), record.Desired.Certificates[0].NotAfter)
	assert.Equal(t, finding.Edition, record.Desired.Checks)
	assert.NotEmpty(t, record.Desired.CryptoHash)
	assert.NotEmpty(t, record.Desired.Gaps)
	assert.Contains(t, record.Desired.Secrets, "shop")
}
