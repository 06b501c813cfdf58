// SPDX-License-Identifier: Apache-2.0

package config

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOnlyACorrectPackageIsImported(t *testing.T) {
	const commands = "import-package p\n source-url local:///p.xml\n import-format XML\n auto-execute\nexit\n" +
		"import-execute p\n"
	const export = `<datapower-configuration><configuration>
<HTTPService name="h"><LocalPort>81</LocalPort></HTTPService></configuration></datapower-configuration>`
	for name, c := range map[string]struct {
		old, replacement  string
		imported, refused bool
	}{
		"correct":            {"", "", true, false},
		"not executed":       {"import-execute p", "", false, false},
		"another name":       {"import-execute p", "import-execute q", false, true},
		"a missing file":     {"p.xml", "q.xml", false, true},
		"the default format": {"import-format XML", "", false, true},
		"a missing policy":   {"auto-execute", "deployment-policy d", false, true},
		"disabled":           {"auto-execute", "admin-state disabled", false, true},
		"damaged XML":        {"</HTTPService>", "", false, true},
		"an invalid value":   {"81", "99999", false, true},
	} {
		loaded := Load(Files{
			startupFile:            []byte(strings.Replace(commands, c.old, c.replacement, 1)),
			FolderLocal + "/p.xml": []byte(strings.Replace(export, c.old, c.replacement, 1)),
		})
		service := loaded.Domain(DefaultDomain).Object(ClassHTTPService, "h")
		assert.Equal(t, c.imported, service != nil && service.Number(LocalPort) == 81, name)
		assert.Equal(t, c.refused, len(loaded.Errors) > 0, name)
	}
}
