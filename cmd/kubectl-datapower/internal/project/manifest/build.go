// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"crypto/rand"
	"fmt"
	"strconv"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// This file builds a kustomization as kubectl does. kubectl converts the result between YAML and JSON six times, which
// takes longer than the build. The conversions also decide the types of values, and refuse some characters. So each
// object takes that way, but without the texts of ConfigMaps and Secrets that the conversions would leave unchanged.

// minLongLine is the length from which a single line cannot be mistaken for another type, such as a date.
const minLongLine = 1000

// build is the result of Kustomize.
type build struct {
	// yaml has a placeholder for each text that is left out.
	yaml []byte
	// texts has those texts by their placeholders.
	texts map[string]string
}

// checkLimits returns an error for a kustomization whose build could exhaust the memory.
func checkLimits(folder string) error {
	if oversized := Oversized(folder); len(oversized) > 0 {
		return oversized[0]
	}
	for _, layer := range layersWithPlugins(folder) {
		if err := layer.checkAliases(); err != nil {
			return err
		}
	}
	return nil
}

// kustomize runs Kustomize, which panics on some inputs, such as a comma in the name of a generator.
func kustomize(files filesys.FileSystem, folder string) (_ resmap.ResMap, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("the build of folder %s has crashed: %.200v: check the names and the fields in its "+
				"kustomization, which kubectl kustomize cannot build either", folder, cause)
		}
	}()
	options := krusty.MakeDefaultOptions()
	options.Reorder = krusty.ReorderOptionLegacy // This is the order of kubectl.
	return krusty.MakeKustomizer(options).Run(files, folder)
}

func buildKustomization(folder string) (build, error) {
	resources, err := kustomize(filesys.MakeFsOnDisk(), folder)
	if err != nil {
		return build{}, err
	}
	b := build{texts: map[string]string{}}
	prefix := "text-" + rand.Text() // No value of the user has this prefix.
	for _, resource := range resources.Resources() {
		if kind := resource.GetKind(); kind == v1beta3.KindConfigMap || kind == v1beta3.KindSecret {
			if err := checkKeys(folder, &resource.RNode); err != nil {
				return build{}, err
			}
			b.leaveOutTexts(&resource.RNode, prefix)
		}
	}
	b.yaml, err = resources.AsYaml()
	return b, err
}

// checkKeys fails if an env file gives an object an invalid key. Such a key may be a part of a password, and the API
// server's refusal would quote it.
func checkKeys(folder string, object *yaml.RNode) error {
	for key := range object.GetDataMap() {
		if !IsValidKey(key) {
			return envMistake(Layers(folder))
		}
	}
	return nil
}

func (b build) leaveOutTexts(object *yaml.RNode, prefix string) {
	for _, name := range keyFields {
		field := object.Field(name)
		if field == nil || field.Value.YNode().Kind != yaml.MappingNode {
			continue
		}
		entries := field.Value.Content()
		for i := 1; i < len(entries); i += 2 {
			if isPlainText(entries[i]) {
				placeholder := prefix + strconv.Itoa(len(b.texts))
				b.texts[placeholder] = entries[i].Value
				entries[i] = yaml.NewStringRNode(placeholder).YNode()
			}
		}
	}
}

// isPlainText reports whether the conversions of kubectl would leave a value unchanged. They can change or refuse a
// folded value, white space at the beginning, and characters that are not visible.
func isPlainText(value *yaml.Node) bool {
	isString := value.Kind == yaml.ScalarNode && value.Tag == yaml.NodeTagString
	isText := strings.Contains(value.Value, "\n") || len(value.Value) >= minLongLine
	if !isString || !isText || value.Style&yaml.FoldedStyle != 0 {
		return false
	}
	isUnusual := func(r rune) bool { return !unicode.IsGraphic(r) && !strings.ContainsRune("\n\r\t", r) }
	return value.Value[0] > ' ' && !strings.ContainsFunc(value.Value, isUnusual)
}

// restoreTexts replaces the placeholders in an object of the build.
func (b build) restoreTexts(object *unstructured.Unstructured) {
	for _, field := range keyFields {
		values, _ := object.Object[field].(map[string]any)
		for key, value := range values {
			placeholder, _ := value.(string)
			if text, isLeftOut := b.texts[placeholder]; isLeftOut {
				values[key] = text
			}
		}
	}
}
