// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

// literalPath matches a path that a shell does not expand, and that is no option.
const literalPath = `[\w./][\w./@+=,:-]*`

// These are the lines of initCmds whose whole effect on files is known.
var (
	plainMkdir = regexp.MustCompile("^mkdir[ \t][^;&|<>()`\\\\]*$")
	plainCopy  = regexp.MustCompile(
		`^cp(?:[ \t]+-f)?((?:[ \t]+(?:` + literalPath + `|'` + literalPath + `'|"` + literalPath + `")){2,})$`)
)

// supply is what the gateway gets besides the files of the revision, and besides what its own commands write.
type supply struct {
	// files has the paths in the tree that initCmds may write. It is empty unless isKnown is true.
	files   map[string]bool
	isKnown bool
}

// supplyOf knows the supply only if each line of initCmds is one mkdir, or one cp of literal paths.
func supplyOf(o Options) supply {
	replacesCommand := slices.Contains(o.Programs, "cp") || slices.Contains(o.Programs, "mkdir")
	if replacesCommand || o.LacksPrograms {
		return supply{}
	}
	files := map[string]bool{}
	for line := range strings.Lines(strings.Join(o.Spec.InitCmds, "\n")) {
		line = strings.TrimSpace(line)
		if line == "" || plainMkdir.MatchString(line) {
			continue
		}
		written := writtenByCopy(line)
		if len(written) == 0 {
			return supply{}
		}
		for _, file := range written {
			for _, inTree := range treePathsIn([]string{file}) {
				files[inTree] = true
			}
		}
	}
	return supply{files: files, isKnown: true}
}

// writtenByCopy returns the absolute paths that a plain cp may write, or nil for any other line. The line does not show
// whether its target is a file or a folder, so both count.
func writtenByCopy(line string) []string {
	found := plainCopy.FindStringSubmatch(line)
	if found == nil {
		return nil
	}
	words := strings.Fields(unquote.Replace(found[1]))
	target := words[len(words)-1]
	if !path.IsAbs(target) {
		return nil
	}
	written := []string{path.Clean(target)}
	for _, source := range words[:len(words)-1] {
		written = append(written, path.Join(target, path.Base(source)))
	}
	return written
}

// isCopied reports whether initCmds provide a file by its name, for example a key from Vault.
func (d *Domain) isCopied(in filetree.Area, name string) bool {
	if d.supply.isKnown {
		return d.supply.files[in.Path(d.domain, name)]
	}
	return d.MayEditFiles && slices.Contains(d.copied[path.Base(name)], in)
}

// mayGetFile reports whether the gateway may find a file that the domain's own inputs lack. IBM documents that a domain
// can read the local: of a visible domain, but no record shows the form of such a URL.
func (d *Domain) mayGetFile(in filetree.Area, name string) bool {
	hasFile := func(domain string) bool {
		return d.Files.Has(in.Path(domain, name)) || d.supply.files[in.Path(domain, name)]
	}
	isVisible := in == filetree.Local && slices.ContainsFunc(d.visible[d.domain], hasFile)
	return d.mayGetAnyFile() || d.supply.files[in.Path(d.domain, name)] || isVisible
}

// mayGetAnyFile reports whether something that the checks cannot read may add files, or replace the domain's commands.
func (d *Domain) mayGetAnyFile() bool {
	runsUnknownScript := d.MayEditFiles && !d.supply.isKnown
	getsOtherCommands := d.supply.files[filetree.Config.Path(d.domain, filetree.StartupName(d.domain))]
	runsUnknownCommands := getsOtherCommands || d.hasInclude
	return d.HasOwnImageOrVolume || runsUnknownScript || runsUnknownCommands
}
