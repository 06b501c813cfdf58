// SPDX-License-Identifier: Apache-2.0

package commonmeta_test

import (
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
)

func TestAfterAnyChangesAnObjectHasTheLastMetadataAndTheKeysOfOthers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	some := func() map[string]string {
		entries := map[string]string{}
		for range random.IntN(4) {
			entries[[]string{"a", "b", "c"}[random.IntN(3)]] = []string{"", "x", "y"}[random.IntN(3)]
		}
		return entries
	}
	others := map[string]string{"backup": "daily"}
	object := &metav1.ObjectMeta{Labels: maps.Clone(others), Annotations: maps.Clone(others)}
	for range 500 {
		metadata := commonmeta.Metadata{Labels: some(), Annotations: some()}
		metadata.Update(object)
		require.Equal(t, metadata, commonmeta.On(object))
		require.Equal(t, metadata.Digest(), object.Labels[commonmeta.Key])

		cleared := object.DeepCopy()
		commonmeta.Metadata{}.Update(cleared)
		require.Equal(t, &metav1.ObjectMeta{Labels: others, Annotations: others}, cleared)
	}
}

func TestAKeyThatOthersHaveSetStaysTheirsUnlessItsValueChanges(t *testing.T) {
	metadata := commonmeta.Metadata{Labels: map[string]string{"same": "a", "different": "a"}}
	object := &metav1.ObjectMeta{Labels: map[string]string{"same": "a", "different": "b"}}
	written := object.DeepCopy()
	metadata.AddTo(written)
	assert.Equal(t, "b", written.Labels["different"])

	metadata.Update(object)
	assert.Equal(t, "a", object.Labels["different"])
	commonmeta.Metadata{}.Update(object)
	assert.Equal(t, map[string]string{"same": "a"}, object.Labels)
}

func TestAnEditedListOfKeysRemovesNoKeyOfTheOperator(t *testing.T) {
	const service = "datapower.ibm.com/service"
	for _, list := range []string{"", "not JSON", `{"labels":["` + service + `"]}`} {
		object := &metav1.ObjectMeta{
			Labels:      map[string]string{service: "gw", commonmeta.Key: ""},
			Annotations: map[string]string{commonmeta.Key: list},
		}
		commonmeta.Metadata{}.Update(object)
		assert.Equal(t, map[string]string{service: "gw"}, object.Labels, list)
	}
}
