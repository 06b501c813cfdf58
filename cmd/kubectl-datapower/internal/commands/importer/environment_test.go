// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// commentedExample matches a block of indented lines in a comment.
var commentedExample = regexp.MustCompile(`(?m)(^#   .*\n)+`)

// The names sort before and after environment.cfg, which must make no difference.
func TestTheExampleForAnEnvironmentChangesOnlyItsSetting(t *testing.T) {
	for _, name := range []string{"billing", "shop"} {
		u := offline(t, nil)
		require.NoError(t, u.Run("init", name, acceptFree, "--namespace=team", "--backend=http://orders-dev"))
		domain := name + "/domains/" + name + "/"
		examples := commentedExample.FindAllString(FilesOf(t, ".")[domain+"environment/environment.cfg"], -1)
		require.Len(t, examples, 2)
		Files{
			"prod/kustomization.yaml": "resources: [../" + name + "]\n" + strings.ReplaceAll(examples[0], "#   ", ""),
			"prod/layer1-prod.cfg":    strings.ReplaceAll(examples[1], "#   ", ""),
		}.Write(t)
		require.NoError(t, u.Run("lint", "--strict", "prod"), u.Out.String())

		replaceIn(t, domain+name+".cfg", "port 8080", "port 8081")
		secrets := gatewayconfig.Objects{name + "-user-admin": {"password": []byte("new-value")}}
		for folder, url := range map[string]string{name: "http://orders-dev", "prod": "http://backend.example.com"} {
			_, files := assembled(t, secrets, folder)
			gateway := simulated.Load(files)
			assert.Empty(t, gateway.Errors)
			backend, _ := gateway.Backend(name, "http")
			assert.Equal(t, url, backend.URL, folder)
			assert.Equal(t, map[string]int{"http": 8081}, handlerPorts(gateway.Domain(name)),
				"A later edit of the base must reach %s.", folder)
		}
	}
}
