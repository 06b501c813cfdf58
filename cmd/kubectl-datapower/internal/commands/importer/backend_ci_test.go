// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestAProxyPassesLintAndStarts(t *testing.T) {
	bundle := pki.PEM(pki.Root(), pki.Root())
	for url, ca := range map[string]string{
		"http://orders:8080": "", "http://[2001:db8::1]:80": "", "https://der.example": string(pki.Root().Raw),
		"https://bundle": bundle, "https://windows": PowerShell(bundle),
		"https://indented": strings.ReplaceAll("ca: |\n"+bundle, "\n", " \n  "),
	} {
		assertProxyStarts(t, url, ca)
	}
}
