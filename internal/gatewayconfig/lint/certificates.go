// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// keyCost is the cost of deriving a public key, in the unit of [MaxParseCost].
const keyCost = 8 << 10

// Certificates returns the certificates that expire first, in that order. It leaves out those with ignore-expiration.
// An unused certificate never displaces a used one.
func (l *Linter) Certificates() []certificate.Use {
	byExpiry := func(a, b certificate.Use) int {
		return cmp.Or(cmp.Compare(a.NotAfter, b.NotAfter), cmp.Compare(a.Place, b.Place), cmp.Compare(a.URL, b.URL),
			cmp.Compare(a.NotBefore, b.NotBefore))
	}
	all := slices.SortedFunc(maps.Values(l.certificates), byExpiry)
	used := slices.DeleteFunc(slices.Clone(all), func(use certificate.Use) bool { return use.IsUnused })
	unused := slices.DeleteFunc(all, func(use certificate.Use) bool { return !use.IsUnused })
	kept := slices.Concat(used, unused)
	return slices.SortedFunc(slices.Values(kept[:min(len(kept), certificate.MaxUses)]), byExpiry)
}

// noteCryptoFile records the file of local: that a key or a certificate names. class is a command or an exported class.
func (d *Domain) noteCryptoFile(class, url string) {
	name := command.LocalPath(url)
	if name != "" && (command.IsKeyClass(class) || cryptoClassOf(cmp.Or(commandOf(class), class)) != "") {
		d.cryptoPaths[filetree.Local.Path(d.domain, name)] = true
	}
}

// CryptoDigest returns an unkeyed hash of the certificate and key files, whatever their format is. It covers all files
// of cert: and sharedcert:, because commands that no input shows may use them.
func (l *Linter) CryptoDigest() string {
	var files []string
	for path, entry := range l.Files.Entries {
		isInCerts := strings.HasPrefix(path, filetree.Certs.Folder+"/") ||
			strings.HasPrefix(path, filetree.SharedCerts.Folder+"/")
		if len(entry.Data) > 0 && (isInCerts || l.cryptoPaths[path]) {
			files = append(files, fmt.Sprintf("%q %x", path, sha256.Sum256(entry.Data)))
		}
	}
	slices.Sort(files)
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(files, "\n"))))
}

// cryptoFile is the file of a key or a certificate. It is zero if the file is unknown.
type cryptoFile struct {
	certificate.File
	url, path string
	from      finding.Place
}

func (d *Domain) checkCrypto() {
	for _, name := range d.crypto.order {
		if d.Stopped() {
			return
		}
		object, file := d.crypto.byName[name], d.fileOf(name)
		switch {
		case name.class == pairClass:
			d.checkPair(name.name,
				d.fileOf(objectName{keyClass, object.key}), d.fileOf(objectName{certificateClass, object.certificate}))
		case name.class == keyClass && file.LacksKey():
			d.reportContent(file, keyClass, "private key")
		case name.class == certificateClass && file.LacksCertificate():
			d.reportContent(file, certificateClass, "certificate")
		case name.class == certificateClass && !object.ignoresExpiration:
			d.checkDates(name.name, file)
		}
	}
}

// fileOf returns the file of an object. It reads each file of the service only once.
func (d *Domain) fileOf(object objectName) cryptoFile {
	url := d.crypto.byName[object].url
	in, name, isFile := filetree.FileOf(url)
	path := in.Path(d.domain, name)
	entry, exists := d.Files.Entries[path]
	if !isFile || !exists { // Another rule reports a missing file.
		return cryptoFile{}
	}
	if len(entry.Data) == 0 {
		if in == filetree.Local { // Another rule reports an empty key of a Secret.
			d.reportEmpty(cryptoFile{url: url, path: path, from: entry.From}, object.class)
		}
		return cryptoFile{}
	}
	content, isRead := d.cryptoFiles[path]
	if !isRead && d.parseCost <= d.MaxParseCost {
		if d.parseCost += len(entry.Data) + keyCost; d.parseCost > d.MaxParseCost {
			d.reportTooManyFiles(finding.Warning, entry.From, url)
		} else {
			content = certificate.Read(entry.Data)
			d.cryptoFiles[path] = content
		}
	}
	return cryptoFile{content, url, path, entry.From}
}

func (d *Domain) reportEmpty(file cryptoFile, class string) {
	if d.mayBeEdited(file.path) { // The file keeps the place for a copy.
		d.gaps.add(finding.Doubt("", file.path), finding.EmptyCertificate)
		return
	}
	d.mistakef(finding.Finding{
		Rule: finding.EmptyCertificate, Place: file.from, Certain: true,
		Subject: finding.Subject{Class: class, Name: file.path},
	}, "%.200q is empty: store the %s as PEM or DER, or correct the URL", file.url, class)
}

func (d *Domain) reportContent(file cryptoFile, class, expected string) {
	d.mistakef(finding.Finding{
		Rule: finding.InvalidCertificate, Place: file.from, Certain: !d.mayBeEdited(file.path),
		Subject: finding.Subject{Class: class, Name: file.path},
		Remedy:  "store a complete one as PEM or DER, or correct the URL",
	}, "%.200q has no %s", file.url, expected)
}

func (d *Domain) checkPair(name string, key, certificates cryptoFile) {
	if certificate.Mismatch(key.File, certificates.File) {
		d.mistakef(finding.Finding{
			Rule: finding.KeyMismatch, Place: key.from,
			Certain: !d.mayBeEdited(key.path) && !d.mayBeEdited(certificates.path),
			Subject: finding.Subject{Name: key.path + " " + certificates.path},
			Remedy:  "store the certificate together with its own key",
		}, "the key %.200q does not match the certificate %.200q in idcred %.200q of domain %s",
			key.url, certificates.url, name, d.domain)
	}
}

// checkDates records the file of a certificate. Several certificates can share a file, and one use of them counts.
func (d *Domain) checkDates(name string, file cryptoFile) {
	known, isKnown := d.certificates[file.path]
	if file.Period == (certificate.Period{}) || (isKnown && !known.IsUnused) {
		return
	}
	isUnused := !d.mayUseCertificate(name)
	if isKnown && isUnused {
		return
	}
	use := certificate.Use{URL: file.url, Place: file.from.String(), Period: file.Period, IsUnused: isUnused}
	d.certificates[file.path] = use
	if problem := use.Problem(d.Now); problem != "" && !d.Now.IsZero() {
		d.mistakef(finding.Finding{
			Rule: finding.CertificateDates, Place: file.from,
			Certain: use.HarmsAt(d.Now) && !d.mayBeEdited(file.path),
			Subject: finding.Subject{Name: file.path},
		}, "%s", problem)
	}
}

// checkReplacement reports a file in use that two Secrets provide, as all Secrets of cert-manager have the same keys.
func (d *Domain) checkReplacement(in filetree.Area, url, path string) {
	file := d.Files.Entries[path]
	if !file.Secret || file.Replacement == nil {
		return
	}
	remedy := "give each Secret its own subPath"
	if in == filetree.SharedCerts {
		remedy = "rename one key"
	}
	d.mistakef(finding.Finding{
		Rule: finding.ReplacedCertificate, Place: file.Replacement.By, Certain: !d.mayBeEdited(path), Remedy: remedy,
		Subject: finding.Subject{Name: path + " " + file.Replacement.By.Name},
	}, "domain %s uses %.200q, but a second Secret replaces that file of Secret %s",
		d.domain, url, file.Replacement.Of.Name)
}
