// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"fmt"
	"os"
	"slices"

	"go.yaml.in/yaml/v3"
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
	if !bytes.ContainsRune(data, '&') || !bytes.ContainsRune(data, '*') {
		return 0
	}
	budget := aliasBudget(maxAliasedValues)
	for decoder := yaml.NewDecoder(bytes.NewReader(data)); ; {
		var document yaml.Node
		if decoder.Decode(&document) != nil { // Kustomize reports a syntax error.
			return 0
		}
		if alias := budget.firstExcessive(&document); alias != nil {
			return alias.Line
		}
	}
}

// aliasBudget is how many values further aliases may stand for.
type aliasBudget int

// firstExcessive returns the alias below a node that exhausts the budget, or nil.
func (b *aliasBudget) firstExcessive(node *yaml.Node) *yaml.Node {
	if node.Alias != nil && !b.spend(node.Alias) {
		return node
	}
	for _, child := range node.Content {
		if alias := b.firstExcessive(child); alias != nil {
			return alias
		}
	}
	return nil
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
