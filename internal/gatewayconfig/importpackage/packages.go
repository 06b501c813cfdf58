// SPDX-License-Identifier: Apache-2.0

// Package importpackage reads and writes the commands with which a gateway loads an export of objects.
package importpackage

import (
	"bytes"
	"path"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Folder is the folder of local: for the exports of objects that kubectl datapower import has prepared.
const Folder = "imported-objects"

// MaxBytes bounds the sum of [Bytes] for one service. The objects of further packages count as unknown.
const MaxBytes = 16 << 20

// Bytes returns the size with which a package counts towards [MaxBytes]. Each element and attribute
// counts with a minimum size, because a short one needs far more memory than its text.
func Bytes(data []byte) int {
	const minPerPackage, minPerNode = 1 << 10, 64
	nodes := bytes.Count(data, []byte("<")) - bytes.Count(data, []byte("</")) + bytes.Count(data, []byte("="))
	return max(len(data), nodes*minPerNode, minPerPackage)
}

// MaxCount bounds the memory of [Packages].
const MaxCount = 1000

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
	settings := []string{"source-url " + command.Quote("local:///"+p.Path), "import-format XML", "overwrite-objects"}
	if p.Policy != "" {
		settings = append(settings, "deployment-policy "+command.Quote(p.Policy))
	}
	if p.Variables != "" {
		settings = append(settings, "deployment-policy-variables "+command.Quote(p.Variables))
	}
	settings = append(settings, "no local-ip-rewrite", "auto-execute")
	name := command.Quote(p.Name)
	return command.Block("import-package "+name, settings...) + "import-execute " + name + "\n"
}

// Prepared reports whether the package is in [Folder]. The operator inspects only such packages, so that a
// finding cannot block the rollout of a service with packages of its own.
func (p Package) Prepared() bool {
	return path.Dir(p.Path) == Folder && path.Ext(p.Path) == ".xml"
}

// Packages follows the import-package objects of one domain. The zero value is ready.
type Packages struct {
	byName map[string]*Package
	open   *Package
}

// Read takes the next command. For import-execute it returns the package, which has only a name if it is unknown.
func (p *Packages) Read(c command.Command) (_ Package, executed bool) {
	switch name, value := c.Word(0), c.Word(1); {
	case name == "import-execute":
		if known := p.byName[value]; known != nil {
			return *known, true
		}
		return Package{Name: value}, true
	case name == "import-package" && len(p.byName) < MaxCount:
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
		p.open.Path = command.LocalPath(value)
	case name == "deployment-policy":
		p.open.Policy = value
	case name == "deployment-policy-variables":
		p.open.Variables = value
	}
	return Package{}, false
}

// ParseExport reads an export of objects in any encoding that [textfile.Decode] accepts.
func ParseExport(data []byte) (*objectexport.Document, error) {
	text, err := textfile.Decode(data)
	if err != nil {
		return nil, err
	}
	return objectexport.Parse(text)
}
