// SPDX-License-Identifier: Apache-2.0

// Package domainfiles compares the files below a project's folder domains, and the files of its overlays, with the
// project's kustomizations. It says how to apply a file that they leave out.
package domainfiles

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/backup"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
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
	// toolFile matches the files and folders of development tools, and the usual names of tests.
	toolFile = regexp.MustCompile(`^(\..*|node_modules|kustomization\.ya?ml|(package|package-lock|[jt]sconfig)\.json|` +
		`(babel|commitlint|eslint|jest|prettier|vitest)\.config\.\w+|.*\.(test|spec)\.[cm]?js|__(tests|mocks)__)$`)
	packedFile = regexp.MustCompile(`^` + Folder + `/[^/]+/` + Local + `[^/]*\.(tgz|tar\.gz)$`)
)

// File is a command, script or data file of a domain, or a patch of an overlay.
type File struct {
	layer *layer
	// name is the path within the layer's folder, with slashes.
	name string
}

func fileAt(l *layer, path string) File {
	name, _ := filepath.Rel(l.Folder, path) // An absolute path is outside the folder, and gets no name.
	return File{layer: l, name: filepath.ToSlash(name)}
}

// Listed returns the files from which a kustomization and its bases generate ConfigMaps, by their paths.
func Listed(folder string) map[string]File {
	files := map[string]File{}
	for _, l := range layersOf(folder) {
		for _, generator := range l.DataGenerators() {
			for _, key := range generator.Keys {
				files[key.Path] = fileAt(l, key.Path)
			}
		}
	}
	return files
}

// Path returns the path of the file.
func (f File) Path() string { return filepath.Join(f.layer.Folder, f.name) }

// IsPacked reports whether the file is an archive of a folder [Local].
func (f File) IsPacked() bool { return packedFile.MatchString(f.name) }

// Of returns the files of a kustomization and its bases, except for the files in packed folders [Local]. It returns
// nothing unless the build makes a ConfigMap from such a file, because other folders can be named domains too.
func Of(folder string) []File { return filesOfDomains(layersOf(folder)) }

func filesOfDomains(layers []*layer) (files []File) {
	generated := map[string]bool{}
	for _, layer := range layers {
		files = append(files, filesOf(layer)...)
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

func filesOf(layer *layer) (files []File) {
	// A folder that is missing or unreadable has no files.
	_ = fs.WalkDir(os.DirFS(layer.Folder), Folder, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return nil
		}
		switch ignored := isIgnored(layer, name); {
		case ignored && entry.IsDir():
			return fs.SkipDir
		case !ignored && !entry.IsDir() && gatewayFile.MatchString(name):
			files = append(files, File{layer: layer, name: name})
		}
		return nil
	})
	return files
}

// isIgnored reports whether a file or a folder belongs to a tool, or is a packed folder [Local].
func isIgnored(layer *layer, name string) bool {
	isLocal, _ := path.Match(Folder+"/*/"+Local, name)
	isPacked := isLocal && !isListedByFile(layer, name)
	return isPacked || backup.IsLitter(path.Base(name)) || toolFile.MatchString(path.Base(name))
}

// isListedByFile reports whether a folder [Local] has no archive, and the layer lists single files of it instead.
func isListedByFile(layer *layer, local string) bool {
	folder := filepath.Join(layer.Folder, local)
	isInside := func(file string) bool { return strings.HasPrefix(file, folder+string(filepath.Separator)) }
	_, err := os.Stat(folder + ".tgz")
	return err != nil && slices.ContainsFunc(layer.Files(), isInside)
}

// Unlisted returns the files of [Of], and the files of overlays, that no kustomization of the project lists. A file may
// be meant for only one overlay, so the kustomizations of the whole Git repository count, or else those below the
// parent folder.
func Unlisted(folder string) []File {
	layers := layersOf(folder)
	files := filesOfDomains(layers)
	for _, layer := range layers {
		files = append(files, filesOfOverlay(layer)...)
	}
	var around []string
	for _, layer := range layers {
		files = withoutListed(files, layer.Layer)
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
	// Of the two names of an archive, the one that ends in .tgz comes first and stays.
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(b.Path(), a.Path()) })
	return slices.CompactFunc(files, func(a, b File) bool { return identity(a.Path()) == identity(b.Path()) })
}

func withoutListed(files []File, layer manifest.Layer) []File {
	listed := map[string]bool{}
	for _, file := range slices.Concat(layer.Files(), layer.FilesOfPlugins()) {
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
