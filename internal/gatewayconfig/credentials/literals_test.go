// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

func TestEachFormOfALiteralIsFoundUnderEachName(t *testing.T) {
	for _, form := range []string{
		`var NAME = "hush";`, `{"NAME": "hush"}`, `h['NAME']='hush'`, `h.set('NAME', 'hush');`, `if (NAME === "hush")`,
		`"{\"NAME\": \"hush\"}"`, `{"name": "NAME", "value": "hush"}`, `let $NAME := "hush"`, `o.setNAME("hush")`,
		`<p name="NAME" value="hush"/>`, "<p value='hush' key='db.NAME'/>", "<p name=\"NAME\"\n value=\"hush\"/>",
		`<a:NAME Type="b">hush</a:NAME>`, `<NAME><![CDATA[hush]]></NAME>`, `<name>NAME</name><value>hush</value>`,
		`<xsl:param name="NAME" select="'hush'"/>`, `<xsl:variable name="NAME">hush</xsl:variable>`,
		`<dp:set-http-request-header name="'NAME'" value="'hush'"/>`, `"https://a/?b=c&amp;NAME=hush"`,
		"db.NAME=hush\r\n", "  NAME: hush\n", "- name: NAME\n  value: hush\n",
	} {
		for _, name := range []string{"password", "PWD", "api_key", "clientSecret", "Authorization", "access-token"} {
			text := "\n" + strings.ReplaceAll(form, "NAME", name)
			assert.Equal(t, []int{2}, SecretLines("a", []byte(text)), text)
		}
		assert.Empty(t, SecretLines("a", []byte(strings.ReplaceAll(form, "NAME", "passwordLength"))), form)
	}
	for _, text := range []string{
		`x = "Basic dXNlcjpodXNo"`, `x = "Bearer 0123456789abcdef"`, `ftp://u:hush@host`, `token = "9f3a77c1"`,
		`dp:encode('u:hush', 'base-64')`, `password = "пароль"`,
	} {
		assert.Equal(t, []int{1}, SecretLines("a.js", []byte(text)), text)
	}
}

func TestComputedValuesAreNotLiterals(t *testing.T) {
	for _, text := range []string{
		`<xsl:variable name="token" select="str:tokenize($path, '/')"/>`, `<xsl:param name="password" select="''"/>`,
		`<dp:set-http-request-header name="'Authorization'" value="concat('Basic ', $login)"/>`,
		`<password><xsl:value-of select="$p"/></password>`, `<xs:element name="password" type="xs:string"/>`,
		`password = request.password;`, `h.set('Authorization', 'Bearer ' + token)`, `log("password: " + p + "!")`,
		`{password: "${PASSWORD}"}`, `{token: "comment.line"}`, `Basic authentication`, `"https://a:443/b@c"`,
		`typeof password === 'undefined'`, `<Password class="PasswordAlias">db</Password>`,
		`RegExp("^(?:https?://)?(?:[a-z]+@)?")`,
	} {
		assert.Empty(t, SecretLines("a.js", []byte(text)), text)
	}
}

// In the export, exactly the values with "hush" are secret, and exactly the values "alias" are aliases.
func TestOnlySecretPropertiesAreFound(t *testing.T) {
	export, err := objectexport.Parse(`<datapower-configuration>
<A><AULDAPBindPassword>hush</AULDAPBindPassword><AULDAPBindPasswordAlias>alias</AULDAPBindPasswordAlias></A>
<A><BasicAuthPass>hush</BasicAuthPass><Community>hush</Community><ClientSecret>hush</ClientSecret></A>
<A><Password class="PasswordAlias">alias</Password><GenerateClientSecret>on</GenerateClientSecret></A>
<A><Password>alias</Password><PasswordAlias>on</PasswordAlias><TokenSecret>key</TokenSecret></A>
<A><Password>hush</Password><PasswordAlias>off</PasswordAlias><PasswordField>p</PasswordField></A>
<A><HeaderTag>Authorization</HeaderTag><HeaderTagValue>hush</HeaderTagValue><URL>ftp://u:hush@a</URL></A>
<A><Variable>var://context/a/password</Variable><Value>hush</Value></A>
<A><Variable>var://context/a/password</Variable><Value>var://context/b/c</Value></A>
<A><Match>*/*/*?Name=a&amp;Property=Password</Match><Value>hush</Value></A>
<A><Match>*/*/*?Property=Password</Match><Value>${db}</Value></A>
</datapower-configuration>`)
	require.NoError(t, err)
	for parent, value := range export.Root.Values {
		property := PropertyOf(parent, value, SecretVariables{})
		assert.Equal(t, strings.Contains(value.Text, "hush"), property.Secret, "line %d: %s", value.Line, value.Tag)
		assert.Equal(t, value.Text == "alias", property.Alias, "line %d: %s", value.Line, value.Tag)
		assert.NotContains(t, property.Rest, "hush")
	}
}

