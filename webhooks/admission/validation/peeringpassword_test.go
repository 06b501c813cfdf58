// SPDX-License-Identifier: Apache-2.0

package validation_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

func peered(t *testing.T, version string, peerings ...string) *v1beta3.DataPowerService {
	t.Helper()
	svc := service(t, "version: "+version)
	for _, name := range peerings {
		svc.Spec.Peering = append(svc.Spec.Peering, v1beta3.Peering{Name: name, Domain: "default"})
	}
	return svc
}

func TestANewPeeringNeedsFirmwareThatCanSetItsPassword(t *testing.T) {
	t.Parallel()
	catalogue := loadCatalogue(t)
	lacking := []string{"10.0.0.0", "10.0.0.1", "10.0.1.0", "10.0.1.1", "10.0.1.2", "10.0.1.2sr1", "10.0.2.0"}
	capable := []string{"10.0.1.3", "10.0.1.10", "10.0.1.19", "10.0.1.20", "10.0.3.0", "10.0.0", "10.0-cd", "10.6-lts"}
	for _, version := range slices.Concat(lacking, capable) {
		errors, _ := validation.Service(peered(t, version, "a"), nil, catalogue)
		if slices.Contains(capable, version) {
			assert.Empty(t, texts(errors), version)
			continue
		}
		require.Len(t, errors, 1, version)
		assert.Regexp(t, `^spec.peering\[0\]: Forbidden: .*default password: use 10.0.1.3`, errors[0].Error())
	}
}

func TestOnlyAChangeThatGivesAPeeringTheDefaultPasswordIsRefused(t *testing.T) {
	t.Parallel()
	catalogue := loadCatalogue(t)
	const lacking, capable = "10.0.2.0", "10.6-lts"
	edited, rejected := peered(t, lacking, "a"), peered(t, capable, "a")
	edited.Spec.Replicas = new(int32(3))
	rejected.Status.Versions = &v1beta3.Versions{Reconciled: lacking}
	halfway := peered(t, capable, "a")
	halfway.Status.Firmware = []v1beta3.Firmware{{Info: v1beta3.FirmwareInfo{Version: "IDG." + lacking}}}
	for name, test := range map[string]struct {
		old, changed *v1beta3.DataPowerService
		refused      []string
	}{
		"another field":       {peered(t, lacking, "a"), edited, nil},
		"a similar firmware":  {peered(t, lacking, "a"), peered(t, "10.0.1.2", "a"), nil},
		"an upgrade":          {peered(t, lacking), peered(t, capable, "a"), nil},
		"an undone upgrade":   {rejected, peered(t, lacking, "a"), nil},
		"undone halfway":      {halfway, peered(t, lacking, "a"), nil},
		"a removed peering":   {peered(t, lacking, "a", "b"), peered(t, lacking, "b"), nil},
		"no peering is left":  {peered(t, capable, "a"), peered(t, lacking), nil},
		"the first peering":   {peered(t, lacking), peered(t, lacking, "a"), []string{"spec.peering[0]"}},
		"another peering":     {peered(t, lacking, "a"), peered(t, lacking, "a", "b"), []string{"spec.peering[1]"}},
		"a downgrade with it": {peered(t, capable, "a"), peered(t, lacking, "a"), []string{"spec.peering[0]"}},
	} {
		errors, _ := validation.Service(test.changed, test.old, catalogue)
		var refused []string
		for _, err := range errors {
			refused = append(refused, err.Field)
		}
		assert.Equal(t, test.refused, refused, name)
	}
}

func TestAStoredPeeringWithTheDefaultPasswordIsStillRendered(t *testing.T) {
	t.Parallel()
	errors, warnings := validation.Stored(peered(t, "10.0.2.0", "a"), loadCatalogue(t))
	assert.Empty(t, texts(errors))
	assert.Contains(t, strings.Join(warnings, "\n"), "spec.peering[0] has the default password")
}
