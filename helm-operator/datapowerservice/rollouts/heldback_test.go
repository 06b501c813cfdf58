// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/podrules"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

const (
	sidecarImagesRule = "/spec/template/spec/initContainers/*/image"
	annotationsRule   = "/spec/template/metadata/annotations"
)

// withSidecar returns a revision with a sidecar and a login. The sidecar comes from the spec if isOwn is true.
func withSidecar(image, password string, isOwn bool) rolloutrecord.Revision {
	login := revision.Packer{Service: "gw"}.Login(revision.Credentials{Username: "admin", Password: password})
	sidecars := fmt.Sprintf(`[{"name": "shipper", "image": %q}]`, image)
	r := rolloutrecord.NewRevision(fmt.Appendf(nil,
		`{"metadata": {"annotations": {%q: %q}},
		"spec": {"initContainers": %s, "containers": [{"name": "datapower"}]}}`,
		revision.LoginAnnotation, login.Name, sidecars))
	r.Spec = []byte("{}")
	if isOwn {
		r.Spec = fmt.Appendf(nil, `{"extraInitContainers": %s}`, sidecars)
	}
	return r
}

func TestARuleThatHoldsBackTheUsersSidecarOrTheLoginIsNamed(t *testing.T) {
	rules := podrules.Rules{annotationsRule, sidecarImagesRule}
	for name, c := range map[string]struct {
		image, password string
		isOwn           bool
		want            podrules.Rules
	}{
		"no change":          {"shipper:1", "a", true, nil},
		"the user's sidecar": {"shipper:2", "a", true, podrules.Rules{sidecarImagesRule}},
		"the site's sidecar": {"shipper:2", "a", false, nil},
		"a password":         {"shipper:1", "b", true, podrules.Rules{annotationsRule}},
	} {
		present := withSidecar("shipper:1", "a", c.isOwn)
		holding, _ := rulesAgainst(rules, present, withSidecar(c.image, c.password, c.isOwn))
		assert.ElementsMatch(t, c.want, holding, name)
	}
}

func TestASidecarThatLacksItsImageCausesAWarningUntilTheStatefulSetIsWritten(t *testing.T) {
	rules := podrules.Rules{sidecarImagesRule}
	recorded := withSidecar("example.com/shipper:2", "a", false).Template
	mirrored := withSidecar("mirror.example.com/shipper:2", "a", false).Template
	outdated := withSidecar("mirror.example.com/shipper:1", "a", false).Template
	assert.Empty(t, compareTemplates(rules, mirrored, recorded, false).warnings)

	held := compareTemplates(rules, outdated, recorded, false)
	require.Len(t, held.warnings, 1)
	assert.Contains(t, held.warnings[0].Message, sidecarImagesRule)
	assert.False(t, held.needsWrite)

	assert.True(t, compareTemplates(nil, outdated, recorded, true).needsWrite, "after the removal of the rule")
	assert.Equal(t, &templateCheck{}, compareTemplates(nil, mirrored, recorded, true), "after the write")
}
