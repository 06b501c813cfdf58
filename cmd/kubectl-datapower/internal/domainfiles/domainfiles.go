// SPDX-License-Identifier: Apache-2.0

// Package domainfiles compares the files below a project's folder domains with the project's kustomizations, and says
// how to apply a file that they leave out.
package domainfiles

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
)

const (
	// Folder has a subfolder for each domain.
	Folder = "domains"
	// Local is the subfolder of a domain that import --repack packs.
	Local = "local"
	// Label holds the name of the service on each generated ConfigMap, so that users can find the unused ones.
	Label = "datapower.ibm.com/import"
)

// maxSearched bounds the folders in which further kustomizations are searched.
const maxSearched = 5000

var (
	// gatewayFile matches the names of commands, scripts and data. It matches no document and no backup copy.
	gatewayFile = regexp.MustCompile(`(?i)\.(cfg|xcfg|[cm]?js|xslt?|xq|xquery|jsoniq|jsonata|json|jsv|jwks?|xml|xsd|` +
		`wsdl|wadl|dtd|ffd|dpa|ya?ml|graphql|gql|proto|sql|[ct]sv|properties|ini|conf|dat|bin|` +
		`pem|crt|cer|der|crl|jar|zip|tar|tgz|tar\.gz)$`)
	// toolFile matches the files and folders of development tools.
	toolFile = regexp.MustCompile(
		`^(\..*|node_modules|kustomization\.ya?ml|(package|package-lock|[jt]sconfig)\.json|eslint\.config\.\w+)$`)
	packedFile = regexp.MustCompile(`^` + Folder + `/[^/]+/` + Local + `[^/]*\.(tgz|tar\.gz)$`)
)

// File is a command, script or data file of a domain.
type File struct {
	layer *manifest.Layer
	// name is the path within the layer's folder, with slashes.
	name string
	// originalIn is set for an overlay's copy of a file. It has the ConfigMaps with a file of the same name.
	originalIn []manifest.Generator
}

// Path returns the path of the file.
func (f File) Path() string { return filepath.Join(f.layer.Folder, f.name) }

// IsPacked reports whether the file is an archive of a folder [Local].
func (f File) IsPacked() bool { return packedFile.MatchString(f.name) }

// Of returns the files of a kustomization and its bases, except for the files in packed folders [Local]. It returns
// nothing unless the build makes a ConfigMap from such a file, because other folders can be named domains too.
func Of(folder string) (files []File) {
	generated := map[string]bool{}
	for _, layer := range manifest.Layers(folder) {
		files = append(files, filesOf(&layer)...)
		for _, generator := range layer.DataGenerators() {
			for _, key := range generator.Keys {
				generated[key.Path] = true
			}
		}
	}
	if !slices.ContainsFunc(files, func(f File) bool { return generated[f.Path()] }) {
		return nil
	}
	return files
}

func filesOf(layer *manifest.Layer) (files []File) {
	// A folder that is missing or unreadable has no files.
	_ = fs.WalkDir(os.DirFS(layer.Folder), Folder, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		isLocal, _ := path.Match(Folder+"/*/"+Local, name)
		isPacked := isLocal && !isListedByFile(layer, name)
		isIgnored := isPacked || backup.IsLitter(entry.Name()) || toolFile.MatchString(entry.Name())
		switch {
		case isIgnored && entry.IsDir():
			return fs.SkipDir
		case !isIgnored && !entry.IsDir() && gatewayFile.MatchString(name):
			files = append(files, File{layer: layer, name: name})
		}
		return nil
	})
	return files
}

// isListedByFile reports whether a folder [Local] has no archive, and the layer lists single files of it instead.
func isListedByFile(layer *manifest.Layer, local string) bool {
	folder := filepath.Join(layer.Folder, local)
	isInside := func(file string) bool { return strings.HasPrefix(file, folder+string(filepath.Separator)) }
	_, err := os.Stat(folder + ".tgz")
	return err != nil && slices.ContainsFunc(layer.Files(), isInside)
}

// Unlisted returns the files of [Of], and the copies of those files in overlays, that no kustomization of the project
// lists. A file may be meant for only one overlay, so the kustomizations of the whole Git repository count, or else
// those below the parent folder.
func Unlisted(folder string) []File {
	files := Of(folder)
	files = append(files, copiesInOverlays(folder, files)...)
	var around []string
	for _, layer := range manifest.Layers(folder) {
		files = withoutListed(files, layer)
		around = append(around, manifest.RealPath(layer.Folder))
	}
	for _, start := range slices.Clone(around) {
		around = append(around, filepath.Dir(start), repositoryOf(start))
	}
	seen := map[string]bool{"": true}
	for i := 0; i < min(len(around), maxSearched) && len(files) > 0; i++ {
		if seen[around[i]] {
			continue
		}
		seen[around[i]] = true
		if layer, exists := manifest.ReadLayer(around[i]); exists {
			files = withoutListed(files, layer)
		}
		around = append(around, subfolders(around[i])...)
	}
	// The two names of an archive follow each other, and the second name ends in .tgz.
	slices.Reverse(files)
	return slices.CompactFunc(files, func(a, b File) bool { return identity(a.Path()) == identity(b.Path()) })
}

func withoutListed(files []File, layer manifest.Layer) []File {
	listed := map[string]bool{}
	for _, file := range layer.Files() {
		listed[identity(file)] = true
	}
	return slices.DeleteFunc(files, func(f File) bool { return listed[identity(f.Path())] })
}

// identity is the same for all names of a file. NAME.tar.gz stands for NAME.tgz, also where Git cannot create links.
func identity(file string) string {
	file = manifest.RealPath(file)
	if name, isArchive := strings.CutSuffix(file, ".tar.gz"); isArchive {
		return name + ".tgz"
	}
	return file
}

// repositoryOf returns the top folder of the Git repository that has an absolute path, or "".
func repositoryOf(folder string) string {
	for ; folder != filepath.Dir(folder); folder = filepath.Dir(folder) {
		if _, err := os.Stat(filepath.Join(folder, ".git")); err == nil {
			return folder
		}
	}
	return ""
}

func subfolders(folder string) (folders []string) {
	entries, _ := os.ReadDir(folder) // An unreadable folder has no kustomization.
	for _, entry := range entries {
		if entry.IsDir() && !toolFile.MatchString(entry.Name()) {
			folders = append(folders, filepath.Join(folder, entry.Name()))
		}
	}
	return folders
}
