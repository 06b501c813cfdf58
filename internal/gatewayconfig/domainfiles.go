// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// archiveName matches keys that users expect to be unpacked.
var archiveName = regexp.MustCompile(`(?i)\.(zip|tgz|tar|tar\.(gz|bz2|xz|zst))$`)

func (a *assembler) addCertificates(domain v1beta3.Domain) {
	for _, cert := range domain.Certs {
		if checkPath(cert.SubPath) != nil || hasControl(cert.SubPath) {
			a.errorf(a.service, RuleInvalidValue, "subPath %q of domain %s is invalid: name a folder below cert:///",
				cert.SubPath, domain.Name)
			continue
		}
		target := certArea
		if cert.CertType == v1beta3.CertTypeSharedCerts {
			target = sharedArea
		}
		secret := a.secret(cert.Secret)
		if secret.absent {
			a.unknown[target.path(domain.Name, "")] = true
		} else if len(secret.data) == 0 {
			a.warnf(secret.origin, RuleInvalidValue, "has no keys: add the certificates of domain %s", domain.Name)
		}
		for _, key := range secret.keys() {
			data, ok := a.read(secret, key)
			if !ok {
				return
			}
			file := File{Path: target.path(domain.Name, cert.SubPath) + "/" + key, Data: decodePEM(data)}
			a.put(entry{File: file, from: secret.withKey(key), secret: true})
		}
	}
}

func (a *assembler) addLocalFiles(domain v1beta3.Domain) {
	root := localArea.path(domain.Name, "")
	a.addPublic(root+"/", "")
	for _, name := range deref(domain.DPApp).Local {
		o := a.configMap(name)
		if o.absent {
			a.unknown[root] = true
		} else if len(o.data) == 0 {
			a.warnf(o.origin, RuleInvalidFile, "has no keys: add the local files of domain %s", domain.Name)
		}
		for _, key := range o.keys() {
			content := a.readLocal(o, key)
			if content == nil {
				a.unknown[root] = true
				continue
			}
			for _, folder := range content.folders {
				content.files = append(content.files, File{Path: folder + "/"})
			}
			for _, file := range content.files {
				if a.stopped() {
					return
				}
				if !isBookkeeping(file.Path) {
					file.Path = root + "/" + file.Path
					a.put(entry{File: file, from: o.withKey(key), domain: domain.Name})
				}
			}
		}
	}
}

// isBookkeeping recognises the state of the scripts in an archive that was made from a pod's folder.
func isBookkeeping(name string) bool {
	return slices.Contains([]string{inventoryName, loadingFolder, loadedFolder}, path.Base(name))
}

// readLocal returns the files that a key of dpApp.local stands for, or nil after an error.
func (a *assembler) readLocal(o object, key string) *archive {
	data, ok := a.read(o, key)
	if !ok {
		return nil
	}
	at, named := o.withKey(key), archiveName.MatchString(key)
	plain := &archive{files: []File{{Path: key, Data: data}}}
	// A .jar or .xlsx is a ZIP file, and leading zeros read as an empty tar file.
	if !named && (isZIP(data) && path.Ext(key) != "" || len(data) > 0 && data[0] == 0) {
		return plain
	}
	content, err := readArchive(a.ctx, data, a.budget)
	switch {
	case errors.Is(err, ErrNotArchive) && !named:
		return plain
	case errors.Is(err, ErrNotArchive):
		a.errorf(at, RuleInvalidFile, "%v: pack it with tar -czf, and store it with kubectl create configmap --from-file", err)
		return nil
	case err != nil:
		a.refuse(at, err)
		return nil
	}
	for _, name := range content.skipped {
		a.warnf(at, RuleSkippedFile, "%q is skipped, because it is a link, a device or has a control character in its name: "+
			"remove it, or pack a regular file", name)
	}
	outside := func(f File) bool { return !strings.HasPrefix(f.Path, "local/") }
	if len(content.files) > 0 && !slices.ContainsFunc(content.files, outside) {
		a.warnf(at, RuleTopFolder, "has all files in a folder local/, so they are in local:///local/: pack with tar -C local")
	}
	return content
}
