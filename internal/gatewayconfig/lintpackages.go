// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/objectexport"
)

// referencedClasses has the key of [references] for the classes of an export, except for handlers.
var referencedClasses = map[string]string{
	"StylePolicy": "stylepolicy", "WSStylePolicy": "stylepolicy", "XMLManager": "xml-manager",
	"SSLClientProfile": "ssl-client", "SSLServerProfile": "ssl-server",
	"CryptoIdentCred": "idcred", "CryptoValCred": "valcred", "GatewayPeering": "gateway-peering",
}

// checkPackage checks the objects that import-execute loads, and records them for later checks.
func (l *linter) checkPackage(at origin, p Package) {
	export := l.readPackage(at, p)
	if export == nil || p.Policy != "" { // A deployment policy can drop or change any object.
		l.incomplete, l.ports.hiddenCommands = true, true
		return
	}
	delete(l.ports.unreadPackages, [2]string{l.domain, p.Name})
	for _, object := range export.Objects() {
		l.listeners.addObject(l.domain, object, at)
		if strings.HasSuffix(object.Tag, "ProtocolHandler") {
			l.defined[objectName{"front-protocol", object.Name()}] = true
		} else if class := referencedClasses[object.Tag]; class != "" {
			l.defined[objectName{class, object.Name()}] = true
		}
		if object.Disabled() {
			continue
		}
		if object.Tag == "ImportPackage" || object.Tag == "IncludeConfig" || object.Tag == classAPIConnect {
			l.incomplete, l.ports.hiddenCommands = true, true
		}
		for _, url := range FilesOf(object) {
			l.checkFile(at, url, IsKeyClass(object.Tag), false)
		}
	}
}

// FilesOf returns the URLs of the files of local:, cert: and sharedcert: that an object of an export reads.
func FilesOf(object *objectexport.Element) []string {
	var urls []string
	for _, value := range object.Values {
		isRead := value.Tag != "UserSummary" && value.Tag != "Value" && value.Tag != "LocalFile"
		if in, _, isFile := fileOf(value.Text); isFile && isRead && in != configArea {
			urls = append(urls, value.Text)
		}
	}
	return urls
}

// readPackage returns nil if the objects of the package are unknown.
func (l *linter) readPackage(at origin, p Package) *objectexport.Document {
	file, exists := l.entries[localArea.path(l.domain, p.Path)]
	if !p.Prepared() || !exists || l.packageBytes > MaxPackageBytes/l.share {
		return nil
	}
	if l.packageBytes += PackageBytes(file.Data); l.packageBytes > MaxPackageBytes/l.share {
		l.overLimit = l.overLimit || l.share > 1 // The caller then tries again with the whole limit.
		return nil
	}
	export, err := ParseExport(file.Data)
	if err != nil {
		l.mistakef(true, at, RuleInvalidFile, "the package %q cannot be read: %v", "local:///"+p.Path, err)
	}
	return export
}
