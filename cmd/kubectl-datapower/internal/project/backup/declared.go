// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"cmp"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
)

// declaredDomain is a domain that a start-up file declares, and whose own file stands beside the start-up file. Helm
// charts have this form, because a ConfigMap has no subfolders.
type declaredDomain struct {
	name, origin string
	folders
	// sharesLocal is true if the domain gets the files at the top of local:, and not only a subfolder.
	sharesLocal bool
}

// takeDeclared records the declared domains of a container's folders, and returns what the domain default keeps.
func (b *Backup) takeDeclared(origin string, all folders) folders {
	commands, executed := executedBy(all.config, all.starts[0])
	starts := declaredStarts(commands)
	maps.DeleteFunc(starts, func(name, start string) bool {
		hasFolder := name == Default || slices.Contains(all.nested, name)
		return hasFolder || !all.config.has(start) || executed.has(start)
	})
	names := slices.Sorted(maps.Keys(starts))
	rest := all
	rest.config = maps.Clone(all.config)
	rest.nested = slices.Concat(all.nested, names)
	for _, name := range names {
		ownCommands, own := executedBy(all.config, starts[name])
		domain := declaredDomain{
			name: name, origin: filepath.Join(origin, starts[name]),
			folders: folders{config: own, local: all.local.below(name), starts: []string{starts[name]}},
		}
		namesOwnFolder := strings.Contains(ownCommands, "local:///"+name+"/")
		lacksFolder := len(domain.local) == 0 && strings.Contains(ownCommands, "local:/")
		if namesOwnFolder || lacksFolder {
			others := slices.DeleteFunc(slices.Clone(rest.nested), func(other string) bool { return other == name })
			domain.local = all.local.without(others)
			domain.sharesLocal = len(domain.local) > 0
		}
		b.declared = append(b.declared, domain)
		maps.DeleteFunc(rest.config, func(name string, _ file) bool { return own.has(name) && !executed.has(name) })
	}
	return rest
}

// executedBy returns the commands of a file, and the files that these commands come from.
func executedBy(config Tree, start string) (commands string, executed Tree) {
	commands, unused, _ := script.Inline(start, config.names(), config.read) // Read reports the error.
	executed = maps.Clone(config)
	for _, url := range unused {
		delete(executed, strings.TrimPrefix(url, "config:///"))
	}
	return commands, executed
}

// declaredStarts returns the name of the start-up file of each domain that some commands declare.
func declaredStarts(commands string) map[string]string {
	starts := map[string]string{}
	parsed := script.Parse(commands)
	for i, c := range parsed.Commands {
		if parsed.Name(i) != "domain" {
			continue
		}
		name := c.Word(1)
		stated := parsed.Setting(i, parsed.Exit(i), "config-file")
		starts[name] = path.Base(cmp.Or(stated, starts[name], name+".cfg"))
	}
	return starts
}

// addDeclared adds each declared domain, unless another input has its start-up file. Call it after the other inputs.
func (b *Backup) addDeclared() {
	for _, domain := range b.declared {
		if slices.ContainsFunc(b.domains[domain.name], domain.isReplacedBy) {
			b.Skipped = append(b.Skipped, domain.origin)
			if len(domain.local) > 0 && !domain.sharesLocal {
				b.add(domain.name, fragments, filepath.Dir(domain.origin), folders{local: domain.local})
			}
			continue
		}
		b.guessf("%s has commands of domain %s", domain.starts[0], domain.name)
		if domain.sharesLocal {
			b.guessf("domain %s has the same files of local: as domain default", domain.name)
		}
		b.add(domain.name, saved, domain.origin, domain.folders)
	}
}

func (d declaredDomain) isReplacedBy(other source) bool {
	if other.kind != fragments {
		return other.kind == saved
	}
	f, _ := other.load() // Fragments are already loaded.
	return slices.Contains(f.starts, d.starts[0])
}
