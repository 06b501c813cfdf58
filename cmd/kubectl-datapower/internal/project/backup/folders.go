// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"bytes"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
)

const cfgFiles = "*.[cC][fF][gG]"

// defaultFiles are the start-up files of the domain default, by priority: of containers, appliances and tools.
var defaultFiles = []string{"auto-startup.cfg", "autoconfig.cfg", "default.cfg"}

// systemCommands exist only in the domain default.
var systemCommands = []string{
	"web-mgmt", "xml-mgmt", "rest-mgmt", "rbm", "host-alias", "snmp", "ethernet", "usergroup",
}

var (
	// otherSyntax matches the first line of shell variables, an INI file, YAML, XML or JSON.
	otherSyntax = regexp.MustCompile(`^\s*(#.*\n\s*)*((export )?[\w.-]+ *[=:]|[\[<{])`)
	savedHeader = regexp.MustCompile(`(?m)^# configuration .*generated`)
)

func startFile(domain string, config Tree) string {
	names := []string{domain + ".cfg"}
	if domain == Default {
		names = defaultFiles
	}
	if at := slices.IndexFunc(names, config.has); at >= 0 {
		return names[at]
	}
	return ""
}

// configOf returns the files of config:, which are in the folder config or at the top of the tree.
func configOf(t Tree) Tree {
	if config := t.below("config"); len(config.matching(cfgFiles))+len(config.matching("*/*.cfg")) > 0 {
		return config
	}
	if startFile(Default, t) != "" {
		return t.without([]string{"local"})
	}
	config := Tree{}
	for _, name := range t.matching(cfgFiles) {
		config[name] = t[name]
	}
	return config
}

// nestedDomains returns the domains that have a file DOMAIN/DOMAIN.cfg.
func nestedDomains(config Tree) []string {
	var domains []string
	for _, name := range config.matching("*/*.cfg") {
		domain := path.Dir(name)
		if name == domain+"/"+domain+".cfg" && (domain != Default || startFile(Default, config) == "") {
			domains = append(domains, domain)
		}
	}
	return domains
}

// commandFiles returns the .cfg files at the top of config, except for those of other programs.
func commandFiles(config Tree) []string {
	return slices.DeleteFunc(config.matching(cfgFiles), func(name string) bool {
		return otherSyntax.Match(bytes.TrimPrefix(config.head(name), []byte("\ufeff")))
	})
}

// startsOf returns the command files that no other one executes. Of files that execute each other, the first counts.
func startsOf(config Tree) []string {
	starts, names := commandFiles(config), config.names()
	for _, name := range slices.Clone(starts) {
		if !slices.Contains(starts, name) {
			continue
		}
		_, unused, _ := script.Inline(name, names, config.read) // Read reports the error
		starts = slices.DeleteFunc(starts, func(other string) bool {
			_, isUnused := slices.BinarySearch(unused, "config:///"+other)
			return other != name && !isUnused
		})
	}
	return starts
}

// addFolder adds the domains of a container's folders config and local, or those of loose .cfg files.
func (b *Backup) addFolder(in input) error {
	all := folders{config: configOf(in.tree), local: in.tree.below("local")}
	all.nested = nestedDomains(all.config)
	if in.domain != "" {
		if len(all.nested) > 0 {
			return errSeveralDomains
		}
		all.starts = startsOf(all.config)
		b.add(in.domain, fragments, in.origin, all)
		return nil
	}
	for _, domain := range all.nested {
		b.add(domain, saved, filepath.Join(in.origin, "config", domain), folders{
			config: all.config.below(domain), local: all.local.below(domain), starts: []string{domain + ".cfg"},
		})
	}
	if all.config.has(defaultFiles[0]) || all.config.has(defaultFiles[1]) {
		all.starts = []string{startFile(Default, all.config)}
		b.add(Default, saved, in.origin, b.takeDeclared(in.origin, all))
		return nil
	}
	return b.addLooseFiles(in, all)
}

