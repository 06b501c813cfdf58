// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package soak_test

import (
	"os"
	"testing"
	"time"

	"github.com/datapower-operator/datapower-operator/test/e2e/gateways"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/bymanifests"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestASoakRollsBackALateFailureAndPromotesAGoodChange(t *testing.T) {
	j := env.NewJourney(t)
	j.Patience = 5 * time.Minute // A rejection can take a pause between two checks, a timeout and a drain.
	checkout, image := env.File(t), os.Getenv("E2E_IMAGE")
	j.Phase("the operator is installed", func() { installation.Install(j.Env, checkout, image) })
	j.Phase("changes soak, and no request fails", func() {
		j.TB.(*testing.T).Run("side by side", func(t *testing.T) { // Run waits for the parallel subtests.
			gateways.Soaks(t, j.Env, gateways.Options{Image: bymanifests.GatewayImage, Memory: "2Gi"})
		})
	})
	j.Phase("the operator is removed", func() { installation.Remove(j.Env, checkout, image) })
}
