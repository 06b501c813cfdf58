// SPDX-License-Identifier: Apache-2.0

// Package backup finds the domains in backups, exports and folders of gateways, and reads one domain at a time.
package backup

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// Default is the name of the system domain.
const Default = "default"

const howToBackUp = "save the configuration of each domain, then choose Export Configuration in the web interface " +
	"and back up the entire system or some domains"

// Reasons why an input cannot be imported.
var (
	ErrSecure = errors.New("this is a secure backup, which only an appliance can decrypt: " + howToBackUp)
	ErrNone   = errors.New("found no backup, no export and no .cfg file with commands: " + howToBackUp +
		"; to import ConfigMaps, name their YAML file instead of its folder")
)

var domainName = regexp.MustCompile(`^[\w-][\w.-]{0,127}$`)

// Backup has the domains of all inputs.
type Backup struct {
	// Guesses say what the inputs did not state. Skipped has the paths of further inputs that are not imported.
	Guesses, Skipped []string

	domains map[string][]source
	// declared are the domains whose files stand beside a start-up file.
	declared []declaredDomain
	// added has the paths of the inputs that are imported.
	added map[string]bool
	// chosen are the domains to import. It is empty for all.
	chosen []string
	// held counts the bytes of inputs that stay in memory.
	held uint64
}

// kind is the role of a source. A gateway loads the sources of a domain in this order.
type kind int

const (
	// saved is the whole configuration of a domain, so a domain has at most one.
	saved kind = iota
	fragments
	objects
)

// source is what one input has of a domain.
type source struct {
	kind kind
	// origin is the path of the input.
	origin string
	load   func() (folders, error)
}

// folders are those of a source. top may have export.xml.
type folders struct {
	top, config, local Tree
	// starts are the files of config that the domain executes, in their order.
	starts []string
	// nested are the application domains that have subfolders in config and local.
	nested []string
	// isFound is that of the input.
	isFound bool
}

func foldersOf(t Tree) folders {
	return folders{top: t, config: t.below("config"), local: t.below("local")}
}

// Open finds the domains of inputs, which have the form PATH or DOMAIN=PATH. chosen selects domains, and is empty for
// all.
func Open(inputs, chosen []string) (*Backup, error) {
	b := &Backup{domains: map[string][]source{}, added: map[string]bool{}, chosen: chosen}
	var onlyLocal []input
	for _, argument := range inputs {
		in, err := b.readInput(argument)
		if err == nil && b.isOnlyLocal(in) {
			onlyLocal = append(onlyLocal, in)
		} else if err == nil {
			err = b.search(in)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", argument, err)
		}
	}
	b.addDeclared()
	for _, in := range onlyLocal {
		if err := b.addLocalFiles(in); err != nil {
			return nil, err
		}
	}
	b.Skipped = slices.DeleteFunc(b.Skipped, func(path string) bool { return b.added[path] })
	return b, nil
}

func (b *Backup) add(domain string, k kind, origin string, f folders) {
	b.addSource(domain, source{k, origin, func() (folders, error) { return f, nil }})
}

func (b *Backup) addSource(domain string, s source) {
	sources := b.domains[domain]
	isSame := func(other source) bool { return other.kind == s.kind && other.origin == s.origin }
	if slices.ContainsFunc(sources, isSame) {
		return // The user has named a folder, and also something in it.
	}
	b.domains[domain] = append(sources, s)
	slices.SortStableFunc(b.domains[domain], func(a, b source) int { return int(a.kind - b.kind) })
}

func (b *Backup) guessf(format string, args ...any) {
	b.Guesses = append(b.Guesses, fmt.Sprintf(format, args...))
}

// Domains returns the domains to import: default first, then by name. It refuses input that exceeds a limit.
func (b *Backup) Domains() ([]string, error) {
	all, chosen := slices.Sorted(maps.Keys(b.domains)), b.chosen
	if len(chosen) == 0 {
		chosen = all
	}
	var names []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(chosen))) {
		switch sources := b.domains[name]; {
		case sources == nil:
			return nil, fmt.Errorf("there is no domain %q: choose from %s, or assign an input to it with %s=PATH",
				name, strings.Join(all, ", "), name)
		case !domainName.MatchString(name):
			return nil, fmt.Errorf("%s: %q is not the name of a domain: write the input as DOMAIN=PATH, "+
				"or choose other domains with --domain", sources[0].origin, name)
		case len(sources) > 1 && sources[1].kind == saved:
			return nil, fmt.Errorf("%s and %s both have the whole configuration of domain %s: name only one of them, "+
				"or choose other domains with --domain", sources[0].origin, sources[1].origin, name)
		case name == Default:
			names = slices.Insert(names, 0, name)
		default:
			names = append(names, name)
		}
	}
	if len(names) > maxDomains {
		return nil, fmt.Errorf("a service has at most %d domains, not %d: choose some with --domain",
			maxDomains, len(names))
	}
	return names, b.checkSizes(names)
}

// checkSizes adds up the sizes that archives state, without unpacking the files of a domain.
func (b *Backup) checkSizes(domains []string) error {
	var total uint64
	for _, domain := range domains {
		var size uint64
		for _, s := range b.domains[domain] {
			f, err := s.load()
			if err = errors.Join(err, checkIndexSize(f.top)); err != nil {
				return fmt.Errorf("%s: domain %s: %w", s.origin, domain, err)
			}
			size += f.config.without(f.nested).size() + f.local.without(f.nested).size()
			total += f.top[indexFile].size
		}
		if total += size; size > maxDomainBytes || total > maxTotalBytes {
			return fmt.Errorf("domain %s: the limit is %d MiB unpacked for a domain and %d MiB for all: %s",
				domain, maxDomainBytes>>20, maxTotalBytes>>20, lessInput)
		}
	}
	return nil
}