func TestWordsNamesAndExamplesAreOnlyASuspicion(t *testing.T) {
	for text, isProven := range map[string]bool{
		`password = "Zq81vTx0"`: true, `credentials = "shop:s3cret"`: true, `x = "Basic dXNlcjpodXNo"`: true,
		`ftp://u:hush@host`: true, `dp:encode('u:hush', 'base-64')`: true,
		`password = "required field"`: false, `password = "wsse:Password"`: false, `ftp://user:password@host`: false,
		`secret = "invalidClientCredentials"`: false, `btoa("user:pass")`: false,
		`secretKey = "QwHdKzMxNvBaLsKdJfHgPoIuYt"`: true, `apiKey = "qwhdkzmxnvbalskdjfhgpoiuyt"`: true,
		`password="admin:supersecret"`: true, `secret = "aes256-Zq81vTx0"`: true,
		`credentials = "user:password"`: false,
		`credential = "group:gold"`:     false, `secret = "jwt-hs256-key"`: false, `secretKey = "aes256-cbc"`: false,
		`secret = "A128CBC-HS256"`: false, `secret = "missingJWTSigningSecret"`: false,
	} {
		assert.Equal(t, []int{1}, SecretLines("a.js", []byte(text)), text)
		assert.Equal(t, isProven, len(CredentialLines("a.js", []byte(text), true)) > 0, text)
	}
}

func TestAPropertyIsACredentialOnlyInADataFile(t *testing.T) {
	for _, text := range []string{
		"a=b\npassword=Zq81vTx0\n", "a=b\rpassword=Zq81vTx0\rc=d", "\ufeffpassword=Zq81vTx0",
	} {
		assert.NotEmpty(t, CredentialLines("a.properties", []byte(text), false), "%q", text)
		assert.Empty(t, CredentialLines("a.js.bak", []byte(text), true), "%q", text)
	}
}

func TestAPositionInAListOrAMessageIsOnlyASuspicion(t *testing.T) {
	for text, isProven := range map[string]bool{
		`{"nextPageToken":"CiAKGjBpNDd2Nmp2Zml2cXRwYjBpOXA"}`: false, `continuation_token: Zq81vTx0`: false,
		`error.invalid.password=E4012x`: false, `message.password=ERR4012x`: false,
		`message.broker.password=Zq81vTx0`: true, `error.mail.password=admin123`: true,
		`{"nextPassword":"Zq81vTx0"}`: true, `{"accessToken":"CiAKGjBpNDd2Nmp2Zml2cXRwYjBpOXA"}`: true,
	} {
		assert.NotEmpty(t, SecretLines("a", []byte(text)), text)
		assert.Equal(t, isProven, len(CredentialLines("a", []byte(text), false)) > 0, text)
	}
}

func TestABlankSeparatesAValueOnlyInAPropertiesFile(t *testing.T) {
	text := []byte("db.password Xk9fQ2mZ7pL4vR8t\n# password policy\nmq.password\thush\npassword ${DB}\n")
	assert.Equal(t, []int{1}, CredentialLines("a.properties", text, false))
	assert.Equal(t, []int{1, 3}, SecretLines("a.properties.bak", text))
	assert.Empty(t, SecretLines("a.txt", text))
}

func TestSystemVariablesAndFreeTextsLoseTheirCredentials(t *testing.T) {
	const random = "Xk9fQ2mZ7pL4vR8t"
	for line, want := range map[string]string{
		"set-system-var var://system/x/password hush": `set-system-var var://system/x/password "X"`,
		"# old token ghp_" + random:                   "# old token X",
		"# token: " + random + " of Monday":           "# token: X",
		`summary "apikey=` + random + `"`:             `summary "apikey=X"`,
		`summary "the token ` + random + ` is old"`:   `summary "the token X is old"`,
	} {
		assert.Equal(t, want, Replace(line, new(Scanner).Line(line), "X"))
	}
	for _, line := range []string{
		"set-system-var var://system/x/host " + random, "# the token endpoint-of-oauth2-provider",
		`summary "token introspection-service"`,
	} {
		assert.Empty(t, new(Scanner).Line(line), line)
	}
}
