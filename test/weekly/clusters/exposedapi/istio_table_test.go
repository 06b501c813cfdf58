//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/routing"
)

// make test-istio checks the expectations of this table against a real istiod.
func TestRoutedIsAsTheTableOfIstioCasesExpects(t *testing.T) {
	t.Parallel()
	for _, c := range routing.Table(t) {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			scene := c.Play(t, shared.With(t))
			scene.Until("the APIs have the expected status", func() error { return c.Check(scene) })
		})
	}
}
