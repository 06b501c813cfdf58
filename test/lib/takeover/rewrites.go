// SPDX-License-Identifier: Apache-2.0

package takeover

import (
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// watchRecords returns the check that no rollout record has been written more than once since this call.
func watchRecords(e *env.Env) func() {
	recorded := recordEvents(e, &corev1.ConfigMapList{}, func(event watch.Event) string {
		object, isConfigMap := event.Object.(*corev1.ConfigMap)
		if isConfigMap && strings.HasSuffix(object.Name, revision.RecordName("")) {
			return object.Name
		}
		return ""
	})
	return func() {
		e.Helper()
		written := slices.Sorted(slices.Values(recorded()))
		e.Log("The upgrade has written these records:", written)
		assert.Equal(e, slices.Compact(slices.Clone(written)), written, "the upgrade has rewritten a record twice")
	}
}
