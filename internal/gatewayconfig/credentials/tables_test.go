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

func TestATableWithTabsAndAMapWithBracesHaveCredentials(t *testing.T) {
	assert.Equal(t, []int{1}, CredentialLines("users.tsv", []byte("user\tpassword\nshop\thush\n"), false))
	assert.Equal(t, []int{1}, CredentialLines("db.yaml", []byte("db: {user: shop, password: Passw0rd!}\n"), false))
	assert.Empty(t, SecretLines("login.js", []byte("send({user: name, password: typed1});\n")))
}

func TestAPersonMustReadAPropertyWithBlanks(t *testing.T) {
	phrase := []byte("db.password=correct horse battery\n")
	assert.Equal(t, []int{1}, SecretLines("db.properties", phrase))
	assert.Empty(t, CredentialLines("db.properties", phrase, false))
}
