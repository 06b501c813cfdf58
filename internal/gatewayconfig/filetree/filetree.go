// SPDX-License-Identifier: Apache-2.0

// Package filetree holds the files of a revision, and maps the URLs of a gateway to their paths.
package filetree

import (
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// Area is a top folder of the tree that init.sh copies into the container.
type Area struct{ Folder, Scheme, Parent string }

// The areas.
var (
	Config      = Area{"config", "config", "/opt/ibm/datapower/drouter"}
	Local       = Area{"local", "local", "/opt/ibm/datapower/drouter"}
	Certs       = Area{"usrcerts", "cert", "/opt/ibm/datapower/root/secure"}
	SharedCerts = Area{"sharedcerts", "sharedcert", "/opt/ibm/datapower/root/secure"}
	Areas       = []Area{Config, Local, Certs, SharedCerts}
)

// Path returns the path in the tree of a domain's file. Application domains have a subfolder of the default domain's.
func (a Area) Path(domain, name string) string {
	if domain == command.DefaultDomain || a == SharedCerts {
		domain = ""
	}
	return path.Join(a.Folder, domain, name)
}

// UsersFile is the file in config: of the default domain that has the accounts of spec.users.
const UsersFile = "auto-user.cfg"

// StartupName is the file in the domain's config: that the gateway reads at its start.
func StartupName(domain string) string {
	if domain == command.DefaultDomain {
		return "auto-startup.cfg"
	}
	return domain + ".cfg"
}

// Entry is a file of the tree, or a folder if its path ends in a slash.
type Entry struct {
	archive.File
	From   finding.Place
	Domain string
	Secret bool
	// Replacement is nil if all inputs agree on the content.
	Replacement *Replacement
}

// Replacement names the input that had other content for a path, and the first input with the present content.
type Replacement struct{ Of, By finding.Place }

// Tree holds the files of a revision by their paths.
type Tree struct {
	Entries map[string]Entry
	// Folders has the first input that needs each folder.
	Folders map[string]finding.Place
	// Unknown has the folders that lack the files of an absent or invalid input.
	Unknown map[string]bool
}

// New returns an empty tree.
func New() *Tree {
	return &Tree{Entries: map[string]Entry{}, Folders: map[string]finding.Place{}, Unknown: map[string]bool{}}
}

// Has reports whether a file or a folder exists.
func (t *Tree) Has(name string) bool {
	_, isFile := t.Entries[name]
	_, isFolder := t.Folders[name]
	return isFile || isFolder
}

// FileOf splits the URL of a file. Folders, patterns and URLs with variables name no single file.
func FileOf(url string) (in Area, name string, isFile bool) {
	scheme, name, found := strings.Cut(url, ":/")
	index := slices.IndexFunc(Areas, func(a Area) bool { return a.Scheme == scheme })
	if !found || index < 0 || path.Ext(name) == "" || strings.ContainsAny(name, "*?#$%{") {
		return Area{}, "", false
	}
	return Areas[index], name, true
}

// FilesOf returns the URLs of the files of local:, cert: and sharedcert: that an object of an export reads.
func FilesOf(object *objectexport.Element) []string {
	var urls []string
	for _, value := range object.Values {
		isRead := value.Tag != "UserSummary" && value.Tag != "Value" && value.Tag != "LocalFile"
		if in, _, isFile := FileOf(value.Text); isFile && isRead && in != Config {
			urls = append(urls, value.Text)
		}
	}
	return urls
}
