// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The patterns depend on the wording of Kustomize, so this test runs Kustomize.
func TestNoErrorOfABuildQuotesTheValueOfASecret(t *testing.T) {
	const (
		envs      = "secretGenerator: [{name: a, envs: [a.env]}]"
		generated = "secretGenerator: [{name: a, literals: [a=b]}]\n"
		secret    = `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n`
		broken    = `"` + secret + `stringData: {a: hush, [}"`
		operation = `"[{\"op\": \"add\", \"path\": \"/data/a\", \"value\": \"hush\"}`
		target    = "target: {version: v1, kind: Secret, name: a}"
	)
	for name, c := range map[string]struct{ list, env, want string }{
		"a literal without =":   {"secretGenerator: [{name: a, literals: [a=hush, hush]}]", "", "as KEY=VALUE"},
		"a literal without key": {"secretGenerator: [{name: a, literals: [=hush]}]", "", "as KEY=VALUE"},
		"Latin-1":               {envs, "a=b\npassword=hush\xf6\n", "line 2 of .*a.env is not valid UTF-8"},
		"UTF-16":                {envs, "\xff\xfea\x00=\x00h\x00", "line 1 of .*a.env is not valid UTF-8"},
		"a line without =":      {envs, "\ufeff# A note\r\n\r\na=b\r\nhush!\r\n", "line 4 of .*a.env has no valid key"},
		"a wrapped value":       {envs, "a=b\nhush+hush==\n", "line 2 of .*a.env has no valid key"},
		"a repeated line":       {envs, "hush\nhush\n", "repeats a key"},
		"a repeated file":       {"secretGenerator: [{name: a, files: [a.env, ./a.env]}]", "hush", `the key "a.env"`},
		"a broken patch":        {generated + "patches: [{patch: " + broken + "}]", "", "inline patch"},
		"a patch and a path":    {generated + "patches: [{path: a.env, patch: " + broken + "}]", "", "inline patch"},
		"no target":             {generated + "patches: [{patch: " + operation + `]"}]`, "", "inline patch"},
		"a broken JSON patch": {
			generated + "patchesJson6902: [{" + target + ", patch: " + operation + `"}]`, "", "inline patch",
		},
		"an old form of patch": {generated + "patchesStrategicMerge: [" + broken + "]", "", "inline patch"},
		"a patch of a wrong type": {
			generated + `patches: [{patch: "` + secret + `data: hush"}]`, "", "wrong node kind",
		},
		"a patch file for no object": {
			generated + "patches: [{path: a.env}]",
			"{apiVersion: v1, kind: Secret, metadata: {name: b}, data: {a: hush}}", `target for patch Secret\.v1\S*/b`,
		},
		"a literal among files": {"secretGenerator: [{name: a, files: [password=hush]}]", "", `key "password"`},
		"a literal among envs":  {"secretGenerator: [{name: a, envs: [password=hush]}]", "", `key "password"`},
		"an inline generator":   {"generators: [" + broken + "]", "", "inline entry"},
		"a broken patch file":   {generated + "patches: [{path: a.env}]", "{a: hush, [}", `path: \\?"a.env`},
		"a patch as a path":     {generated + "patches: [{path: " + broken + "}]", "", "inline patch"},
		"a wrong tag": {
			generated + `patches: [{patch: "` + secret + `data: {a: !!int hush}"}]`, "", "cannot decode !!str as",
		},
		"a missing part of a value": {
			"secretGenerator: [{name: a, literals: [a=hush]}]\nreplacements: [{targets: [{select: {name: a}}], " +
				"source: {name: a, fieldPath: data.a, options: {delimiter: ':', index: 1}}}]", "", "out of bounds$",
		},
		"a literal like another error": {
			"secretGenerator: [{name: a, literals: [a=hush, document separator]}]", "", "as KEY=VALUE",
		},
	} {
		folder := folderWith(t, map[string]string{
			"base/kustomization.yaml": c.list, "base/a.env": c.env,
			"component/kustomization.yaml": "kind: Component\n" + c.list, "component/a.env": c.env,
			"overlay/kustomization.yaml": "resources: [../base]",
			"user/kustomization.yaml":    "components: [../component]",
		})
		for _, built := range []string{"base", "overlay", "user"} {
			_, err := Read(Sources{Files: []string{filepath.Join(folder, built)}})
			require.Error(t, err, name)
			assert.NotRegexp(t, "hush|aHVzaA", err.Error(), name)
			if built == "base" {
				assert.Regexp(t, c.want, err.Error(), name)
			}
			// A remote base has no local file, so nothing explains its error.
			if _, err := buildKustomization(filepath.Join(folder, built)); err != nil {
				assert.NotRegexp(t, "hush|104 117", withoutQuotes(err.Error()), name)
			}
		}
	}
}

func TestAnEnvFileMayHaveCommentsVariablesAndAKeyWithoutValue(t *testing.T) {
	folder := folderWith(t, map[string]string{"a.env": "\ufeff# a b\r\n\r\n  a=b c\r\nEMPTY\r\n${name}=d\r\n=e"})
	assert.NoError(t, checkEnvFile(filepath.Join(folder, "a.env")))
}
