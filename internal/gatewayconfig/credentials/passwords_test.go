// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// becomesMarker decides as import does, which asks for a proof only after a suspicion.
func becomesMarker(name, text string) bool {
	return len(SecretLines(name, []byte(text))) > 0 && len(CredentialLines(name, []byte(text), false)) > 0
}

func loginAsJSON(t *testing.T, password string) string {
	t.Helper()
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	require.NoError(t, encoder.Encode(map[string]string{"user": "shop", "password": password}))
	return text.String()
}

// keptOf draws passwords, and returns those that stay in each kind of file.
func keptOf(t *testing.T, draws int, draw func() string) map[string][]string {
	t.Helper()
	kept := map[string][]string{}
	for range draws {
		password := draw()
		files := map[string]string{"a.json": loginAsJSON(t, password), "a.properties": "db.password=" + password + "\n"}
		for name, text := range files {
			if !becomesMarker(name, text) {
				kept[name] = append(kept[name], password)
			}
		}
	}
	return kept
}

func TestAtMostOnePercentOfDrawnPasswordsStay(t *testing.T) {
	const lettersAndDigits = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
	const draws, shortest = 1000, 12
	random := rand.New(rand.NewPCG(1, 2))
	for _, symbols := range []string{"", "+/", "!@#$%^&*", "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~"} {
		alphabet := lettersAndDigits + symbols
		for _, longest := range []int{shortest, 32} {
			kept := keptOf(t, draws, func() string {
				drawn := make([]byte, shortest+random.IntN(longest-shortest+1))
				for i := range drawn {
					drawn[i] = alphabet[random.IntN(len(alphabet))]
				}
				return string(drawn)
			})
			t.Logf("with %q and up to %d characters, these stay: %q", symbols, longest, kept)
			assert.LessOrEqual(t, len(kept["a.json"]), draws/100)
			assert.LessOrEqual(t, len(kept["a.properties"]), draws/100)
		}
	}
}

func TestAPasswordThatAPersonHasChosenIsACredentialInEachForm(t *testing.T) {
	for _, password := range []string{
		"Passw0rd!", "Summer24!", "dpadmin01", "Xk#pQ!vRzLm$wT", "sEcReTpAsS", "Grün3rTee", "{xor}Lz4sLCgwLTs=",
		"$ecret123", "%Winter9", "+a8/Qx0Lm4pZ==", "ab(cd,ef", "[Zq81vTx0]",
	} {
		for form, name := range map[string]string{
			`{"password": "VALUE", "hint": "secretpass"}`: "a.json",
			`{"token": "VALUE"}`:                          "a.json",
			`var password = 'VALUE';`:                     "a.js",
			`<password>VALUE</password>`:                  "a.xml",
			`<password>VALUE<!-- of May --></password>`:   "a.xml",
			`<a value="VALUE" key="password"/>`:           "a.xml",
			"password=VALUE # of May\n":                   "a.properties",
			"password VALUE # of May\n":                   "a.properties",
			"password = VALUE ; of May\n":                 "a.ini",
			"- name: password\n  value: VALUE # of May\n": "a.yaml",
			"password: VALUE // of May\n":                 "a.conf",
			"db=Server=a; Password=VALUE; User=b\n":       "a.properties",
			"db=host=a password=VALUE user=b\n":           "a.properties",
			`{"db": "AccountKey=VALUE;Suffix=a"}`:         "a.json",
			`open("Name=a;AccountKey=VALUE")`:             "a.js",
			`<url>https://a/?b=c&amp;pwd=VALUE</url>`:     "a.xml",
		} {
			text := strings.ReplaceAll(form, "VALUE", password)
			assert.True(t, becomesMarker(name, text), text)
		}
	}
	for _, text := range []string{
		`{"db": "User=a;Password=ab&9xQ;"}`, `{"password": "\"Zq81vTx0"}`, "password='Zq81vTx0\n",
		`{"password": 84736251}`,
	} {
		assert.True(t, becomesMarker("a", text), text)
	}
}

func TestTheUsualConnectionStringsAndListsOfADataFileHaveCredentials(t *testing.T) {
	for _, form := range []string{
		`{"redis": "cache:6380,password=VALUE,ssl=True"}`,
		`{"db": "Server = a; Password = VALUE; User = b"}`,
		"url=jdbc:db2://a:50000/b:password=VALUE;user=c;\n",
		"url=jdbc:oracle:thin:scott/VALUE@db:1521/a\n",
		"db=Password=VALUE;Server=a\n",
		"db: password=VALUE host=a\n",
		"users[0].password=VALUE\n",
	} {
		for value, isCredential := range map[string]bool{"Gr33nTea!": true, "${DB_PASS1}": false} {
			text := strings.ReplaceAll(form, "VALUE", value)
			assert.Equal(t, isCredential, becomesMarker("a.properties", text), text)
		}
	}
	assert.False(t, becomesMarker("a.js", `var a=1,token=e.t1||b;`))
}

func TestAPlainValueOrAPlaceholderIsNoCredential(t *testing.T) {
	for _, value := range []string{
		"changeit", "Password:", "Contraseña", "YOUR_API_KEY", "X-IBM-Client-Secret", ".data-api", "$password",
		"#password", "request.password;", "invalidClientCredentials", "/oauth2/token", "Bearer <access_token>",
		"${DB_PASSWORD1}", "$(db.pass1)", "{{key1}}", "#[vars.p1]", "%PASS1%", "@{pwd}", "<key1>", "&lt;key1&gt;",
		"$1", "RS256", "dbPassword", "https://a/v1/token",
	} {
		assert.False(t, becomesMarker("a.json", loginAsJSON(t, value)), value)
		assert.False(t, becomesMarker("a.properties", "password="+value+"\n"), value)
	}
	for text, name := range map[string]string{
		`log("password:"+p1+"!")`: "a.js", `if(a="b",c&&d);token=next(a1,b)`: "a.js",
		"get(`/a?token=${t1 || t2}`)": "a.js", "<a\n  password=\"${p1}\"/>": "a.xml",
		`{"url": "/a?token=none&page=1"}`: "a.json", `{"a": "<a href=\"/b?token=none\">"}`: "a.json",
	} {
		assert.False(t, becomesMarker(name, text), text)
	}
}

func TestATableWithASecretColumnAndDataIsACredential(t *testing.T) {
	for text, isCredential := range map[string]bool{
		"user,password\nshop,hush\n":                      true,
		"\ufeff\"Password\";\"User\"\r\nhush;shop":        true,
		"Name\t API Key \rshop\thush\r":                   true,
		"sep=;\nLogins;;\n\nuser;pwd;host\nshop;hush;a\n": true,
		"password\nhush\n":                                true,
		"user,password\n,\n\n":                            false,
		"user,passwordLength\nshop,8\n":                   false,
		"word,count\ntoken,3\nsecret,4\n":                 false,
	} {
		assert.Equal(t, isCredential, becomesMarker("Logins.CSV", text), "%q", text)
		assert.False(t, becomesMarker("a.txt", text), "%q", text)
	}
}
