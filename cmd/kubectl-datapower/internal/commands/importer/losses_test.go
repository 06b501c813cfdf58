// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// imported returns the files that an import of the folder "in" writes.
func imported(t *testing.T, input Files, args ...string) Files {
	t.Helper()
	u := offline(t, input.Below("in/"))
	if len(args) == 0 {
		args = []string{"in"}
	}
	require.NoError(t, u.Run(append([]string{"import"}, args...)...))
	return FilesOf(t, "gateway")
}

func TestNoArchiveOfAFolderIsSkippedSilently(t *testing.T) {
	billing := Files{"export.xml": exportOf("shop", serviceXML("billing", 8081), nil)}.Zip(t)
	written := imported(t, Files{
		"orders.xml": exportOf("shop", serviceXML("orders", 8080), nil), "old.tar.gz": "",
		"delivery.zip": Files{"notes.txt": "", "parts/billing.zip": billing}.Zip(t),
		"commands.zip": Files{"a.cfg": "statistics"}.Zip(t),
	})
	assert.Contains(t, written, "domains/shop/local/imported-objects/billing.xml")
	assert.Regexp(t, `(?s)Not imported.*commands.zip`, written["REPORT.md"])
	assert.Regexp(t, `(?s)Not imported.*old.tar.gz`, written["REPORT.md"])
}

func TestPastedCommandsAreReadLikePlainOnes(t *testing.T) {
	const plain = "wsrr-server r\n  password hush\n  summary \"a\u00a0b\"\nexit\nsource-http web\n  port 8080\nexit\n"
	for _, space := range []string{"\u00a0", "\xa0", "\u2003", "\u200b"} {
		written := imported(t, Files{"shop.cfg": strings.ReplaceAll(plain, " ", space)})
		assert.NotContains(t, written["domains/shop/shop.cfg"], "hush")
		assert.Contains(t, written["domains/shop/shop.cfg"], "\"a\u00a0b\"")
		assert.Contains(t, written["REPORT.md"], "web: 8080")
	}
}

func TestAnUnsavedChangeOfASettingIsReported(t *testing.T) {
	const saved = "mpgw orders\n  backend-url \"http://old\"\n  stylepolicy old\nexit\n" +
		"mpgw billing\n  backend-url \"http://new\"\nexit\nsource-http orders\n  port 8080\nexit\n"
	for running, want := range map[string]string{
		`<BackendUrl>http://old</BackendUrl><StylePolicy class="StylePolicy">old</StylePolicy>`:                "",
		`<LocalPort>8080</LocalPort><Timeout>120</Timeout><XMLManager class="XMLManager">default</XMLManager>`: "",
		`<BackendUrl>http://new</BackendUrl>`:                "BackendUrl",
		`<LocalPort>8081</LocalPort>`:                        "LocalPort",
		`<StylePolicy class="StylePolicy">new</StylePolicy>`: "StylePolicy",
	} {
		report := imported(t, Files{
			"config/shop.cfg": saved, "export.xml": exportOf("shop", `<A name="orders">`+running+"</A>", nil),
		})["REPORT.md"]
		assert.Equal(t, want != "", strings.Contains(report, "`A orders: "+want), running)
	}
}

func TestTheReportDoesNotAskForObjectsOfTheFirmware(t *testing.T) {
	var references strings.Builder
	for name := range strings.FieldsSeq("web-mgmt system-default _HTTP_0_webtokensvr oauth-scope-metadata forgotten") {
		fmt.Fprintf(&references, `<B class="B">%s</B>`, name)
	}
	report := imported(t, Files{"a.xml": exportOf("shop", `<A name="a">`+references.String()+"</A>", nil)})["REPORT.md"]
	assert.Contains(t, report, "B forgotten")
	assert.Equal(t, 1, strings.Count(report, "`B "))
}

func TestTheExportsOfAFolderLoadAfterThoseThatTheyNeed(t *testing.T) {
	needing := func(name, other string) string {
		return exportOf("shop", fmt.Sprintf(`<A name=%q><B class="A">%s</B></A>`, name, other), nil)
	}
	input := Files{"a.xml": needing("a", "c"), "b.xml": needing("b", "b"), "c.xml": needing("c", "d"),
		"d.xml": needing("d", "d"), "e.xml": needing("e", "f"), "f.xml": needing("f", "e")}
	assert.Regexp(t, `(?s)execute "d".*execute "c".*execute "a".*execute "b".*execute "f".*execute "e"`,
		imported(t, input)["domains/shop/shop.cfg"])
	assert.Regexp(t, `(?s)execute "c".*execute "d"`,
		imported(t, input, "in/c.xml", "in/d.xml")["domains/shop/shop.cfg"], "the order of the arguments stays")
}
