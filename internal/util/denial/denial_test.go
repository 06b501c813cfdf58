// SPDX-License-Identifier: Apache-2.0

package denial

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyTheAuthorizersRefusalIsADenial(t *testing.T) {
	const (
		create = `pods is forbidden: User "ci" cannot create resource "pods" in API group "" in the namespace "shop"`
		patch  = `secrets "admin" is forbidden: User "Jo Doe" cannot patch resource "secrets" in API group ""`
	)
	for message, want := range map[string]Denial{
		create:                       {create, "create", "pods"},
		"write the Secret: " + patch: {patch, "patch", "secrets"},
		`pods "gw-0" is forbidden: exceeded quota: small`:                        {},
		`pods "gw-0" is forbidden: ValidatingAdmissionPolicy 'p' denied request`: {},
	} {
		got, found := Find(message)
		assert.Equal(t, want, got, message)
		assert.Equal(t, want != Denial{}, found, message)
	}
}
