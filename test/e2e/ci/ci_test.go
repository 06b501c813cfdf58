// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package ci_test

import (
	"path/filepath"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/gateway/recording"
)

// TestTheShortJourneyOfCI has the phases of test/e2e/weekly/manifests that every change must pass.
func TestTheShortJourneyOfCI(t *testing.T) {
	w := bymanifests.New(t)
	w.InstallAndUpgrade(w.NewCertificate())
	w.Phase("the rollout gate rejects a wrong change and passes its correction, and no request fails", func() {
		gateways.Test(w.Context(), w.TB.(*testing.T), w.Env, gateways.Options{
			Image: bymanifests.GatewayImage, Memory: "2Gi", Report: filepath.Join(w.Current.Root, "dist/e2e/report"),
			Only: recording.Step, // This is the step "short", with the project of init.
		})
	})
	w.Phase("the uninstallation leaves the gateways' data and nothing else", func() {
		w.Delete("service/web") // The test has created this Service for the load.
		w.Uninstall()
	})
	w.Phase("the objects of the test are removed", w.CleanUp)
}
