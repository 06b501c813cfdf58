// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

const usersFile = "auto-user.cfg"

// Domain is what all inputs have of a domain.
type Domain struct {
	// Commands are the start-up file, with the files that it executes.
	Commands string
	// Exports are loaded after the commands, in this order.
	Exports []Export
	// Files are those of local:, by path.
	Files map[string][]byte
	// Origins names the input that has each of the files.
	Origins map[string]string
	// LocalScripts are the .cfg files in subfolders of local:, including the subfolders of other domains.
	LocalScripts []string
	// Firmware has the versions that made the inputs.
	Firmware []string
	// Unused are files of config: that are not executed. Links were skipped.
	Unused, Links []string
	// Unsaved are objects that were running but not saved. Changed are settings whose running value was not saved.
	Unsaved, Changed []string
	// Replaced are the files for which a later input has other content.
	Replaced []string
}

// Export is an export of objects. Its files are among those of the domain.
type Export struct {
	// Origin is the path of the input. Name is its last element, without the extension.
	Origin, Name string
	// Running is true for the objects of a backup. Deployment policies have already been applied to them.
	Running bool
	*objectexport.Document
	// isFound is true if the user has named only a folder or an archive with the export.
	isFound bool
}

// Read reads one of Domains.
func (b *Backup) Read(name string) (Domain, error) {
	d := Domain{Files: map[string][]byte{}, Origins: map[string]string{}}
	for _, s := range b.domains[name] {
		if err := d.add(name, s); err != nil {
			return Domain{}, fmt.Errorf("%s: %w", s.origin, err)
		}
	}
	d.Exports = byNeed(d.Exports)
	return d, nil
}

func (d *Domain) add(name string, s source) error {
	f, err := s.load()
	if err != nil {
		return err
	}
	x, err := readIndex(f.top)
	if err != nil {
		return err
	}
	d.Firmware = append(d.Firmware, x.firmware)
	if err := d.addCommands(name, f); err != nil {
		return err
	}
	switch {
	case len(f.starts) > 0:
		objects, settings := x.unsaved(d.Commands)
		d.Unsaved, d.Changed = append(d.Unsaved, objects...), append(d.Changed, settings...)
	case s.kind == objects:
		err = d.addExport(Export{Origin: s.origin, Name: baseName(s.origin), isFound: f.isFound}, f.top)
	case len(x.objects) > 0: // A domain that was never saved has only its running objects.
		err = d.addExport(Export{Origin: s.origin, Name: name, Running: true}, f.top)
	}
	if err != nil {
		return err
	}
	files, links, err := f.local.without(f.nested).ReadAll()
	for _, path := range slices.Sorted(maps.Keys(files)) {
		if earlier, exists := d.Files[path]; exists && !bytes.Equal(earlier, files[path]) {
			d.Replaced = append(d.Replaced, "local:///"+path+": from "+s.origin)
		}
		d.Files[path] = files[path]
		d.Origins[path] = s.origin
	}
	d.LocalScripts = append(d.LocalScripts, f.local.matching("*/*.cfg")...)
	d.Links = append(d.Links, links...)
	return err
}

// baseName names an input after its file. For export.xml, the folder says more.
func baseName(origin string) string {
	absolute, _ := filepath.Abs(origin) // After an error, the name as it was typed is good enough.
	origin = cmp.Or(absolute, origin)
	if filepath.Base(origin) == indexFile {
		origin = filepath.Dir(origin)
	}
	if isArchive(origin) || isXML(origin) {
		origin = strings.TrimSuffix(origin, filepath.Ext(origin))
	}
	return filepath.Base(origin)
}

func (d *Domain) addExport(e Export, top Tree) error {
	data, err := top.read(indexFile)
	if err != nil {
		return err
	}
	if e.Document, err = importpackage.ParseExport(data); err != nil {
		return fmt.Errorf("%s: %w", indexFile, err)
	}
	d.Exports = append(d.Exports, e)
	return nil
}

func (d *Domain) addCommands(domain string, f folders) error {
	// The domain default can execute the files of other domains, but their start-up files must run only there.
	readable := maps.Clone(f.config)
	for _, nested := range f.nested {
		delete(readable, nested+"/"+nested+".cfg")
	}
	starts := f.starts
	if domain == Default && len(starts) > 0 && f.config.has(usersFile) {
		starts = append(slices.Clone(starts), usersFile) // A hand-written start-up file may not execute it.
	}
	text, unused, err := script.InlineAll(starts, readable.names(), readable.read)
	d.Commands = script.Join(d.Commands, text)
	own := f.config.without(f.nested)
	for _, url := range unused {
		name := strings.TrimPrefix(url, "config:///")
		if _, isOwn := own[name]; isOwn && !isFirmwareDefault(own, name) {
			d.Unused = append(d.Unused, url)
		}
	}
	return err
}

// isFirmwareDefault recognises the default.cfg that the firmware writes, which only executes the file with the users.
func isFirmwareDefault(config Tree, name string) bool {
	if name != "default.cfg" || config[name].size > objectexport.HeadBytes {
		return false
	}
	for c := range command.All(string(config.head(name))) {
		last := c.Word(len(c.Words) - 1)
		if !slices.Contains([]string{"top", "terminal", "suppress-warnings", "config:///" + usersFile}, last) {
			return false
		}
	}
	return true
}
