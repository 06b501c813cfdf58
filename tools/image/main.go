// Command image builds the operator's image as an OCI archive, without a container engine and without a base image: the two
// programs, the charts and watches.yaml. Two builds of one commit are equal to the bit: the programs are built with -trimpath,
// files are in the order of their names, and all times are the same. A list of the modules in the programs (CycloneDX) lies
// beside the archive. Without programs it is an image of files, such as OLM's bundles.
//
//	go run . --repository=../.. --output=../../dist/image.tar --arch=amd64,arm64 --version=0.1.0
package main

import (
	"archive/tar"
	"bytes"
	"cmp"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/layout"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// user runs the programs: any other will do, too.
const user = "65532:65532"

// versionVariable gets the version from the linker.
const versionVariable = "github.com/datapower-operator/datapower-operator/internal/program/version.linked"

// list is a flag with values that are separated by commas.
type list []string

func (l *list) String() string { return strings.Join(*l, ",") }

func (l *list) Set(text string) error {
	*l = nil
	if text != "" {
		*l = strings.Split(text, ",")
	}
	return nil
}

// options are the program's flags.
type options struct {
	repository, output, version, name, labelsOf string
	architectures, programs, files, writable    list
	aliases, tags                               list
	owner                                       int
	byDigest                                    bool
}

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil && !errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(os.Stderr, "image:", err)
		os.Exit(1)
	}
}

func run(args []string, out io.Writer) error {
	o := options{
		architectures: list{"amd64"}, programs: list{"./cmd/helm-operator", "./cmd/sidecar"}, files: list{"helm-charts", "watches.yaml", "LICENSE"},
	}
	flags := flag.NewFlagSet("image", flag.ContinueOnError)
	flags.StringVar(&o.repository, "repository", "../..", "root of the repository")
	flags.StringVar(&o.output, "output", "image.tar", "OCI archive to write; the list of modules is written beside it as .sbom.json")
	flags.StringVar(&o.version, "version", "0.0.0", "version of the programs, and tag of the image")
	flags.StringVar(&o.name, "name", "datapower-operator", "name of the image in the archive, with or without a registry")
	flags.StringVar(&o.labelsOf, "labels-of", "", "file with lines key: value, which become labels, such as annotations.yaml of an OLM bundle; relative to the repository")
	flags.Var(&o.architectures, "arch", "architectures")
	flags.Var(&o.programs, "programs", "packages of the programs; the first is the entrypoint; empty means none")
	flags.Var(&o.tags, "tags", "build tags of the programs")
	flags.Var(&o.files, "files", "files and folders of the repository that are put into the root; with :name, under another name")
	flags.Var(&o.writable, "writable", "empty folders in which any user may write")
	flags.IntVar(&o.owner, "owner", 0, "user of the image; then only it and group 0 may write in the folders of --writable")
	flags.Var(&o.aliases, "aliases", "further names of the image, each with registry and tag")
	flags.BoolVar(&o.byDigest, "by-digest", false, "name the image in the archive by its digest too, for a node that cannot pull it by that; skopeo then wants to be told which of the two names to copy")
	if err := flags.Parse(args); err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "image-*")
	if err != nil {
		return fmt.Errorf("making a folder to build in: %w", err)
	}
	defer func() { _ = os.RemoveAll(work) }()
	index := mutate.IndexMediaType(empty.Index, "application/vnd.oci.image.index.v1+json")
	for _, arch := range o.architectures {
		fmt.Fprintln(out, "building for linux/"+arch)
		image, err := o.image(filepath.Join(work, arch), arch)
		if err != nil {
			return err
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{
			Add: image, Descriptor: v1.Descriptor{Platform: &v1.Platform{OS: "linux", Architecture: arch}},
		})
	}
	digest, err := index.Digest()
	if err != nil {
		return fmt.Errorf("digest of the image: %w", err)
	}
	if err := o.archive(filepath.Join(work, "layout"), index, digest.String()); err != nil {
		return err
	}
	if len(o.programs) > 0 {
		if err := o.writeModules(filepath.Join(work, o.architectures[0])); err != nil {
			return err
		}
	}
	fmt.Fprintf(out, "%s\n%s@%s\n", o.output, o.name, digest)
	return nil
}

// goFlags returns the variable GOFLAGS for each go command, so that the licences match the programs.
func (o options) goFlags() string {
	return "GOFLAGS=-mod=readonly -trimpath -gcflags=all=-dwarf=false -tags=" + strings.Join(o.tags, ",")
}

