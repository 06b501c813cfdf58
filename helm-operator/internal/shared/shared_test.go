// SPDX-License-Identifier: Apache-2.0

package shared

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func emptyTable() {
	clear(table.values)
	table.size = 0
}

func addressOf(value any) uintptr { return reflect.ValueOf(value).Pointer() }

// draw returns one of few values, so that many values are equal or differ only in their type.
func draw(random *rand.Rand, depth int) any {
	leaves := []any{
		nil, "", "1", int64(1), 1.0, true, false, []any{}, []any(nil), map[string]any{}, map[string]any(nil),
		map[string]string{}, map[string]string(nil), map[string]string{"a": "1"}, []string{"no JSON"},
	}
	switch kind := random.IntN(3); {
	case depth == 0 || kind == 0:
		return leaves[random.IntN(len(leaves))]
	case kind == 1:
		return []any{draw(random, depth-1), draw(random, depth-1)}[:1+random.IntN(2)]
	}
	return map[string]any{"a": draw(random, depth-1), fmt.Sprint(random.IntN(2)): draw(random, depth-1)}
}

func TestAnInternedValueEqualsItsOriginalAndStaysSo(t *testing.T) {
	const count = 3000
	var workers sync.WaitGroup
	for worker := range uint64(2) {
		workers.Go(func() {
			drawn, expected := rand.New(rand.NewPCG(worker, 1)), rand.New(rand.NewPCG(worker, 1))
			var results [][]any
			for range count {
				original := draw(drawn, 4)
				once := JSON(original)
				results = append(results, []any{original, once, JSON(once)})
			}
			for _, result := range results {
				want := draw(expected, 4)
				assert.Equal(t, []any{want, want, want}, result)
			}
		})
	}
	workers.Wait()
}

func TestObjectsShareEqualPartsButNotTheirTopLevels(t *testing.T) {
	emptyTable()
	interned := func() *unstructured.Unstructured {
		u := &unstructured.Unstructured{Object: map[string]any{
			"metadata": map[string]any{"name": "gw"}, "spec": map[string]any{"replicas": int64(3)},
		}}
		Object(u)
		return u
	}
	first, second := interned(), interned()
	assert.Equal(t, addressOf(first.Object["spec"]), addressOf(second.Object["spec"]))
	first.SetName("other")
	delete(first.Object, "spec")
	assert.Equal(t, "gw", second.GetName())
	assert.Equal(t, second, interned())
}

func TestMetadataSharesEqualLabels(t *testing.T) {
	emptyTable()
	first := metav1.ObjectMeta{
		Namespace: "shop", Labels: map[string]string{"app": "gw"},
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Pod", Name: "gw", UID: "1"}},
	}
	second, want := first.DeepCopy(), *first.DeepCopy()
	Metadata(&first)
	Metadata(second)
	assert.Equal(t, want, first)
	assert.Equal(t, addressOf(first.Labels), addressOf(second.Labels))
}

func TestTheTableKeepsLittleOfWhatUsersHaveWritten(t *testing.T) {
	for i := range 100 {
		JSON(map[string]any{"large": fmt.Sprint(i, strings.Repeat("x", 1<<(i%23)))})
		kept := 0
		for _, value := range table.values {
			text, _ := value.(string)
			kept += len(text)
		}
		require.LessOrEqual(t, kept, maxTableSize)
	}
}

func TestALargeCommonPartIsStoredRarelyAlthoughEachParentDiffers(t *testing.T) {
	emptyTable()
	const services = 500
	var kept []map[string]any
	copies := map[uintptr]bool{}
	for service := range services {
		var versions []any
		for version := range 100 {
			versions = append(versions, map[string]any{"name": fmt.Sprint(version), "licenses": []any{"L-1", "L-2"}})
		}
		status := JSON(map[string]any{"name": fmt.Sprint(service), "versions": versions})
		kept, copies[addressOf(status["versions"])] = append(kept, status), true
	}
	assert.Len(t, kept, services)
	assert.Len(t, copies, 1)
}

func TestLabelsOfTwoTypesAreBothShared(t *testing.T) {
	emptyTable()
	first := JSON(map[string]string{"app": "gw"})
	JSON(map[string]any{"app": "gw"})
	assert.Equal(t, addressOf(first), addressOf(JSON(map[string]string{"app": "gw"})))
}
