// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/resource"
)

func folderWith(t *testing.T, files map[string]string) string {
	folder := t.TempDir()
	for name, content := range files {
		path := filepath.Join(folder, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	}
	return folder
}

// randomText joins pieces that YAML or JSON treat in a special way.
func randomText(random *rand.Rand) string {
	pieces := []string{
		"\n", "\n", "\n", "\r\n", "\r", "\t", " ", "  ", "a", "var a;", "---", "...", "#", ": ", "- ", "'", `"`, `\`,
		"|", "<<", "yes", "1e3", "2001-01-01", "null", "é", "😀", "\u00a0", strings.Repeat("1", minLongLine),
		strings.Repeat("a b ", minLongLine),
	}
	if random.IntN(4) == 0 {
		pieces = append(pieces, "\x00", "\x1b", "\x7f", "\xff", "\u0085", "\u2028", "\ufeff", "\ufffe", "\ufffd")
	}
	var text strings.Builder
	for range random.IntN(8) {
		text.WriteString(pieces[random.IntN(len(pieces))])
	}
	return text.String()
}

func TestABuildHasTheObjectsAndTheFailuresOfKubectl(t *testing.T) {
	const builds = 300
	random := rand.New(rand.NewPCG(1, 2))
	shortened := 0
	for range builds {
		text := randomText(random)
		written := fmt.Sprintf("%+q", text)
		if style := []string{"", "", "|", "|+", ">", ">-"}[random.IntN(6)]; style != "" {
			written = style + "\n    " + strings.ReplaceAll(randomText(random), "\n", "\n    ")
		}
		folder := folderWith(t, map[string]string{
			"a.txt":  text,
			"a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: written}\ndata:\n  n: 1\n  a: " + written,
			"kustomization.yaml": fmt.Sprintf("resources: [a.yaml]\ngeneratorOptions: {disableNameSuffixHash: %t}\n"+
				"configMapGenerator: [{name: a, files: [a.txt, yes=a.txt]}]\n"+
				"secretGenerator: [{name: a, files: [a.txt]}]", random.IntN(2) == 0),
		})
		want, wantErr := resource.NewLocalBuilder().Unstructured().Flatten().
			FilenameParam(false, &resource.FilenameOptions{Kustomize: folder}).Do().Infos()
		got, err := Read(Sources{Files: []string{folder}})
		require.Equal(t, wantErr == nil, err == nil, "%q, %q: %v, %v", text, written, wantErr, err)
		if err != nil {
			continue
		}
		require.Len(t, got, len(want))
		for i, info := range want {
			require.Equal(t, info.Object, got[i].Unstructured, "%q, %q", text, written)
		}
		if built, _ := buildKustomization(folder); len(built.texts) > 0 {
			shortened++
		}
	}
	assert.Greater(t, shortened, builds/5, "Too few builds have left out a text.")
}

func TestAnOverlayFindsTheFileOfAKeyWithoutCopyingTheOtherKeys(t *testing.T) {
	allocationsWith := func(keys int) float64 {
		files := map[string]string{"kustomization.yaml": "resources: [base]"}
		list := "configMapGenerator:\n- name: a\n  files:\n"
		for i := range keys {
			files[fmt.Sprint("base/k", i)] = "text"
			list += fmt.Sprintln("  -", fmt.Sprint("k", i))
		}
		files["base/kustomization.yaml"] = list
		folder := folderWith(t, files)
		objects, err := Read(Sources{Files: []string{folder}})
		require.NoError(t, err)
		next := 0
		return testing.AllocsPerRun(5, func() {
			key := fmt.Sprint("k", next)
			assert.Equal(t, filepath.Join(folder, "base", key), objects[0].Key(key, 0).File)
			next++
		})
	}
	assert.Less(t, allocationsWith(300), 2*allocationsWith(10))
}

func TestAliasesAreLimitedInEachFormOfAPlugin(t *testing.T) {
	const cycle = "a: &a [*a]"
	const plugin = "apiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: a}\n"
	for name, want := range map[string]struct {
		list, content string
		isRefused     bool
	}{
		"an inline patch":      {"transformers: [sub/a.yaml]", plugin + "patch: '" + cycle + "'", true},
		"a few aliases":        {"transformers: [sub/a.yaml]", plugin + "patch: '[&a b, *a]'", false},
		"transformers' folder": {"transformers: [sub]", cycle, true},
		"generators' folder":   {"generators: [sub]", cycle, true},
		"a folder's patch":     {"transformers: [sub]", plugin + "path: patch.yaml", true},
		"a validator":          {"validators: [sub/a.yaml]", cycle, true},
		"a ConfigMap's text":   {"resources: [sub]", "apiVersion: v1\ndata: {a: '" + cycle + "'}", false},
	} {
		err := checkLimits(folderWith(t, map[string]string{
			"kustomization.yaml": want.list, "patch.yaml": cycle,
			"sub/kustomization.yaml": "resources: [a.yaml]", "sub/a.yaml": want.content,
		}))
		if want.isRefused {
			assert.ErrorContains(t, err, "the YAML aliases", name)
		} else {
			assert.NoError(t, err, name)
		}
	}
}

func TestAPanicOfKustomizeBecomesAnErrorThatNamesTheFolder(t *testing.T) {
	folder := folderWith(t, map[string]string{
		"kustomization.yaml": `{namespace: shop, configMapGenerator: [{name: "a,b", literals: [c=d]}]}`,
	})
	_, err := buildKustomization(folder)
	require.ErrorContains(t, err, "the build of folder "+folder+" has crashed")
}
