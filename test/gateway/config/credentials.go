// SPDX-License-Identifier: Apache-2.0

package config

import (
	"crypto/x509"
	"encoding/pem"
)

// Credentials are the password and the PEM files that a peering, its group or a TLS server profile refers to.
type Credentials struct {
	Password string
	// Key is the key of the idcred. Certificate has the idcred's certificate and then one for each of its settings ca.
	// CA has the certificates of the valcred.
	Key, Certificate, CA []byte
}

// Credentials follows the references of an object to its password alias, idcred and valcred.
func (c *Config) Credentials(domain string, object *Object) Credentials {
	d := c.Domain(domain)
	files := func(through, class string) (joined []byte) {
		for _, credentials := range d.referredBy(object, through) {
			for _, one := range d.referredBy(credentials, class) {
				content, _ := c.File(domain, one.Text(Filename))
				if class == ClassCertificate {
					content = firstCertificate(content)
				}
				joined = append(append(joined, content...), '\n')
			}
		}
		return joined
	}
	found := Credentials{
		Key: files(ClassIdcred, ClassKey), Certificate: files(ClassIdcred, ClassCertificate),
		CA: files(ClassValcred, ClassCertificate),
	}
	for _, alias := range d.referredBy(object, ClassPasswordAlias) {
		found.Password = alias.Text("Password")
	}
	return found
}

// firstCertificate returns the first certificate of a PEM or DER file as PEM, and any other file unchanged. An idcred
// takes its intermediates as separate objects (ScottW514/terraform-provider-datapower, docs/resources). No record shows
// that a gateway reads further certificates from one file, so the simulator ignores them.
func firstCertificate(file []byte) []byte {
	const kind = "CERTIFICATE"
	if _, err := x509.ParseCertificate(file); err == nil {
		return pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: file})
	}
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == kind {
			return pem.EncodeToMemory(block)
		}
	}
	return file
}
