// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"testing"

	. "github.com/datapower-operator/datapower-operator/test/plugintest"
)

func TestEachHeaderOfAReplacedFileIsASettingOfItsOwn(t *testing.T) {
	gateway := func(command string) string { return "mpgw g\n  " + command + "\nexit\n" }
	eu := func(content string) Files { return merging("eu", onProd, "last.cfg", content) }
	prod := merging("prod", onShop, "last.cfg", gateway(`inject back X-Env "the prod"`))
	const lost = `eu/last.cfg: .* so the setting inject back x-env of mpgw "g" in line 2 is lost`
	lintEach(t, "eu", prod.With(Files{"shop/shop.cfg": definesProxy}), map[string]layerCase{
		"another header":      {eu(gateway("inject back X-Region eu")), lost},
		"another direction":   {eu(gateway("inject front X-Env eu")), lost},
		"another value":       {eu(gateway(`inject "back" "x-env" "eu"`)), ""},
		"another indentation": {eu("top; co; mpgw g; inject back X-Env eu; exit"), ""},
	})
}
