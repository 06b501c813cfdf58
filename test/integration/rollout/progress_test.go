//go:build slow

package rollout_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const progress = `{.status.rolloutState} {.status.conditions[?(@.type=="Stalled")].reason}` +
	`{.status.conditions[?(@.type=="Reconciling")].reason}.`

func TestARejectionStallsTheServiceAndTheRollbackIsNoUpgrade(t *testing.T) {
	s := shared.Start(t, "stalled", rollouttest.QuickGate, "replicas: 2")
	s.Becomes("dp/gw", progress, "Stable .")
	good := s.Field("statefulset/gw", rollouttest.UpdateRevision)

	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	s.Becomes("dp/gw", progress, "Rejected ObjectsDown.")
	row := s.Kubectl("get", "dp", "gw", "--no-headers")
	assert.Contains(t, row, "missing.pem")
	assert.LessOrEqual(t, len(row), 160, row)
	upgrades := s.Kubectl("get", "events", "--field-selector=reason=UpgradeSuccessful", "--output=name")
	assert.Len(t, strings.Fields(upgrades), 1, "only the edit is an upgrade")

	s.Patch("configmap/shop", `{"data":{"b.cfg":null}}`)
	s.Becomes("dp/gw", progress, "Stable .")
}
