// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPunctuationDoesNotHideASecretColumn(t *testing.T) {
	for header, isSecret := range map[string]bool{
		"password*": true, "password:": true, "password (prod)": true, "[api  key]": true,
		"password (length)": false,
	} {
		assert.Equal(t, isSecret, secretColumns("user,"+header+"\nshop,hush\n") != nil, header)
	}
}