// image builds the programs for an architecture into folder and makes an image of them.
func (o options) image(folder, arch string) (v1.Image, error) {
	var programs []file
	for _, pkg := range o.programs {
		program := filepath.Join(folder, path.Base(pkg))
		ldflags := "-s -w -buildid= -X " + versionVariable + "=" + o.version
		build := exec.Command("go", "build", "-buildvcs=false", "-ldflags", ldflags, "-o", program, pkg)
		build.Dir = o.repository
		build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch, o.goFlags())
		if text, err := build.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("building %s for %s: %w\n%s", pkg, arch, err, text)
		}
		programs = append(programs, file{path: program, name: path.Base(pkg), mode: 0o755})
	}
	extra, err := o.notices(folder, arch)
	if err != nil {
		return nil, err
	}
	for _, name := range o.files {
		name, inside, renamed := strings.Cut(name, ":")
		if !renamed {
			inside = path.Clean(name)
		}
		found, err := filesIn(filepath.Join(o.repository, name), inside)
		if err != nil {
			return nil, err
		}
		extra = append(extra, found...)
	}
	for _, name := range o.writable {
		writable := file{name: strings.Trim(name, "/"), mode: 0o777, owner: o.owner}
		if o.owner != 0 {
			writable.mode = 0o775
		}
		extra = append(extra, writable)
	}
	var layers []mutate.Addendum
	for _, files := range [][]file{extra, programs} { // what changes seldom first
		if len(files) == 0 {
			continue
		}
		var content bytes.Buffer
		if err := writeTar(&content, files); err != nil {
			return nil, err
		}
		layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(content.Bytes())), nil },
			tarball.WithMediaType("application/vnd.oci.image.layer.v1.tar+gzip"), tarball.WithCompressedCaching)
		if err != nil {
			return nil, fmt.Errorf("making a layer: %w", err)
		}
		layers = append(layers, mutate.Addendum{Layer: layer})
	}
	image, err := mutate.Append(mutate.ConfigMediaType(mutate.MediaType(empty.Image, "application/vnd.oci.image.manifest.v1+json"),
		"application/vnd.oci.image.config.v1+json"), layers...)
	if err != nil {
		return nil, fmt.Errorf("putting the image together: %w", err)
	}
	return o.configured(image, arch)
}

func (o options) configured(image v1.Image, arch string) (v1.Image, error) {
	config, err := image.ConfigFile()
	if err != nil {
		return nil, fmt.Errorf("putting the image together: %w", err)
	}
	labels := map[string]string{
		"org.opencontainers.image.title":    path.Base(o.name),
		"org.opencontainers.image.version":  o.version,
		"org.opencontainers.image.licenses": "Apache-2.0",
		"org.opencontainers.image.source":   "https://github.com/datapower-operator/datapower-operator",
	}
	if o.labelsOf != "" {
		text, err := os.ReadFile(filepath.Join(o.repository, o.labelsOf))
		if err != nil {
			return nil, fmt.Errorf("reading labels: %w", err)
		}
		for line := range strings.Lines(string(text)) {
			if key, value, found := strings.Cut(strings.TrimSpace(line), ": "); found {
				labels[key] = value
			}
		}
	}
	config = config.DeepCopy()
	config.OS, config.Architecture = "linux", arch
	config.Config = v1.Config{User: user, WorkingDir: "/", Env: []string{"PATH=/:/bin"}, Labels: labels}
	if o.owner != 0 {
		config.Config.User = strconv.Itoa(o.owner)
	}
	if len(o.programs) > 0 {
		config.Config.Entrypoint = []string{"/" + path.Base(o.programs[0])}
	}
	return mutate.ConfigFile(image, config)
}

// file is one of an archive; without a path it is an empty folder.
type file struct {
	path, name string
	mode       int64
	owner      int
}