// addLooseFiles guesses the domain of each file, and records each guess.
func (b *Backup) addLooseFiles(in input, all folders) error {
	starts, byDomain := startsOf(all.config), map[string][]string{}
	for _, name := range starts {
		domain := b.guessDomain(all, name, len(starts) == 1)
		if domain == "" && len(b.chosen) == 0 {
			return fmt.Errorf("the files %s can be domains, or parts of one domain: write the input as DOMAIN=FOLDER "+
				"for one domain, or name each file as DOMAIN=FILE", listed(starts))
		}
		if domain == "" {
			continue // The user has chosen other domains.
		}
		byDomain[domain] = append(byDomain[domain], name)
		if name != "default.cfg" && name != usersFile {
			b.guessf("%s has commands of domain %s", name, domain)
		}
	}
	b.addParts(in.origin, all, byDomain)
	return nil
}

// addParts divides a folder among domains. starts has the files of each domain.
func (b *Backup) addParts(origin string, all folders, starts map[string][]string) {
	domains := slices.Sorted(maps.Keys(starts))
	if len(domains)+len(all.nested) > 1 { // For a single domain, local/DOMAIN is an ordinary folder.
		all.nested = slices.DeleteFunc(slices.Concat(all.nested, domains), isDefault)
	}
	unowned := all.local.without(all.nested)
	for _, domain := range domains {
		f, role := all.partOf(domain, starts), saved
		if domain == Default {
			role = fragments
		}
		b.add(domain, role, origin, f)
		if len(f.local) == len(all.local) {
			unowned = nil
		}
	}
	if len(unowned) > 0 { // The top of local belongs to the domain default, also if that has no commands.
		b.add(Default, fragments, origin, folders{local: unowned})
	}
}

// partOf returns what one of several domains has of a folder with loose files. starts has the files of each domain.
func (f folders) partOf(domain string, starts map[string][]string) folders {
	f.starts, f.config = starts[domain], maps.Clone(f.config)
	for _, name := range slices.Concat(slices.Collect(maps.Values(starts))...) {
		if !slices.Contains(f.starts, name) {
			delete(f.config, name)
		}
	}
	own := f.local.below(domain)
	if len(own) == 0 || domain == Default {
		return f
	}
	// local/DOMAIN is the domain's local:, unless the commands name files through that folder.
	commands, _, _ := script.InlineAll(f.starts, f.config.names(), f.config.read) // Read reports the error
	switch {
	case strings.Contains(commands, "local:///"+domain+"/"):
		f.nested = slices.DeleteFunc(slices.Clone(f.nested), func(other string) bool { return other == domain })
	case len(f.nested) > 0 || len(own) == len(f.local):
		f.config, f.local, f.nested = f.config.without(f.nested), own, nil
	}
	return f
}

// guessDomain returns "" if nothing indicates the domain of a file.
func (b *Backup) guessDomain(all folders, name string, alone bool) string {
	named := strings.TrimSuffix(name, path.Ext(name))
	switch {
	case slices.Contains(b.chosen, named):
		return named
	case named == Default, name == usersFile, hasSystemCommands(all.config, name):
		return Default
	case len(all.local.below(named)) > 0, savedHeader.Match(all.config.head(name)):
		return named
	case len(all.nested) > 0: // The top of a container's folder belongs to the domain default.
		return Default
	case alone:
		return named
	}
	return ""
}

func hasSystemCommands(config Tree, name string) bool {
	text, _, _ := script.Inline(name, nil, config.read) // Read reports the error
	opener := ""
	for c := range command.All(text) {
		if !c.Indented {
			opener = c.Word(0)
		}
		// Without indented settings, user and domain may be settings of another object.
		if slices.Contains(systemCommands, opener) || (c.Indented && (opener == "user" || opener == "domain")) {
			return true
		}
	}
	return false
}
