// SPDX-License-Identifier: Apache-2.0

package datapower_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/validation"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestVolumeName(t *testing.T) {
	// The digests are the output of: printf %s <path> | sha256sum | cut -c1-8
	tests := map[string]struct{ path, want string }{
		"a plain path gives its words":   {"/opt/ibm/datapower/drouter/config", "storage-opt-ibm-datapower-drouter-config"},
		"one with a dash gets a digest":  {"/a-b", "storage-a-b-590bb8f6"},
		"one with capitals gets another": {"/A/b", "storage-a-b-3c8bb3eb"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) { assert.Equal(t, test.want, datapower.VolumeName(test.path)) })
	}
	t.Run("any path makes a valid name", rapid.MakeCheck(func(t *rapid.T) {
		path := "/" + rapid.String().Draw(t, "path")
		assert.Empty(t, validation.IsDNS1123Label(datapower.VolumeName(path)))
	}))
}

func TestTheHeadlessServiceOfTheLongestNameIsValid(t *testing.T) {
	longest := strings.Repeat("a", datapower.MaxServiceNameLength)
	assert.Empty(t, validation.IsDNS1035Label(longest+"-headless"))
}
