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

func TestTheNameOfAKeyObjectOfAnExportStays(t *testing.T) {
	const parameter = "<StylesheetParameters><ParameterName>%s</ParameterName>" +
		"<ParameterValue>receipts</ParameterValue></StylesheetParameters>"
	for name, isKept := range map[string]bool{"signing-key": true, "password": false} {
		u := offline(t, Files{"a.xml": exportOf("shop", `<CryptoKey name="receipts"/>`+
			`<StylePolicyAction name="sign">`+fmt.Sprintf(parameter, name)+"</StylePolicyAction>", nil)})
		require.NoError(t, u.Run("import", "a.xml"))
		written := FilesOf(t, "gateway")["domains/shop/local/imported-objects/a.xml"]
		assert.Equal(t, isKept, strings.Contains(written, "<ParameterValue>receipts<"), written)
	}
}
