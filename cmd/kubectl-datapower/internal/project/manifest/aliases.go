// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"fmt"
	"os"
	"slices"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/kustomize/api/konfig"
)

// This file limits YAML aliases. Kustomize copies the value of each alias, so nested aliases in a file of 1 KiB can
// exhaust the memory.

const (
	// maxAliasedValues is how many values the aliases of one file may stand for.
	maxAliasedValues = 100_000
	// bytesPerValue is how much of a long text counts as one value.
	bytesPerValue = 256
)

// checkAliases returns an error for the first manifest, patch or plugin of the layer that has too many aliased values.
func (l Layer) checkAliases() error {
	entries := l.entries()
	for _, file := range slices.Concat(l.paths(entries), l.FilesOfPlugins()) {
		if size := sizeOf(file); size == 0 || size > maxManifestBytes {
			continue
		}
		data, _ := os.ReadFile(file) // A folder has no content.
		if line := lineOfExcessiveAlias(data); line > 0 {
			return aliasError(Position{File: file, Line: line})
		}
	}
	for _, patch := range l.patches() {
		entries = append(entries, patch.Patch)
	}
	for _, inline := range entries {
		if lineOfExcessiveAlias([]byte(inline)) > 0 {
			return aliasError(Position{File: l.File})
		}
	}
	return nil
}

func aliasError(at Position) error {
	return listError{at, fmt.Sprintf("the YAML aliases in %s stand for more than %d values: "+
		"remove the aliases that are nested or refer to themselves, or split the file", at.File, maxAliasedValues)}
}

// lineOfExcessiveAlias returns the line of the alias that exceeds [maxAliasedValues], or 0.
func lineOfExcessiveAlias(data []byte) int {
	budget := aliasBudget(maxAliasedValues)
	return budget.lineOfExcess(data)
}

// aliasBudget is how many values further aliases may stand for.
type aliasBudget int

// lineOfExcess returns the line of a text at which the budget is exhausted, or 0.
func (b *aliasBudget) lineOfExcess(data []byte) int {
	mayHaveAlias := bytes.ContainsRune(data, '&') && bytes.ContainsRune(data, '*')
	if !mayHaveAlias && !bytes.Contains(data, []byte(konfig.BuiltinPluginApiVersion)) {
		return 0
	}
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document yaml.Node
		if decoder.Decode(&document) != nil { // Kustomize reports a syntax error.
			return 0
		}
		if alias := b.firstExcessive(&document, false); alias != nil {
			return alias.Line
		}
	}
}

// firstExcessive returns the alias below a node that exhausts the budget, or nil. In the configuration of a plugin, a
// text can be YAML too, such as an inline patch.
func (b *aliasBudget) firstExcessive(node *yaml.Node, isInPlugin bool) *yaml.Node {
	if node.Alias != nil && !b.spend(node.Alias) {
		return node
	}
	if isInPlugin && b.lineOfExcess([]byte(node.Value)) > 0 {
		return node
	}
	isInPlugin = isInPlugin || isPlugin(node)
	for _, child := range node.Content {
		if alias := b.firstExcessive(child, isInPlugin); alias != nil {
			return alias
		}
	}
	return nil
}

// isPlugin reports whether a node configures a plugin of Kustomize.
func isPlugin(node *yaml.Node) bool {
	for i := 1; i < len(node.Content); i += 2 {
		if node.Content[i-1].Value == "apiVersion" {
			return node.Content[i].Value == konfig.BuiltinPluginApiVersion
		}
	}
	return false
}

// spend pays for a copy of a node, and reports whether the budget was enough. It also ends for a cycle.
func (b *aliasBudget) spend(node *yaml.Node) bool {
	if node.Alias != nil {
		return b.spend(node.Alias)
	}
	*b -= aliasBudget(1 + len(node.Value)/bytesPerValue)
	exhausts := func(child *yaml.Node) bool { return !b.spend(child) }
	return *b >= 0 && !slices.ContainsFunc(node.Content, exhausts)
}
