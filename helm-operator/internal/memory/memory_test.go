package memory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
)

func TestAValueBelongsToOneResource(t *testing.T) {
	var counts memory.Map[int]
	first := &metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "first"}
	*counts.Get(first) = 7
	assert.Equal(t, 7, *counts.Get(first))
	assert.Zero(t, *counts.Get(&metav1.ObjectMeta{Namespace: "test", Name: "gw", UID: "other"}))

	second := &metav1.ObjectMeta{Namespace: "prod", Name: "gw", UID: "second"}
	assert.Zero(t, *counts.Get(second), "a resource inherits nothing from a deleted one of the same name")
	*counts.Get(second) = 8
	counts.Forget(types.NamespacedName{Namespace: "prod", Name: "gw"})
	assert.Zero(t, *counts.Get(second))
}
