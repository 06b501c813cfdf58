// SPDX-License-Identifier: Apache-2.0

package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestInstalledValuesMayBeUTF16(t *testing.T) {
	text := PowerShell("debug: true\n")
	accepted := &corev1.ConfigMap{BinaryData: map[string][]byte{config.ServiceValuesKey: []byte(text)}}
	accepted.Namespace, accepted.Name = "system", config.AcceptedValuesConfigMap
	got, err := ReadSite(t.Context(), fake.NewFakeClient(accepted), "system")
	require.NoError(t, err)
	assert.Equal(t, config.ChartValues{config.ServiceValuesKey: text}, got.Values)
}
