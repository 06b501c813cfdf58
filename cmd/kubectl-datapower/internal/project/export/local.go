// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// operatorFile matches what the operator puts into local: at each start.
var operatorFile = regexp.MustCompile(`^(\.datapower-operator\.files$|datapower-operator[^/]*/)`)

// cleanDomain returns the commands and the files of a domain without secret values.
func cleanDomain(text string, from Source) (commands, map[string][]byte) {
	keys := &keyMover{files: from.Files, moved: map[string]string{}}
	config := clean(keys.inCommands(text))
	files := config.adoptExecuted(from.Files, keys)
	for _, name := range slices.Sorted(maps.Keys(keys.moved)) {
		config.notes.Add(movedKey, "local:///"+name+" is now "+keys.moved[name])
		delete(files, name)
	}
	return config, cleanFiles(files, from.Origins, config.notes)
}

// adoptExecuted adds the aliases and certificates of the files of local: that the commands execute or import. It
// returns all files.
func (c *commands) adoptExecuted(files map[string][]byte, keys *keyMover) map[string][]byte {
	files = maps.Clone(files)
	seen, variables := map[string]bool{}, secretVariablesOf(files)
	for texts := []string{c.text}; len(texts) > 0; texts = texts[1:] {
		for cmd := range command.All(texts[0]) {
			name := command.LocalPath(cmd.Word(1))
			if name == "" || seen[name] || files[name] == nil {
				continue
			}
			switch cmd.Word(0) {
			case "source-url":
				seen[name], files[name] = true, c.adoptPackage(name, files[name], keys, variables)
			case "exec", "config-url":
				text, _ := textfile.Decode(files[name]) // empty for a binary file
				if cleaned := c.adoptCommands(name, text, keys); cleaned != text {
					files[name] = []byte(cleaned)
				}
				seen[name], texts = true, append(texts, text)
			}
		}
	}
	slices.Sort(c.aliases)
	slices.Sort(c.certificates)
	c.aliases, c.certificates = slices.Compact(c.aliases), slices.Compact(c.certificates)
	return files
}

// WithExecuted returns some commands, and then each file of local: that they execute, directly or through other files.
func WithExecuted(commands string, files map[string][]byte) []string {
	texts := []string{commands}
	seen := map[string]bool{}
	for i := 0; i < len(texts); i++ {
		for cmd := range command.All(texts[i]) {
			name := command.LocalPath(cmd.Word(1))
			executes := cmd.Word(0) == "exec" || cmd.Word(0) == "config-url"
			if executes && !seen[name] && files[name] != nil {
				seen[name] = true
				text, _ := textfile.Decode(files[name]) // The text of a binary file is empty.
				texts = append(texts, text)
			}
		}
	}
	return texts
}

// adoptCommands returns an executed file without secret values. The file also loses its password aliases, which would
// replace the operator's by empty ones.
func (c *commands) adoptCommands(name, text string, keys *keyMover) string {
	text = keys.inCommands(text)
	executed := clean(text)
	for _, what := range executed.notes[useAlias] {
		c.notes.Add(useAlias, "local:///"+name+": "+what)
	}
	c.aliases = append(c.aliases, executed.aliases...)
	c.certificates = append(c.certificates, executed.certificates...)
	c.passphrase = c.passphrase || executed.passphrase
	if (&commands{notes: Notes{}}).blank(text) != text {
		return executed.text
	}
	return text
}

// cleanFiles returns the files of local: with a marker in the place of each private key, and of each credential that
// the plugin recognises. origins is [Source.Origins].
func cleanFiles(files map[string][]byte, origins map[string]string, notes Notes) map[string][]byte {
	kept, budget := map[string][]byte{}, archive.NewBudget()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if operatorFile.MatchString(name) {
			continue
		}
		file := cleanFile(name, files[name], budget)
		inArchive := inspectArchive(name, file.data, budget)
		if slices.ContainsFunc(inArchive, isRemoval) {
			file = markerFor(marker.Archive, nil)
			inArchive = nil
		}
		kept[name] = file.data
		for _, remedy := range slices.Concat(file.remedies, inArchive) {
			switch url := "local:///" + name; remedy {
			case changedFile:
				notes.Add(remedy, url)
			case check:
				notes.Add(remedy, url+describeLines(file.lines))
			default:
				notes.Add(remedy, url+" in "+cmp.Or(origins[name], "the gateway")+describeLines(file.lines))
			}
		}
	}
	return kept
}

func describeLines(lines []int) string {
	const shown = 20
	list := strings.ReplaceAll(strings.Trim(fmt.Sprint(lines[:min(len(lines), shown)]), "[]"), " ", ", ")
	switch {
	case len(lines) == 0:
		return ""
	case len(lines) == 1:
		return ": line " + list
	case len(lines) > shown:
		return fmt.Sprintf(": lines %s and %d more", list, len(lines)-shown)
	}
	return ": lines " + list
}

