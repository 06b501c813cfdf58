// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

func TestOnlyUsedKeysAreHashedAndALargeInputDisplacesNoSmallOne(t *testing.T) {
	large := map[string][]byte{}
	for i := range rolloutrecord.MaxUsedKeys {
		large[fmt.Sprint(i)] = nil
	}
	same := []byte("same")
	in := gatewayconfig.Input{
		Spec: &v1beta3.DataPowerServiceSpec{
			ExtraExe: []string{"large", "small"}, Users: []v1beta3.User{{PasswordSecret: "admin", PasswordKey: "own"}},
		},
		ConfigMaps: gatewayconfig.Objects{"large": large, "small": {"a": same, "b": same}},
		Secrets:    gatewayconfig.Objects{"admin": {"own": same, "unused": same}},
	}
	keys := keyHashes("key", in)
	assert.NotContains(t, keys, "ConfigMap/large")
	small, admin := keys["ConfigMap/small"], keys["Secret/admin"]
	assert.True(t, small.Has("any"))
	assert.NotEqual(t, small.Hashes["a"], small.Hashes["b"])
	assert.False(t, admin.Has("unused"))
	assert.True(t, admin.Has("salt"), "an optional key that is absent")
	assert.NotEqual(t, admin, keyHashes("another key", in)["Secret/admin"])

	in.Secrets["admin"]["own"] = []byte("renewed")
	assert.NotEqual(t, admin, keyHashes("key", in)["Secret/admin"])
}
