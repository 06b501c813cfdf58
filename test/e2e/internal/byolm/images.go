//go:build e2e

package byolm

import (
	"archive/tar"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
)

// Images are the references, by digest, of what the node has.
type Images struct {
	lifecycle, registry string
	// Gateway is the simulator.
	Gateway string
	// Catalogues has the catalogues of the operator, by version.
	Catalogues map[string]string
}

// Run runs a program in a folder of the repository.
func (w *Site) Run(folder, program string, args ...string) string {
	w.Helper()
	begin := time.Now()
	cmd := exec.CommandContext(w.Context(), program, args...)
	cmd.Dir = filepath.Join(w.Repository, folder)
	out, err := cmd.CombinedOutput()
	if took := time.Since(begin); took > time.Second {
		w.Logf("%5.1fs for %s %s", took.Seconds(), filepath.Base(program), strings.Join(args, " "))
	}
	require.NoError(w, err, "%s %s\n%s", program, strings.Join(args, " "), out)
	return strings.TrimSpace(string(out))
}

// ByDigest is in the names of images that OLM does not pull when the node has them.
const ByDigest = "@sha256:"

// Load gives an archive to the node and returns the name, with part in it, of the archive's image.
func (w *Site) Load(archive, part string) string {
	w.Helper()
	require.FileExists(w, archive, "make e2e builds it")
	w.Run("", "sh", "-c", `${LOAD_IMAGE:?run make e2e} "$0"`, archive)
	return w.named(archive, part)
}

// named is the name of an archive's image that contains a text.
func (w *Site) named(archive, part string) string {
	w.Helper()
	file, err := os.Open(archive)
	require.NoError(w, err)
	defer func() { _ = file.Close() }()
	for reader := tar.NewReader(file); ; {
		header, err := reader.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(w, err)
		if header.Name != "index.json" {
			continue
		}
		var index struct {
			Manifests []struct {
				Annotations map[string]string `json:"annotations"`
			} `json:"manifests"`
		}
		require.NoError(w, json.NewDecoder(reader).Decode(&index))
		for _, manifest := range index.Manifests {
			if name := manifest.Annotations["io.containerd.image.name"]; strings.Contains(name, part) {
				return name
			}
		}
	}
	w.Fatalf("%s has no image whose name contains %s", archive, part)
	return ""
}

// ProvideOLM loads the images of OLM and of the simulator.
func (w *Site) ProvideOLM() Images {
	w.Helper()
	dist := filepath.Join(w.Repository, "dist")
	return Images{
		lifecycle:  w.Load(filepath.Join(dist, "olm", "olm.tar"), ByDigest),
		registry:   w.Load(filepath.Join(dist, "olm", "opm.tar"), ByDigest),
		Gateway:    w.Load(filepath.Join(dist, "olm", "simulator.tar"), "datapower-nonprod:10.6.0."),
		Catalogues: map[string]string{},
	}
}
