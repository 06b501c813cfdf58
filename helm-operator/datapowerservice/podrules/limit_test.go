// SPDX-License-Identifier: Apache-2.0

package podrules

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
)

func TestAThousandSpellingsOfARuleCauseFewComparisons(t *testing.T) {
	withImage := func(image string) []byte {
		return []byte(`{"spec":{"containers":[{"name":"datapower","image":"` + image + `"}]}}`)
	}
	var rules Rules
	for zeros := range 1000 {
		rules = append(rules, "/spec/template/spec/containers/0"+strings.Repeat("0", zeros)+"/image")
	}
	comparisons := 0
	counted := func(template *corev1.PodTemplateSpec) string {
		comparisons++
		return Image(template)
	}

	assert.Len(t, rules.HoldingBack(counted, withImage("old"), withImage("new")), len(rules))
	assert.LessOrEqual(t, comparisons, 50)
}