// cleanedFile is a file without the passwords of known formats.
type cleanedFile struct {
	data []byte
	// remedies are the headings of its notes.
	remedies []string
	// lines are the numbers of the lines that may still have a credential, or that have caused a marker.
	lines []int
}

// markerFor returns a file that is replaced as a whole.
func markerFor(what string, lines []int) cleanedFile {
	return cleanedFile{data: marker.File(what), remedies: []string{replacedBy(what)}, lines: lines}
}

func cleanFile(name string, data []byte, budget *archive.Budget) cleanedFile {
	text := data
	if textfile.IsUTF16(data) {
		if decoded, err := textfile.Decode(data); err == nil {
			text = []byte(decoded)
		}
	}
	cleaned := text
	doubtful := false
	switch {
	case objectexport.IsExport(text):
		cleaned, doubtful = cleanExport(text, budget)
		if rest := credentials.WithoutKeys(string(cleaned), ""); rest != string(cleaned) {
			cleaned = []byte(rest + marker.InXML(marker.KeyInMarkup) + "\n")
		}
	case credentials.IsCommands(name, text):
		cleaned = []byte((&commands{notes: Notes{}}).blank(string(text)))
	case !bytes.Equal(credentials.WithoutAAAPasswords(text, ""), text):
		return markerFor(marker.AAAFile, nil)
	}
	if credentials.IsPrivateKey(name, cleaned) { // Only commands and exports remain usable without their keys.
		return markerFor(marker.KeyFile, nil)
	}
	file := cleanedFile{data: data, lines: credentials.SecretLines(name, cleaned)}
	// A package of the import is no file of the user. It has all objects, and loses single values instead.
	isPackage := path.Dir(name) == importpackage.Folder && objectexport.IsExport(text)
	if len(file.lines) > 0 && !isPackage {
		if replaced, hasCredential := replaceCredential(name, cleaned); hasCredential {
			return replaced
		}
	}
	if !bytes.Equal(cleaned, text) {
		file.data, file.remedies = cleaned, []string{changedFile}
	}
	if doubtful || len(file.lines) > 0 {
		file.remedies = append(file.remedies, check)
	}
	return file
}

// replaceCredential returns the marker for a file that has a credential.
func replaceCredential(name string, text []byte) (_ cleanedFile, hasCredential bool) {
	stub := stubFor(name, text)
	lines := credentials.CredentialLines(name, text, stub != "")
	switch {
	case len(lines) == 0:
		return cleanedFile{}, false
	case isCompressed(text): // A compressor may store a short file as it is.
		return markerFor(marker.Archive, nil), true
	case stub == "":
		return markerFor(marker.DataFile, lines), true
	}
	return cleanedFile{data: []byte(stub), remedies: []string{replacedBy(marker.Program)}, lines: lines}, true
}

// inspectArchive returns the headings for a file that is an archive, such as an earlier backup. It is not changed, because a
// signature or checksum may cover it.
func inspectArchive(name string, data []byte, budget *archive.Budget) (remedies []string) {
	for pending := []archive.File{{Path: name, Data: data}}; len(pending) > 0; pending = pending[1:] {
		files, err := unpack(pending[0], budget) // the budget also ends archives that contain themselves
		if err != nil && isCompressed(pending[0].Data) {
			remedies = []string{check}
		}
		for _, file := range files {
			found := cleanFile(file.Path, file.Data, budget).remedies
			if slices.ContainsFunc(found, isRemoval) {
				return []string{replacedBy(marker.Archive)}
			} else if len(found) > 0 {
				remedies = found
			}
			pending = append(pending, file)
		}
	}
	return remedies
}

// unpack returns the files of an archive, or the one file of a gzip stream that has no tar archive. A damaged stream
// gives its readable part and an error.
func unpack(packed archive.File, budget *archive.Budget) ([]archive.File, error) {
	files, _, err := archive.Read(packed.Data, budget)
	if !errors.Is(err, archive.ErrNotArchive) || !isCompressed(packed.Data) {
		return files, err
	}
	stream, err := gzip.NewReader(bytes.NewReader(packed.Data))
	if err != nil {
		return nil, err
	}
	data, damage := io.ReadAll(io.LimitReader(stream, budget.Bytes+1))
	if err := budget.Take(int64(len(data))); err != nil {
		return nil, err
	}
	return []archive.File{{Path: strings.TrimSuffix(strings.ToLower(packed.Path), ".gz"), Data: data}}, damage
}

// isRemoval reports whether the heading of a note is that of a secret, and not of a suspicion.
func isRemoval(remedy string) bool { return remedy != check }

func isCompressed(data []byte) bool {
	return bytes.HasPrefix(data, []byte("PK\x03\x04")) || bytes.HasPrefix(data, []byte{0x1f, 0x8b})
}
