// SPDX-License-Identifier: Apache-2.0

// Package export turns a domain of a gateway into ConfigMaps that a DataPowerService can name in spec.domains. They have no
// credentials. The same domain always becomes the same ConfigMaps.
package export

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/script"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// ErrTooLarge is returned when the configuration does not fit into a ConfigMap.
var ErrTooLarge = errors.New("the configuration is too large")

// maxData is the size of a ConfigMap's values. The API server allows 1 MiB.
const maxData = 1<<20 - 1<<10

// Source is what a gateway has of a domain.
type Source struct {
	Domain string
	// Prefix begins the names of the objects. The default is the domain.
	Prefix string
	// Config is the start-up file of the domain.
	Config []byte
	// Files are those in local:///, by their path there.
	Files map[string][]byte
	// Origins names the input that has each file. It is nil if the files are those of a running gateway.
	Origins map[string]string
	// TooLarge are the paths of the files in local:/// that could not be read because of their size.
	TooLarge []string
	// Links are the paths of the links in local:///, which were not followed.
	Links []string
	// Others are the names of the files in config:/// that it does not execute.
	Others []string
}

// Result is a domain as ConfigMaps, and what they need.
type Result struct {
	Config corev1.ConfigMap
	// MoreConfig continue a configuration that is too large for one ConfigMap.
	MoreConfig []corev1.ConfigMap
	// Files are those in Local, by path.
	Files map[string][]byte
	// Local have the files, in archives. There are several where one would be too large.
	Local []corev1.ConfigMap
	// Aliases are the password aliases that the configuration needs. Certificates are files such as cert:///gw.pem.
	Aliases, Certificates []string
	// Passphrase is true when the domain has one.
	Passphrase bool
	Notes      Notes

	prefix string
}

// Configs returns the ConfigMaps with commands, in their order.
func (r Result) Configs() []corev1.ConfigMap {
	return append([]corev1.ConfigMap{r.Config}, r.MoreConfig...)
}

// LocalKey is the key of the archive in each ConfigMap of Result.Local.
const LocalKey = "local.tar.gz"

// Notes are things that the user should know of, by what to do about them.
type Notes map[string][]string

const (
	useAlias      = "Left out: secret values, marked VALUE REMOVED in the file. " + howToRestore
	useAliasInXML = "Left out: secret values, marked <?value-removed?> in the package. " + howToRestore
	howToRestore  = "The operator refuses the markers. For each value, " + marker.ValueRemedy

	movedKey    = "Moved: keys that objects read from local:. Supply them with the Secrets that are listed above"
	changedFile = "Left out: secret values in these files. " + howToRestore
	renameFile  = "No Secret can supply these files. Rename them in the configuration: " +
		"letters, digits, '-', '_' and '.'"
	addFile = "Left out: files of config: that the start-up file does not execute. " +
		"If you need their commands, add them to the domain's .cfg file"
	check = "Check these files before you commit them. They may contain a password"
)

// replacedBy returns the heading for the files that have become a marker of one kind.
func replacedBy(what string) string {
	return "Replaced by markers, which the operator refuses: " + what + ". For each file, " + marker.FileRemedy(what)
}

// Add adds a note, unless it is there.
func (n Notes) Add(remedy, what string) {
	if !slices.Contains(n[remedy], what) {
		n[remedy] = append(n[remedy], what)
	}
}

// FilesToRead returns a line that counts the files which may still contain a password. It returns "" if no file does.
func FilesToRead(domains ...Notes) string {
	count := 0
	for _, notes := range domains {
		count += len(notes[check])
	}
	switch count {
	case 0:
		return ""
	case 1:
		return "1 file may still contain a password. Read that file before you commit.\n"
	}
	return fmt.Sprintf("%d files may still contain a password. Read these files before you commit.\n", count)
}

