// SPDX-License-Identifier: Apache-2.0

package support

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
)

// This is the one table of secret names for import, export and must-gather.
func TestAllReadersAgreeOnWhichNamesAreSecret(t *testing.T) {
	const value = "a1b2c3d4e5"
	for name, isSecret := range map[string]bool{
		"password": true, "db_pass": true, "X-API-Key": true, "Ocp-Apim-Subscription-Key": true, "X-Access-Key": true,
		"aesKey": true, "masterKey": true, "accountKey": true, "client_secret": true, "X-Auth-Token": true,
		"Authorization": true, "passcode": true, "credentials": true, "hmacKeyB64": true,
		"Content-Type": false, "cacheKey": false, "passwordFile": false, "tokenUrl": false, "bypass": false,
	} {
		command := fmt.Sprintf("inject back %q %q", name, value)
		assert.Equal(t, isSecret, len(new(credentials.Scanner).Line(command)) > 0, "%s in a command", name)

		script := fmt.Appendf(nil, "headers.set(%q, %q);", name, value)
		assert.Equal(t, isSecret, len(credentials.SecretLines("a.js", script)) > 0, "%s in a script", name)

		export, err := importpackage.ParseExport(fmt.Appendf(nil, `<datapower-configuration><configuration>
<A name="a"><HeaderTag>%s</HeaderTag><HeaderTagValue>%s</HeaderTagValue></A>
</configuration></datapower-configuration>`, name, value))
		require.NoError(t, err)
		object := export.Objects()[0]
		property := credentials.PropertyOf(object, object.Children[1], credentials.SecretVariables{})
		assert.Equal(t, isSecret, property.Secret, "%s in an export", name)

		line := name + ": " + value
		assert.Equal(t, isSecret, removeForms(line) != line, "%s in an archive", name)
		assert.Equal(t, isSecret, credentials.IsSecretHeader(name, value), "%s as a header", name)
	}
}

func TestAReferenceToAKeyObjectIsNoSecret(t *testing.T) {
	var scanner credentials.Scanner
	for _, line := range []string{
		`key "signer" "cert:///signer.pem"`, `parameter "signing-key" "signer"`,
		`modify "*/*/*?Property=SigningKey" change "" "other"`,
		`inject front "Access-Control-Allow-Credentials" "true"`,
	} {
		assert.Empty(t, scanner.Line(line), line)
	}
	for _, line := range []string{`password "signer"`, `key "other" "cert:///other.pem" password "other"`} {
		assert.Len(t, scanner.Line(line), 1, "a password may equal the name of a key: %s", line)
	}
}
