// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestAnIgnoreRuleOfTheOperatorIsNamedWithItsFile(t *testing.T) {
	var s Source
	s.settings.IgnoreDrift = []config.IgnoreRule{{Kind: "VirtualService", Paths: []string{"/spec/hosts", "/spec/http"}}}
	assert.Equal(t, "VirtualService:/spec/http in the operator's watches.yaml",
		s.ignoreRuleOf(&unstructured.Unstructured{}))
}