// Make makes the ConfigMaps of a domain.
func Make(from Source) (Result, error) {
	text, err := textfile.Decode(from.Config)
	if err != nil {
		return Result{}, fmt.Errorf("read the configuration of domain %s: %w", from.Domain, err)
	}
	config, files := cleanDomain(text, from)
	result := Result{
		Aliases: config.aliases, Certificates: config.certificates, Passphrase: config.passphrase, Notes: config.notes,
		Files: files, prefix: cmp.Or(from.Prefix, from.Domain),
	}
	var configs []corev1.ConfigMap
	for i, part := range script.Split(config.text, maxData) {
		if len(part) > maxData {
			return Result{}, fmt.Errorf("%w: a ConfigMap has at most 1 MiB, and an object of domain %s has %d KiB: "+
				"put the file into your own image (spec.image)", ErrTooLarge, from.Domain, len(part)>>10)
		}
		object, key := configMap(Numbered(Name(result.prefix, "config"), i)), Numbered(from.Domain, i)+".cfg"
		if utf8.ValidString(part) {
			object.Data = map[string]string{key: part}
		} else {
			object.BinaryData = map[string][]byte{key: []byte(part)}
		}
		configs = append(configs, object)
	}
	result.Config, result.MoreConfig = configs[0], configs[1:]
	for _, name := range from.Others {
		result.Notes.Add(addFile, name)
	}
	result.markLeftOut(marker.LargeFile, from.TooLarge)
	result.markLeftOut(marker.Link, from.Links)
	archives, err := result.pack()
	if err != nil {
		return Result{}, err
	}
	for i, archive := range archives {
		local := configMap(Numbered(Name(result.prefix, "local"), i))
		local.BinaryData = map[string][]byte{LocalKey: archive}
		result.Local = append(result.Local, local)
	}
	return result, nil
}

// markLeftOut puts a marker in the place of each file that the source lacks, unless another input has supplied the
// file, or a folder of that name.
func (r Result) markLeftOut(what string, names []string) {
	supplied := map[string]bool{}
	for name := range r.Files {
		for ; name != "." && name != "/"; name = path.Dir(name) {
			supplied[name] = true
		}
	}
	for _, name := range names {
		if !supplied[name] && !operatorFile.MatchString(name) {
			r.mark(what, name)
		}
	}
}

func (r Result) mark(what, name string) {
	r.Files[name] = marker.File(what)
	r.Notes.Add(replacedBy(what), "local:///"+name)
}

// pack returns the archives of the files. A file that fits into no archive becomes a marker.
func (r Result) pack() ([][]byte, error) {
	archives, tooLarge, err := Pack(r.Files)
	if err != nil || len(tooLarge) == 0 {
		return archives, err
	}
	for _, name := range tooLarge {
		r.mark(marker.LargeFile, name)
	}
	archives, _, err = Pack(r.Files)
	return archives, err
}

// Numbered returns name, name-2, name-3 and so on for the indexes from 0.
func Numbered(name string, index int) string {
	if index == 0 {
		return name
	}
	return fmt.Sprintf("%s-%d", name, index+1)
}

var notInNames = regexp.MustCompile(`[^a-z0-9]+`)

// Name makes a name for a Kubernetes object.
func Name(parts ...string) string {
	const longest = 230 // leaves room for a suffix
	name := notInNames.ReplaceAllString(strings.ToLower(strings.Join(parts, "-")), "-")
	return strings.Trim(name[:min(len(name), longest)], "-")
}

const fluxSubstitute = "kustomize.toolkit.fluxcd.io/substitute"

// Annotations returns the annotations of a domain's ConfigMaps. They keep Flux from replacing ${NAME}, which is also
// the syntax of GatewayScript. They also make Argo CD use server-side apply, which large ConfigMaps need.
func Annotations() map[string]string {
	return map[string]string{
		fluxSubstitute:                    "disabled",
		"argocd.argoproj.io/sync-options": "ServerSideApply=true",
	}
}

// HasWritten reports whether the annotations and a key of a ConfigMap are those of the first commands of an export.
func HasWritten(annotations map[string]string, data []byte) bool {
	return annotations[fluxSubstitute] != "" && bytes.HasPrefix(data, []byte(script.Enter+"\n"))
}

func configMap(name string) corev1.ConfigMap {
	return corev1.ConfigMap{
		TypeMeta:   metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: Annotations()},
	}
}
