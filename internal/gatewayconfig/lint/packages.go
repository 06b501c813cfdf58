// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/listener"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// checkPackage checks the objects that import-execute loads, and records them for later checks.
func (d *Domain) checkPackage(at finding.Place, p importpackage.Package) {
	export := d.readPackage(at, p)
	if export == nil || p.Policy != "" { // A deployment policy can drop or change any object.
		d.ports.hiddenCommands = true
		d.noteInclude()
		return
	}
	delete(d.ports.unreadPackages, [2]string{d.domain, p.Name})
	d.readPackages[p.Name] = true
	file := filetree.Local.Path(d.domain, p.Path)
	d.packageFiles[file] = true
	d.texts = append(d.texts, valuesOf(export))
	for _, object := range export.Objects() {
		d.listeners.AddObjectAt(d.domain, object, at)
		d.names.addObject(at, object)
		d.crypto.addExported(object)
		d.peerings.addObject(d.domain, object)
		if class := commandOf(object.Tag); class != "" {
			d.defined[objectName{class, object.Name()}] = true
		}
		if object.Disabled() {
			continue
		}
		if object.Tag == "GatewayPeering" && object.Value("EnablePeerGroup") != "off" {
			d.DefinesPeering = true
		}
		if object.Tag == "ImportPackage" || object.Tag == "IncludeConfig" || object.Tag == listener.ClassAPIConnect {
			d.ports.hiddenCommands = true
			d.noteInclude()
		}
		for _, url := range filetree.FilesOf(object) {
			d.checkFile(at, url, command.IsKeyClass(object.Tag), false)
		}
		d.checkNumbersOfObject(at, file, object)
		d.notePolling(at, object.Tag, object.Name())
		hasQuery := isQuery(object.Value("TransformLanguage"))
		for _, value := range object.Values {
			d.noteCryptoFile(object.Tag, value.Text)
			d.reach(value.Tag, value.Text, hasQuery)
		}
	}
}

// valuesOf returns the values of a package in which the name of a certificate can stand.
func valuesOf(export *objectexport.Document) string {
	var values strings.Builder
	for _, object := range export.Objects() {
		if commandOf(object.Tag) == certificateClass {
			continue
		}
		for _, value := range object.Values {
			values.WriteString(value.Text + "\n")
		}
	}
	return values.String()
}

// hasSkippedPackages reports whether the packages have exceeded [Options.MaxPackageBytes].
func (l *Linter) hasSkippedPackages() bool { return l.packageBytes > l.MaxPackageBytes }

// readPackage returns nil if the objects of the package are unknown.
func (d *Domain) readPackage(at finding.Place, p importpackage.Package) *objectexport.Document {
	own := filetree.Local.Path(d.domain, p.Path)
	file, exists := d.Files.Entries[own]
	if !p.Prepared() || !exists || d.hasSkippedPackages() {
		return nil
	}
	if d.packageBytes += importpackage.Bytes(file.Data); d.hasSkippedPackages() {
		return nil
	}
	export, err := importpackage.ParseExport(file.Data)
	if err != nil {
		subject := finding.Subject{Domain: d.domain, Name: "local:///" + p.Path}
		d.mistakef(finding.Finding{
			Rule: finding.InvalidFile, Place: at, Certain: !d.mayBeEdited(own), Subject: subject,
		}, "the package %q cannot be read: %v", subject.Name, err)
	}
	return export
}
