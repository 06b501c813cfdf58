// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAValidCAThatInitCannotReadIsNotCalledDamaged(t *testing.T) {
	u := offline(t, Files{"root": pki.PEM(pki.Root())})
	run := func(line string) {
		words := strings.Fields(line)
		out, err := exec.CommandContext(t.Context(), words[0], words[1:]...).CombinedOutput()
		require.NoError(t, err, string(out))
	}
	initWith := func(name, file string) error {
		return u.Run("init", name, acceptFree, "--backend=https://orders", "--backend-ca="+file)
	}
	for _, format := range []string{"pem", "der"} {
		run("openssl crl2pkcs7 -nocrl -certfile root -out chain -outform " + format)
		err := initWith(format, "chain")
		require.ErrorContains(t, err, "PKCS #7")
		run(strings.Replace(regexp.MustCompile(`openssl .*`).FindString(err.Error()), "FILE", "chain", 1))
		require.NoError(t, initWith(format, "ca.pem"))
	}

	run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:brainpoolP256r1 -nodes -subj /CN=a -keyout k -out ec")
	assert.ErrorContains(t, initWith("shop", "ec"), "unsupported elliptic curve")
	run("openssl req -x509 -key k -subj /CN=a -set_serial -5 -out negative")
	assert.ErrorContains(t, initWith("shop", "negative"), "negative serial number")
}

func TestTheScriptRefusesAKeyInQuotesAndDropsAByteOrderMark(t *testing.T) {
	require.NoError(t, offline(t, nil).Run("init", "shop", acceptPaid, "--use=nonproduction"))
	for _, key := range []string{`"hush"`, "'hush'", `hush\`, "\u201chush\u201d"} {
		out, err := createSecrets(t, "ENTITLEMENT_KEY="+key)
		require.Error(t, err, key)
		assert.Contains(t, out, "Set it to the key alone.")
		assert.NotContains(t, out, "hush")
		assert.NoDirExists(t, "secrets")
	}
	out, err := createSecrets(t, "ENTITLEMENT_KEY=\ufeffhush.key_1-2")
	require.NoError(t, err, out)
	assert.Contains(t, FilesOf(t, "secrets")["ibm-entitlement-key"], `"password": "hush.key_1-2"`)
}
