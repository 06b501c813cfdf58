//go:build slow

package product_test

import "testing"

func TestANamespaceThatIsRestoredWithItsOldOwnerReferencesComesBackToLife(t *testing.T) {
	t.Parallel()
	restoreNamespace(t, "restored-with-owners", true)
}
