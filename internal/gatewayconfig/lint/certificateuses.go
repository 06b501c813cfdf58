// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"bytes"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// maxSearchBytes bounds the search for the names of certificates. Further certificates count as used.
const maxSearchBytes = 1 << 30

// mayUseCertificate reports whether anything besides its own definition has the name of a certificate. A script can
// choose a certificate by its name, so each file of local: counts.
func (d *Domain) mayUseCertificate(name string) bool {
	if d.isIncomplete() || d.lacksFiles() {
		return true
	}
	mentions := 0
	for _, text := range d.texts {
		d.searchedBytes += len(text) + 1
		mentions += strings.Count(text, name)
		if mentions > d.crypto.ownMentions[name] || d.searchedBytes > maxSearchBytes {
			return true
		}
	}
	return slices.ContainsFunc(d.readableFiles(), func(data []byte) bool {
		d.searchedBytes += len(data) + 1
		return d.searchedBytes > maxSearchBytes || bytes.Contains(data, []byte(name))
	})
}

// readableDomains returns the domains whose local: the domain can read.
func (d *Domain) readableDomains() []string {
	return append([]string{d.domain, command.DefaultDomain}, d.visible[d.domain]...)
}

// lacksFiles reports whether an absent or invalid input may have commands or files that the domain reads.
func (d *Domain) lacksFiles() bool {
	lacksLocal := func(domain string) bool { return d.Files.Unknown[filetree.Local.Path(domain, "")] }
	return d.Files.Unknown[filetree.Config.Path(d.domain, "")] || slices.ContainsFunc(d.readableDomains(), lacksLocal)
}

// readableFiles returns the content of the files of local: that the domain can read, except for the packages in texts.
func (d *Domain) readableFiles() [][]byte {
	if d.readable != nil {
		return d.readable
	}
	d.readable = [][]byte{}
	domains := d.readableDomains()
	for at, entry := range d.Files.Entries {
		isLocal := strings.HasPrefix(at, filetree.Local.Folder+"/")
		if !isLocal || d.packageFiles[at] || !slices.Contains(domains, entry.Domain) {
			continue
		}
		if textfile.IsUTF16(entry.Data) {
			text, _ := textfile.Decode(entry.Data) // The text of a binary file is empty.
			entry.Data = []byte(text)
		}
		d.readable = append(d.readable, entry.Data)
	}
	return d.readable
}
