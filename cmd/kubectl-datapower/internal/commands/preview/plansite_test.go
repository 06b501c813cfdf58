// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestTheRecordOfAPausedOrHibernatingServiceSaysNothingAboutTheChartValues(t *testing.T) {
	for annotation, want := range map[string]bool{
		datapower.StopAnnotation: true, datapower.PauseAnnotation: false, datapower.HibernateAnnotation: false,
	} {
		live := &unstructured.Unstructured{}
		live.SetAnnotations(map[string]string{annotation: "true"})
		assert.Equal(t, want, isDeployed(live), annotation)
	}
}
