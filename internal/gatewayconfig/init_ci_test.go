// SPDX-License-Identifier: Apache-2.0

//go:build slow

package gatewayconfig

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

func TestAVolumeHasTheSameFilesAfterAnyHistory(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(options ...string) string { return options[random.IntN(len(options))] }
	notEmpty := func(files config.Files) config.Files {
		maps.DeleteFunc(files, func(_ string, data []byte) bool { return len(data) == 0 })
		return files
	}
	old := newPod(t, "sh", Result{})
	for step := range 12 {
		spec, content := "storage: [{type: persistent, path: /opt/ibm/datapower}]\ndomains:\n", keys{}
		for _, i := range random.Perm(4)[:1+random.IntN(4)] {
			spec += fmt.Sprintf(
				"- {name: %q, certs: [{certType: usrcerts, secret: s%[2]d}], "+
					"dpApp: {config: [c%[2]d], local: [l%[2]d]}}\n",
				[]string{"default", "shop", "-x", ".y"}[i], i)
			content[fmt.Sprintf("secret/s%d/%s", i, pick("a", "b"))] = fmt.Sprint(step)
			content[fmt.Sprintf("configmap/c%d/a", i)] = pick("one", "# END datapower-operator\ntwo")
			content[fmt.Sprintf("configmap/l%d/a.zip", i)] = shapes.ZIP(t, pick("a", "a/b", "a/b/c"), pick("d", "e"))
		}
		r := Assemble(input(t, spec, content))
		require.Equal(t, r, Assemble(input(t, spec, content)))
		fresh := newPod(t, "sh", r)
		fresh.mustStart()
		old.mount(r)
		old.mustStart()
		require.Equal(t, notEmpty(fresh.files()), notEmpty(old.files()), "step %d", step)
	}
}
