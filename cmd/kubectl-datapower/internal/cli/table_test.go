// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestNoCellBreaksTheColumnsOrControlsATerminal(t *testing.T) {
	window := plugintest.Window{Builder: &strings.Builder{}, Width: 20}
	target := Target{&genericclioptions.ConfigFlags{Context: new("a")}}
	Columns(target.Writer(window), "NAME\tMESSAGE\tAGE", func(row func(...any)) {
		row("größe", "a\tb\nc\vd\fe", 1)
		row("b", "\x1b[2J\xff\r", 2)
		row("c", "kubectl get pods", 3)
	})
	assert.Equal(t, `NAME    MESSAGE                        AGE
größe   a\tb\nc\vd\fe                  1
b       \x1b[2J\xff\r                  2
c       kubectl --context a get pods   3
`, window.String())
}

func TestAMessageIsOneLineInANarrowTerminal(t *testing.T) {
	message := strings.Repeat("word ", 30) + "end"
	window := plugintest.Window{Builder: &strings.Builder{}, Width: 80}
	messages := Target{}.Writer(window)
	fmt.Fprintln(messages, message)
	Field(messages, "Reason", message)
	assert.Equal(t, message+"\nReason    "+message+"\n", window.String())
}
