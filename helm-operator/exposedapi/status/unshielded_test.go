// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestARootThatCannotRefuseAPathSaysWhyItIsClosed(t *testing.T) {
	in := Input{API: shop(), Route: "uid", Unshielded: "/sales"}
	in.API.Path = "/"
	got := routed(in)
	assert.Equal(t, metav1.ConditionFalse, got.Status)
	assert.Equal(t, oda.ReasonPathConflict, got.Reason)
	assert.Regexp(t, "responds with 503.* the path /sales .* another spec.path", got.Message)
}
