// SPDX-License-Identifier: Apache-2.0

package domainfiles

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

// KeyRule says which names the API server allows as keys.
const KeyRule = "a key may have only letters, digits, '-', '_' and '.', and at most 253 characters"

// HowToKeepKey is the remedy for a file with a private key.
const HowToKeepKey = "move it out of the project and into a Secret of certs"

var plainWord = regexp.MustCompile(`^[\w./-]+$`)

// RepackCommand returns the command that packs the folders [Local] of a project.
func RepackCommand(folder string) string {
	if !plainWord.MatchString(folder) {
		folder = "'" + strings.ReplaceAll(folder, "'", `'\''`) + "'"
	}
	return "kubectl datapower import --repack " + folder
}

// Domain returns the name of the domain's folder, or "" for a file outside of the domains' folders.
func (f File) Domain() string {
	if parts := strings.Split(f.name, "/"); len(parts) > 2 && parts[0] == Folder {
		return parts[1]
	}
	return ""
}

// EndsWith reports whether the file's path within its domain ends with a path such as lib/util.js.
func (f File) EndsWith(suffix string) bool {
	return strings.HasSuffix(strings.TrimPrefix(f.name, Folder+"/"+f.Domain()), "/"+suffix)
}

// IsCommands reports whether the file belongs to dpApp.config.
func (f File) IsCommands() bool { return isCommands(f.name) }

func isCommands(name string) bool { return strings.EqualFold(path.Ext(name), ".cfg") }

// HowToKeepPath returns the steps that give the file a path in local: which no key of a ConfigMap can have.
func (f File) HowToKeepPath(inLocal string) string {
	steps := fmt.Sprintf("keep the file out of %s, run %s, and add the lines that this command prints",
		f.layer.File, RepackCommand(f.layer.Folder))
	target := filepath.Join(f.layer.Folder, Folder, f.Domain(), Local, inLocal)
	if target == f.Path() {
		return steps
	}
	return fmt.Sprintf("move %s to %s, %s", f.Path(), target, steps)
}

// HowToListOrExempt is [File.HowToList], and also says what to do with a file that is not meant for the gateways.
func (f File) HowToListOrExempt() string {
	if f.hasPrivateKey() {
		return f.HowToList()
	}
	return f.HowToList() + " (to exempt a file, begin its name or its folder's name with a dot)"
}

// HowToList returns the steps that apply an unlisted file.
func (f File) HowToList() string {
	parts := strings.SplitN(f.name, "/", 4) // such as domains, shop, scripts and lib/util.js
	inLocal := parts[len(parts)-1]
	switch change := f.howToChangeBase(); {
	case f.hasPrivateKey():
		return "the file has a private key, so " + HowToKeepKey
	case change != "":
		return change
	case f.Domain() != "" && !f.IsCommands() && strings.Contains(inLocal, "/"):
		return "to keep its subfolder, " + f.HowToKeepPath(inLocal)
	case len(validation.IsConfigMapKey(path.Base(f.name))) > 0:
		return "rename the file and then list it, because " + KeyRule
	}
	switch generator, targets := f.nearestGenerator(), f.mergeTargets(); {
	case f.IsPacked():
	case generator != "" && f.Domain() != "":
		return fmt.Sprintf(`add the line "- %s" to the files of %s in %s`, f.name, generator, f.layer.File)
	case len(targets) > 0:
		return f.howToMerge(targets, f.name)
	case f.Domain() == "":
		return "move the file into the folder of its domain, below " + filepath.Join(f.layer.Folder, Folder)
	}
	field := "local"
	if f.IsCommands() {
		field = "config"
	}
	return fmt.Sprintf(`add the line "- {name: %[1]s%[6]s, files: [%[2]s]}" to configMapGenerator in %[3]s, `+
		"and add %[1]s to dpApp.%[4]s of the domain %[5]s",
		f.newGenerator(), f.name, f.layer.File, field, f.Domain(), f.inheritedNamespace())
}

// inheritedNamespace returns the field that a new generator needs if only a base sets the namespace, or "". Kustomize
// adds the hash to a reference only within one namespace.
func (f File) inheritedNamespace() string {
	if f.layer.Namespace != "" {
		return ""
	}
	for _, base := range slices.Backward(manifest.Layers(f.layer.Folder)) {
		if base.Namespace != "" {
			return fmt.Sprintf(", namespace: '%s'", base.Namespace)
		}
	}
	return ""
}

func (f File) hasPrivateKey() bool { return credentials.IsPrivateKey(f.name, f.beginning()) }

// beginning returns as much of the file as a ConfigMap can hold. An unreadable file has no content.
func (f File) beginning() []byte {
	file, err := os.Open(f.Path())
	if err != nil {
		return nil
	}
	defer file.Close()
	data, _ := io.ReadAll(io.LimitReader(file, corev1.MaxSecretSize))
	return data
}

// nearestGenerator returns the last ConfigMap that has other files of the same kind and folder, or "".
func (f File) nearestGenerator() (name string) {
	for _, generator := range f.layer.DataGenerators() {
		for _, key := range generator.Keys {
			isAlike := filepath.Dir(key.Path) == filepath.Dir(f.Path()) && isCommands(key.Path) == f.IsCommands()
			if isAlike && key.Path != f.Path() && generator.Kind == v1beta3.KindConfigMap {
				name = generator.Name
			}
		}
	}
	return name
}

// newGenerator returns an unused name for a ConfigMap with the file. The name differs for each file, so that a user can
// follow the advice for several files at once.
func (f File) newGenerator() string {
	used := export.Names{}
	for _, generator := range f.layer.DataGenerators() {
		used[generator.Name] = true
	}
	service := ""
	if options := f.layer.GeneratorOptions; options != nil {
		service = options.Labels[Label]
	}
	return used.New(cmp.Or(service, "gateway"), f.Domain(), strings.TrimSuffix(path.Base(f.name), ".tgz"))
}
