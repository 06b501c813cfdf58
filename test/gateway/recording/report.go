// SPDX-License-Identifier: Apache-2.0

package recording

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// File is the name of the recording in each step's folder of a report.
const File = "responses.json"

// Names in the recording of the short run.
const (
	// Step is the name of the short run's folder.
	Step = "short"
	// Domain is the application domain, and Port is the port of its listener.
	Domain, Port = "shop", 8080
	// Healthy is the pod with the right configuration. In Canary, the certificate BrokenObject lacks its file.
	Healthy, Canary = "shop-0", "shop-1"
	BrokenObject    = "partner"
	// OpenQuestion is the TLS server profile without ciphers, which may be down in a healthy gateway.
	OpenQuestion = "without-ciphers"
)

// maxFile is the size limit of a recording in bytes, because a returned report is untrusted input.
const maxFile = 64 << 20

var errNoRecording = errors.New("it has no REST responses of the step short: read its report.txt")

// JSON returns the content of the recording's file.
func (r *Recording) JSON() (string, error) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false) // An escaped secret value would not be found and removed.
	err := encoder.Encode(r)
	return text.String(), err
}

// Read returns the recording of the short run in a report, which is an archive or an unpacked folder.
func Read(report string) (*Recording, error) {
	read := fromArchive
	if info, err := os.Stat(report); err == nil && info.IsDir() {
		read = fromFolder
	}
	recording, err := read(report)
	if err != nil {
		return nil, fmt.Errorf("read the report %s: %w", report, err)
	}
	return recording, nil
}

func fromFolder(report string) (*Recording, error) {
	file, err := os.Open(filepath.Join(report, Step, File))
	if err != nil {
		return nil, fmt.Errorf("name the folder with report.txt and %s: %w", Step, err)
	}
	defer file.Close()
	return decode(file)
}

func fromArchive(report string) (*Recording, error) {
	file, err := os.Open(report)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		return nil, fmt.Errorf("name the .tar.gz file of make conformance, or its folder: %w", err)
	}
	for archive := tar.NewReader(unzipped); ; {
		header, err := archive.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil, errNoRecording
		case err != nil:
			return nil, err
		case strings.HasSuffix(header.Name, "/"+path.Join(Step, File)):
			return decode(archive)
		}
	}
}

func decode(file io.Reader) (*Recording, error) {
	recording := &Recording{}
	if err := json.NewDecoder(io.LimitReader(file, maxFile)).Decode(recording); err != nil {
		return nil, fmt.Errorf("%s: %w", File, err)
	}
	return recording, nil
}
