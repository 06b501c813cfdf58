// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package manifests_test

import (
	"path/filepath"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

// TestTheShortJourneyOfCI has the phases of [TestTheJourneyOfAnInstallationByManifests] that every change must pass.
func TestTheShortJourneyOfCI(t *testing.T) {
	w := newJourney(t)
	w.installAndUpgrade(w.newCertificate())
	w.Phase("the rollout gate rejects a wrong change and passes its correction, and no request fails", func() {
		gateways.Test(w.Context(), w.TB.(*testing.T), w.Env, gateways.Options{
			Image: gatewayImage, Memory: "2Gi", Report: filepath.Join(w.now.root, "dist/e2e/report"),
			Only:       recording.Step, // This is the step "short", with the project of init.
			SharesNode: true,
		})
	})
	w.Phase("the uninstallation leaves the gateways' data and nothing else", func() {
		w.Delete("service/web") // The test has created this Service for the load.
		w.uninstall()
	})
	w.Phase("the objects of the test are removed", w.cleanUp)
}
