// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"bytes"
	"path"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/objectexport"
)

// PackageFolder is the folder of local: for the exports of objects that kubectl datapower import has prepared.
const PackageFolder = "imported-objects"

// MaxPackageBytes bounds the sum of [PackageBytes] for one service. The objects of further packages count as unknown.
const MaxPackageBytes = 16 << 20

// PackageBytes returns the size with which a package counts towards [MaxPackageBytes]. Each element and attribute
// counts with a minimum size, because a short one needs far more memory than its text.
func PackageBytes(data []byte) int {
	const minPerPackage, minPerNode = 1 << 10, 64
	nodes := bytes.Count(data, []byte("<")) - bytes.Count(data, []byte("</")) + bytes.Count(data, []byte("="))
	return max(len(data), nodes*minPerNode, minPerPackage)
}

// maxPackages bounds the memory of [Packages].
const maxPackages = 1000

// Package is an import-package object, which makes a gateway load an export of objects.
type Package struct {
	Name string
	// Path is the path of the export in local:, or "" if the export is elsewhere.
	Path string
	// Policy and Variables name a deployment policy and its variables. Both are optional.
	Policy, Variables string
}

// Commands returns the commands that import a package in the XML format at each start.
//
// The settings are those of gen/definitions/ImportPackage.yaml in ScottW514/terraform-provider-datapower. The firmware
// saves import-execute after each package with auto-execute, as dp-aux/clixform.xsl in its exports shows. No public
// record shows a source-url in local: at the start, so the conformance step "packages" tests that.
func (p Package) Commands() string {
	settings := []string{"source-url " + Quote("local:///"+p.Path), "import-format XML", "overwrite-objects"}
	if p.Policy != "" {
		settings = append(settings, "deployment-policy "+Quote(p.Policy))
	}
	if p.Variables != "" {
		settings = append(settings, "deployment-policy-variables "+Quote(p.Variables))
	}
	settings = append(settings, "no local-ip-rewrite", "auto-execute")
	return block("import-package "+Quote(p.Name), settings...) + "import-execute " + Quote(p.Name) + "\n"
}

// Prepared reports whether the package is in [PackageFolder]. The operator inspects only such packages, so that a
// finding cannot block the rollout of a service with packages of its own.
func (p Package) Prepared() bool {
	return path.Dir(p.Path) == PackageFolder && path.Ext(p.Path) == ".xml"
}

// Packages follows the import-package objects of one domain. The zero value is ready.
type Packages struct {
	byName map[string]*Package
	open   *Package
}

// Read takes the next command. For import-execute it returns the package, which has only a name if it is unknown.
func (p *Packages) Read(c Command) (_ Package, executed bool) {
	switch name, value := c.Word(0), c.Word(1); {
	case name == "import-execute":
		if known := p.byName[value]; known != nil {
			return *known, true
		}
		return Package{Name: value}, true
	case name == "import-package" && len(p.byName) < maxPackages:
		if p.byName == nil {
			p.byName = map[string]*Package{}
		}
		if p.byName[value] == nil {
			p.byName[value] = &Package{Name: value}
		}
		p.open = p.byName[value]
	case p.open == nil:
	case name == "exit", name == "top":
		p.open = nil
	case name == "admin-state" && value == "disabled":
		delete(p.byName, p.open.Name)
	case name == "source-url":
		p.open.Path = LocalPath(value)
	case name == "deployment-policy":
		p.open.Policy = value
	case name == "deployment-policy-variables":
		p.open.Variables = value
	}
	return Package{}, false
}

// LocalPath returns the path that a URL names in local:, or "" for another URL.
func LocalPath(url string) string {
	if name, isLocal := strings.CutPrefix(url, "local:"); isLocal {
		return strings.TrimLeft(name, "/")
	}
	return ""
}

// ParseExport reads an export of objects in any encoding that [DecodeText] accepts.
func ParseExport(data []byte) (*objectexport.Document, error) {
	text, err := DecodeText(data)
	if err != nil {
		return nil, err
	}
	return objectexport.Parse(text)
}
