// SPDX-License-Identifier: Apache-2.0

package move

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

const (
	ours      = "gw-shop-db-password"
	generated = ours + ", labels: {helm.sdk.operatorframework.io/owner-uid: service}"
)

// generatingMove has a generated password, which status.generated lists as the Secret made. Each of the secrets is the
// name with further metadata, "=", and its keys. The value of a key is its name in capitals.
func generatingMove(t *testing.T, secrets ...string) *scene {
	t.Helper()
	s := harmlessMove(t)
	s.objects = nil
	s.edit(`
spec: {domains: [{name: shop, passwordMap: [{alias: db, generate: true}]}], peering: [{name: a, domain: shop}]}
status:
  generated:
    - {kind: Secret, name: of-the-domain, context: {path: "spec.domains[0].settings.passphrase", domain: shop}}
    - {kind: Secret, name: made, context: {path: "spec.domains[4].passwordMap[2]", domain: shop, alias: db}}`)
	for _, secret := range secrets {
		metadata, keys, _ := strings.Cut(secret, "=")
		var data []string
		for key := range strings.FieldsSeq(keys) {
			data = append(data, key+": "+base64.StdEncoding.EncodeToString([]byte(strings.ToUpper(key))))
		}
		s.put("{apiVersion: v1, kind: Secret, metadata: {name: " + metadata + "}, " +
			"data: {" + strings.Join(data, ", ") + "}}")
	}
	return s
}

func TestAGeneratedSecretIsCopiedWhateverItsKey(t *testing.T) {
	for keys, want := range map[string]string{"value": "VALUE", "other password": "PASSWORD"} {
		result := generatingMove(t, "made="+keys).compare()
		assert.Empty(t, result.Obstacles)
		require.Len(t, result.Writes, 1)
		copied, _ := result.Writes[0].After.(*corev1.Secret)
		assert.Equal(t, ours, copied.Name)
		assert.Equal(t, map[string][]byte{"password": []byte(want)}, copied.Data)
		assert.Empty(t, copied.OwnerReferences)
	}
}

func TestAValueThatMayDifferFromThatOfTheOldGatewaysIsAnObstacleUntilTheUserAsksForANewOne(t *testing.T) {
	for cause, secrets := range map[string][]string{
		`"made", which status.generated names, does not exist`: nil,
		"nor a single value":                 {"made=a b"},
		"has another value than Secret made": {"made=value", generated + "=password"},
		"this operator has generated":        {generated + "=password"},
	} {
		s := generatingMove(t, secrets...)
		result := s.compare()
		require.Len(t, result.Obstacles, 1, cause)
		assert.Contains(t, result.Obstacles[0].Cause, cause)
		assert.NotRegexp(t, "VALUE|PASSWORD", result.Obstacles[0])
		assert.Contains(t, result.Obstacles[0].Remedy, "regenerate-secrets="+ours)
		assert.Empty(t, result.Obstacles[0].ID)

		s.edit("metadata: {annotations: {datapower.ibm.com/regenerate-secrets: " + ours + "}}")
		result = s.compare()
		assert.Empty(t, result.Obstacles, cause)
		assert.Empty(t, result.Writes, cause)
	}
}

func TestASecretThatHasItsValueNeedsNoCopy(t *testing.T) {
	for name, secrets := range map[string][]string{
		"an earlier run has copied it": {"made=password", generated + "=password"},
		"the user has provided it":     {ours + "=password"},
	} {
		result := generatingMove(t, secrets...).compare()
		assert.Empty(t, result.Obstacles, name)
		assert.Empty(t, result.Writes, name)
	}
}

func TestASecretOfTheOtherOperatorWithOurNameIsNotDeletedWithTheService(t *testing.T) {
	result := generatingMove(t, ours+", ownerReferences: [{uid: service}]=password").compare()
	require.Len(t, result.Writes, 1)
	assert.Empty(t, result.Writes[0].After.GetOwnerReferences())
}