// filesIn are the files at or below a path, under another name. Of their modes only the right to be executed is kept.
func filesIn(root, name string) ([]file, error) {
	var found []file
	err := filepath.WalkDir(root, func(p string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		relative, err := filepath.Rel(root, p)
		if err != nil {
			return err
		}
		mode := int64(0o644)
		if info.Mode()&0o100 != 0 {
			mode = 0o755
		}
		found = append(found, file{path: p, name: path.Join(name, filepath.ToSlash(relative)), mode: mode})
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing %s: %w", root, err)
	}
	return found, nil
}

// writeTar writes an archive of the files and the folders above them; everything in it is of one time.
func writeTar(w io.Writer, files []file) error {
	slices.SortFunc(files, func(a, b file) int { return cmp.Compare(a.name, b.name) })
	archive := tar.NewWriter(w)
	made := map[string]bool{}
	folder := func(name string, mode int64, owner int) error {
		if made[name] {
			return nil
		}
		made[name] = true
		return archive.WriteHeader(&tar.Header{Typeflag: tar.TypeDir, Name: name + "/", Mode: mode, Uid: owner})
	}
	for _, f := range files {
		var err error
		for at, c := range f.name {
			if c == '/' {
				err = errors.Join(err, folder(f.name[:at], 0o755, 0))
			}
		}
		if f.path == "" {
			err = errors.Join(err, folder(f.name, f.mode, f.owner))
		} else if text, unread := os.ReadFile(f.path); unread != nil {
			err = unread
		} else {
			err = errors.Join(err, archive.WriteHeader(&tar.Header{Typeflag: tar.TypeReg, Name: f.name, Mode: f.mode, Size: int64(len(text))}))
			_, unwritten := archive.Write(text)
			err = errors.Join(err, unwritten)
		}
		if err != nil {
			return fmt.Errorf("writing %s: %w", f.name, err)
		}
	}
	return archive.Close()
}

// archive writes the index as an OCI layout in one file, which containerd, Docker, podman and skopeo read.
func (o options) archive(folder string, index v1.ImageIndex, digest string) error {
	written, err := layout.Write(folder, empty.Index)
	if err != nil {
		return fmt.Errorf("writing the layout: %w", err)
	}
	// containerd names what it imports by the one annotation, in full as the kubelet asks for it; others by the other.
	full := o.name
	if !strings.Contains(full, "/") {
		full = "docker.io/library/" + full
	}
	names := [][2]string{{o.version, full + ":" + o.version}}
	for _, alias := range o.aliases {
		names = append(names, [2]string{alias, alias})
	}
	if o.byDigest {
		names = append(names, [2]string{digest, full + "@" + digest})
	}
	for _, name := range names {
		annotations := map[string]string{"org.opencontainers.image.ref.name": name[0], "io.containerd.image.name": name[1]}
		if err := written.AppendIndex(index, layout.WithAnnotations(annotations)); err != nil {
			return fmt.Errorf("writing the layout: %w", err)
		}
	}
	tags := append([]string{full + ":" + o.version}, o.aliases...)
	if err := writeDockerManifest(written, index, tags); err != nil {
		return fmt.Errorf("writing the manifest for Docker: %w", err)
	}
	files, err := filesIn(folder, "")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(o.output), 0o755); err != nil {
		return fmt.Errorf("making the folder of the archive: %w", err)
	}
	out, err := os.Create(o.output)
	if err != nil {
		return fmt.Errorf("writing the archive: %w", err)
	}
	return errors.Join(writeTar(out, files), out.Close())
}

// component is a module in CycloneDX.
type component struct {
	Type    string `json:"type"`
	Name    string `json:"name"`
	Version string `json:"version"`
	PURL    string `json:"purl"`
}

// writeModules lists the modules that the programs in folder were built from, beside the archive.
func (o options) writeModules(folder string) error {
	var modules []component
	add := func(name, version string) {
		modules = append(modules, component{Type: "library", Name: name, Version: version, PURL: "pkg:golang/" + name + "@" + version})
	}
	for _, pkg := range o.programs {
		info, err := buildinfo.ReadFile(filepath.Join(folder, path.Base(pkg)))
		if err != nil {
			return fmt.Errorf("reading what %s was built from: %w", pkg, err)
		}
		add("stdlib", info.GoVersion)
		for _, dep := range info.Deps {
			dep = cmp.Or(dep.Replace, dep)
			add(dep.Path, dep.Version)
		}
	}
	slices.SortFunc(modules, func(a, b component) int { return cmp.Compare(a.PURL, b.PURL) })
	name := path.Base(o.name)
	text, err := json.MarshalIndent(map[string]any{
		"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
		"metadata":   map[string]any{"component": component{Type: "container", Name: name, Version: o.version, PURL: "pkg:oci/" + name}},
		"components": slices.Compact(modules),
	}, "", "  ")
	if err != nil {
		return fmt.Errorf("writing the list of modules: %w", err)
	}
	return os.WriteFile(strings.TrimSuffix(o.output, ".tar")+".sbom.json", text, 0o644)
}
