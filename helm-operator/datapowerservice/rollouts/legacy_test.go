// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestAStatefulSetThatHasOnlyLostItsPlanKeepsItsStableTemplate(t *testing.T) {
	f := newFixture(t)
	const stored = `{"spec":{"template":{"spec":{"containers":[{"image":"old"}]}}}}`
	f.put(&appsv1.ControllerRevision{
		ObjectMeta: metav1.ObjectMeta{Name: "old", Labels: map[string]string{datapower.ServiceLabel: "gw"}},
		Data:       runtime.RawExtension{Raw: []byte(stored)},
	})
	f.editSet(func(set *appsv1.StatefulSet) { set.Annotations = nil })
	f.restart()

	f.deploy("new")

	assert.Contains(t, string(f.stager.Record().Stable.Template), `"image":"old"`)
}
