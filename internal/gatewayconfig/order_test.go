// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// block returns the commands of an object with one setting.
func block(class *config.Class, name, setting string) string {
	if class.Singleton != "" {
		name = ""
	}
	commands := fmt.Sprintf("%s %s\n  %s\nexit\n", class.Command, name, setting)
	if class.Crypto {
		return "crypto\n" + commands + "exit\n"
	}
	return commands
}

// earlyReferences returns a file for each setting of a class that names an object. The file defines that object last.
func earlyReferences(class *config.Class, name string) (files []string) {
	for _, attribute := range class.Attributes {
		parts := attribute.Parts
		if parts == nil {
			parts = []config.Attribute{attribute}
		}
		var definitions string
		for _, part := range parts {
			if part.Kind == config.Reference {
				target := config.ClassOf(part.Class)
				if target == nil { // The setting takes a handler of any class.
					target = config.ClassOf(config.ClassHTTPHandler)
				}
				definitions += block(target, name, "summary late")
			}
		}
		if definitions != "" {
			setting := attribute.Command + strings.Repeat(" "+name, len(parts))
			files = append(files, block(class, "early", setting)+definitions)
		}
	}
	return files
}

func TestLintAndTheSimulatorAgreeAboutAnObjectThatIsDefinedLater(t *testing.T) {
	const spec = "domains: [{name: default, dpApp: {config: [c]}}]"
	isUndefined := func(f finding.Finding) bool { return f.Rule == finding.UndefinedObject }
	var files []string
	for _, class := range config.Classes {
		files = slices.Concat(files, earlyReferences(class, "late"), earlyReferences(class, "default-late"))
	}
	require.NotEmpty(t, files)
	for _, file := range files {
		result := Assemble(input(t, spec, map[string]string{"configmap/c/a.cfg": file}))
		gateway := config.Load(config.Files{config.FileAt("default", "config:///auto-startup.cfg"): []byte(file)})
		assert.Equal(t, slices.ContainsFunc(result.Findings, isUndefined), len(gateway.Errors) > 0, file)
		assert.Contains(t, gateway.Log(), "defined later", file)
	}
}
