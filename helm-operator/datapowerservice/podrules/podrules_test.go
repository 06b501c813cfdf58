// SPDX-License-Identifier: Apache-2.0

package podrules

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// template returns a pod template whose objects of the revision have these contents.
func template(t *testing.T, image, files, variable, snapshot string) json.RawMessage {
	nameOf := func(content string) string {
		return revision.Packer{Service: "gw"}.Object(revision.Secret, map[string][]byte{"key": []byte(content)}).Name
	}
	encoded, err := yaml.YAMLToJSON(fmt.Appendf(nil, `
spec:
  containers:
  - name: datapower
    image: %s
    env: [{name: A, valueFrom: {secretKeyRef: {name: %s, key: key}}}]
    volumeMounts: [{name: files, mountPath: /files}]
  volumes:
  - {name: files, projected: {sources: [{secret: {name: %s}}]}}
  - {name: snapshot, projected: {sources: [{configMap: {name: %s}}]}}
`, image, nameOf(variable), nameOf(files), nameOf(snapshot)))
	require.NoError(t, err)
	return encoded
}

func TestARuleHoldsBackExactlyWhatItCovers(t *testing.T) {
	const pod = "/spec/template/spec"
	present := template(t, "old", "a", "b", "c")
	for pointer, want := range map[string][]string{
		"/spec":                         {"image", "script", "variable"},
		"/spec/template":                {"image", "script", "variable"},
		pod + "/volumes":                {"script"},
		pod + "/volumes/*/projected":    {"script"},
		pod + "/volumes/1/projected":    nil,
		pod + "/containers":             {"image", "variable"},
		pod + "/containers/0/env":       {"variable"},
		pod + "/containers/*/image":     {"image"},
		pod + "/containers/0/resources": nil,
		"/spec/replicas":                nil,
	} {
		parsed, err := config.ParseIgnoreRules("Service:/spec,*:" + pod + "/nodeSelector,StatefulSet:" + pointer)
		require.NoError(t, err)
		rules := Of(parsed)
		var held []string
		for change, holding := range map[string]Rules{
			"image":    rules.HoldingBack(Image, present, template(t, "new", "a", "b", "c")),
			"script":   rules.HoldingBack(Files, present, template(t, "old", "A", "b", "C")),
			"variable": rules.HoldingBack(Files, present, template(t, "old", "a", "B", "C")),
			"nothing":  rules.HoldingBack(Everything, present, present),
		} {
			if len(holding) > 0 {
				assert.Equal(t, "StatefulSet:"+pointer, holding.String())
				held = append(held, change)
			}
		}
		assert.ElementsMatch(t, want, held, pointer)
	}
}
