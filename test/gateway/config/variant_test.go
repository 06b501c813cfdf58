// SPDX-License-Identifier: Apache-2.0

package config

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachVariantChangesOneAnswer(t *testing.T) {
	files := Files{
		startupFile: []byte("mkdir local:///a\ndomain shop\nexit\n" + WebService(healthService, 7879)),
		startupOf("shop"): []byte(`mkdir local:///b
crypto; key a cert:///a.pem; certificate a cert:///a.pem; idcred a a a
ssl-server with; idcred a; ciphers ECDHE_RSA_WITH_AES_256_GCM_SHA384; exit
ssl-server without; idcred a; exit`),
		FolderUserCerts + "/shop/a.pem": []byte("PEM"),
	}
	type answers struct{ health, defaultFolder, shopFolder, withoutCiphers bool }
	for text, want := range map[string]answers{
		"":                   {true, true, true, false},
		"health=down":        {false, true, true, false},
		"mkdir=refused":      {true, false, false, false},
		"mkdir=default-only": {true, true, false, false},
		"ciphers=optional":   {true, true, true, true},
	} {
		variant, err := ParseVariant(text)
		require.NoError(t, err)
		loaded := variant.Load(files)
		home, shop := loaded.Domain(DefaultDomain), loaded.Domain("shop")
		assert.Equal(t, want, answers{
			loaded.Up(DefaultDomain, home.Object(ClassHTTPHandler, healthService)),
			len(home.Folders) > 0, len(shop.Folders) > 0, loaded.Up("shop", shop.Object(ClassTLSServer, "without")),
		}, text)
		assert.True(t, loaded.Up("shop", shop.Object(ClassTLSServer, "with")), text)
	}
	_, err := ParseVariant("health=up")
	require.ErrorContains(t, err, "unknown start option")
}
