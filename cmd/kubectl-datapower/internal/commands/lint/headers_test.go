// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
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

func TestEachEntryOfAListInAReplacedFileIsASettingOfItsOwn(t *testing.T) {
	for name, list := range listCommands {
		entry := func(last string) string { return name + strings.Repeat(" a", list.identifying-1) + " " + last }
		object := func(command string) []byte { return []byte("class x\n  " + command + "\nexit\n") }
		for later, wantLost := range map[string]int{
			entry("c"): 1, "no " + entry("c"): 1,
			entry("b"): 0, entry("b 2"): 0, "no " + entry("b"): 0, "no " + name: 0,
		} {
			assert.Len(t, lostSettings(object(entry("b")), [][]byte{object(later)}), wantLost, later)
		}
	}
}

func TestAnOverlayThatLosesARuleOfAnAccessListFails(t *testing.T) {
	acl := func(rules string) string { return "acl a\n  " + rules + "\n  allow 0.0.0.0/0\nexit\n" }
	eu := func(rules string) Files { return merging("eu", onProd, "last.cfg", acl(rules)) }
	const lost = `eu/last.cfg: .* so the setting deny 192.0.2.0/24 of acl "a" in line 2 is lost`
	lintEach(t, "eu", merging("prod", onShop, "last.cfg", acl("deny 192.0.2.0/24")), map[string]layerCase{
		"another network": {eu("deny 198.51.100.0/24"), lost},
		"both networks":   {eu("deny 198.51.100.0/24\n  deny \"192.0.2.0/24\""), ""},
	})
}
