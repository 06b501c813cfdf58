// SPDX-License-Identifier: Apache-2.0

package objectexport

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyEditedElementsChange(t *testing.T) {
	const head = "<!-- c --><datapower-configuration><configuration domain='a'>\n <A name='x'>"
	const tail = "\n</configuration></datapower-configuration>"
	text := head + "<P q='1'>a&#38;<![CDATA[<]]></P></A>\n <B><P>b</P></B>\n <C/>" + tail
	require.True(t, IsExport([]byte(text)))
	document, err := Parse(text)
	require.NoError(t, err)
	objects, edited := document.Objects(), document.Clone()
	assert.Equal(t, "a&<", objects[0].Value("P"))
	edited.SetText(objects[0].Child("P"), "<", "<?m?>")
	edited.SetText(objects[1].Child("P"), "lost", "")
	edited.Replace(objects[1], "")
	edited.Replace(objects[2], "")
	assert.Equal(t, head+"<P q='1'>&lt;</P><?m?></A>"+tail, string(edited.Bytes()))
	assert.Equal(t, text, string(document.Bytes()))
}

func TestLatin1NeedsADeclaration(t *testing.T) {
	const body = "<datapower-configuration>caf\xe9</datapower-configuration>"
	document, err := Parse(`<?xml version="1.0" encoding="ISO-8859-1"?>` + body)
	require.NoError(t, err)
	assert.Regexp(t, `encoding="UTF-8".*café`, string(document.Bytes()))
	_, err = Parse(body)
	assert.ErrorContains(t, err, "save the file as UTF-8")
}
