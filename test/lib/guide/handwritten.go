// SPDX-License-Identifier: Apache-2.0

package guide

import (
	"regexp"
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const handWrittenGuide = "docs/guides/write-a-service-by-hand.md"

// asShop gives the guide's service the name of a [Project], so that the same checks fit both services.
var asShop = strings.NewReplacer("kiosk", "shop")

// HandWrittenService returns the service of the guide "Write a service by hand", with the name shop.
func HandWrittenService(t testing.TB) string {
	t.Helper()
	return asShop.Replace(env.Shown(t, handWrittenGuide, "kiosk.yaml"))
}

// HandWrittenInputs returns all Secrets and ConfigMaps that [HandWrittenService] needs.
func HandWrittenInputs(e *env.Env) string {
	e.Helper()
	page := asShop.Replace(Page(e, handWrittenGuide))
	page = randomPassword.ReplaceAllString(page, "$1 --from-literal=password='"+AdminPassword+"'")
	return Basics(e) + inputsIn(e, page)
}

// AdminPassword takes the place of the guide's random password in [HandWrittenInputs], so that tests can log in.
const AdminPassword = "choose a good one"

var randomPassword = regexp.MustCompile(`(?m)^openssl rand .* \| (kubectl create secret generic shop-admin) .*$`)
