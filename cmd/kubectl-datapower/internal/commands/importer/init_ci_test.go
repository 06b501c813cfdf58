// SPDX-License-Identifier: Apache-2.0

//go:build slow

package importer_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	simulated "github.com/datapower-operator/datapower-operator/test/gateway/config"
)

func TestTheProjectOfEachEditionPassesLintAndStarts(t *testing.T) {
	for use, accept := range map[string]string{
		"developers-limited": acceptFree, "developers": acceptPaid, "nonproduction": acceptPaid,
		"production": acceptPaid,
	} {
		t.Run(use, func(t *testing.T) {
			u := offline(t, nil)
			require.NoError(t, u.Run("init", "shop", "--use", use, accept))
			require.NoError(t, u.Run("lint", "--strict", "shop"), u.Out.String())
			assert.Regexp(t, `^(.*\[metering\]\n)?Errors: 0, warnings: 0.\n$`, u.Out.String())

			service, files := startProject(t, "shop")
			assert.EqualValues(t, use, service.Spec.License.Use)
			gateway := simulated.Load(files)
			assert.Empty(t, gateway.Errors)
			assert.Empty(t, gateway.Unchecked, "The simulator knows only commands that have a public record.")
			assert.Empty(t, gateway.Down())
			assert.Equal(t, map[string]int{"http": 8080}, handlerPorts(gateway.Domain("shop")))
			assertPassesResponsesOn(t, gateway)
			assertProbesHealthz(t, service.Spec)
		})
	}
}

func TestUnusualNamesGiveAValidProject(t *testing.T) {
	longest := strings.Repeat("a", datapower.MaxServiceNameLength)
	for _, name := range []string{"no", "null", "local", "environment", "a--1", longest} {
		u := offline(t, nil)
		require.NoError(t, u.Run("init", name, acceptFree, "--namespace=123"))
		require.NoError(t, u.Run("lint", "--strict", name), u.Out.String())
		service, files := startProject(t, name)
		assert.Equal(t, "123/"+name, service.Namespace+"/"+service.Name)
		assert.Equal(t, map[string]int{"http": 8080}, handlerPorts(simulated.Load(files).Domain(name)))
	}
}

func TestAWrongInitSaysWhatToDoAndWritesNothing(t *testing.T) {
	const readLicense = "terms/?id=L-PYHE-KX6R8F, and if you accept the licence, pass " +
		"--accept-license L-PYHE-KX6R8F"
	for line, remedy := range map[string]string{
		"":                                      "init --help",
		"a b " + acceptFree:                     "init --help",
		"shop --replicas=2 " + acceptFree:       "init --help",
		"Shop " + acceptFree:                    "NAME must begin with a letter",
		"../shop " + acceptFree:                 "NAME must begin with a letter",
		"shop- " + acceptFree:                   "end with a letter or digit",
		strings.Repeat("a", 53):                 "NAME may have at most 52 characters",
		"default " + acceptFree:                 "choose another name",
		"audit " + acceptFree:                   "DataPower reserves the name audit",
		"shop --namespace=a;b " + acceptFree:    "--namespace may have only",
		"shop --use=prod " + acceptPaid:         "--use must be one of production, ",
		"shop --version=9.9 " + acceptFree:      "kubectl datapower versions --use developers-limited",
		"shop":                                  readLicense,
		"shop --accept-license=true":            readLicense,
		"shop " + acceptPaid:                    readLicense,
		"shop --use=production " + acceptFree:   "pass --accept-license L-EYGU-PVGRBC",
		"shop --version=11.0-sc2 " + acceptFree: "version 11.0-sc2 needs the licence",
	} {
		err := offline(t, nil).Run(strings.Fields("init " + line)...)
		require.ErrorIs(t, err, cli.ErrUsage, line)
		assert.ErrorContains(t, err, remedy, line)
		written, err := os.ReadDir(".")
		require.NoError(t, err)
		assert.Empty(t, written, line)
	}
}
