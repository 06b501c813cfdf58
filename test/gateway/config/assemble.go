package config

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
)

// ErrInput says that the mounted objects lack something, so that the init script would stop the pod.
var ErrInput = errors.New("the init script would refuse this")

// InputRoot is the folder of a pod that holds the input of the init script.
const InputRoot = "/opt/datapower-operator"

// destinations are the folders of the gateway for the top folders of a revision.
var destinations = map[string]string{
	"config": FolderConfig, "local": FolderLocal, "usrcerts": FolderUserCerts, "sharedcerts": FolderSharedCerts,
}

// Assemble does for a simulated pod what the init script does on empty volumes: it makes the files of a gateway from what the pod
// mounts below [InputRoot]. It runs no init commands, and leaves the peers to [Files.WithPeers]. Errors wrap [ErrInput].
func Assemble(input Files) (Files, error) {
	if len(input.In("init")) > 0 {
		return assemblePlan(input)
	}
	archives := Files{}
	for _, name := range slices.Sorted(maps.Keys(input)) {
		if archive := strings.TrimSuffix(name, path.Ext(name)); path.Ext(archive) == ".tgz" && !strings.HasPrefix(name, "input.") {
			archives[archive] = append(archives[archive], input[name]...)
		}
	}
	tree := Files{}
	for name, archive := range archives {
		if err := tree.unpack("", archive); err != nil {
			return nil, fmt.Errorf("%w: %s: %w", ErrInput, name, err)
		}
	}
	files := Files{}
	for _, name := range slices.Sorted(maps.Keys(tree)) {
		switch top, rest, _ := strings.Cut(name, "/"); {
		case destinations[top] != "":
			files[destinations[top]+"/"+rest] = tree[name]
		case top == "startup" && path.Ext(rest) == ".cfg":
			file := startupOf(path.Dir(rest))
			files[file] = append(files[file], tree[name]...)
		}
	}
	if files[startupFile] == nil {
		return nil, fmt.Errorf("%w: the revision has no start-up file", ErrInput)
	}
	return files, nil
}

func startupOf(domain string) string {
	if domain == DefaultDomain {
		return startupFile
	}
	return FolderConfig + "/" + domain + "/" + domain + ".cfg"
}

// unpack adds the files of a tar.gz below a folder.
func (f Files) unpack(folder string, packed []byte) error {
	unzipped, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}
	for archive := tar.NewReader(unzipped); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil && header.Typeflag == tar.TypeReg {
			f[path.Join(folder, header.Name)], err = io.ReadAll(archive)
		}
		if err != nil {
			return err
		}
	}
}

// Unranked is the rank of a pod with spec.peering, which keeps the default priority.
const Unranked = -1

// WithPeers returns the files with a pod's peers in place of each line "# @PEERS@", and whether there was one. A pod
// with a rank, such as its ordinal, also gets the priority rank+1, as in API Connect.
func (f Files) WithPeers(rank int, others []string) (files Files, found bool) {
	marker := []byte("# @PEERS@\n")
	var lines []byte
	if rank != Unranked {
		lines = fmt.Appendf(nil, "  priority %d\n", min(rank+1, priority.Max))
	}
	for _, other := range others {
		lines = fmt.Appendf(lines, "  peer %s\n", other)
	}
	files = maps.Clone(f)
	for name, content := range f {
		if strings.HasPrefix(name, FolderConfig+"/") && bytes.Contains(content, marker) {
			files[name], found = bytes.ReplaceAll(content, marker, lines), true
		}
	}
	return files, found
}
