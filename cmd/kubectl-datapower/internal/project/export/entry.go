// SPDX-License-Identifier: Apache-2.0

package export

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Secret is one that the user has to create, or to complete if the service uses it already.
type Secret struct {
	Name string
	Keys []string
	Used bool
	// Purpose says what the values are.
	Purpose string
}

// Names hands out names of objects, none twice. A gateway tells db_1 from DB-1, and Kubernetes cannot.
type Names map[string]bool

// New returns an unused name.
func (n Names) New(parts ...string) string {
	name := Name(parts...)
	for i := 2; n[name]; i++ {
		name = fmt.Sprintf("%s-%d", Name(parts...), i)
	}
	n[name] = true
	return name
}

// Complete gives an entry of spec.domains the ConfigMaps, and Secrets for what the configuration needs and the entry lacks.
// present are the URLs of the certificate files that the domain has already.
func (r Result) Complete(entry *v1beta3.Domain, present map[string]bool, names Names) []Secret {
	entry.DPApp = &v1beta3.DPApp{}
	for _, config := range r.Configs() {
		entry.DPApp.Config = append(entry.DPApp.Config, config.Name)
	}
	for _, local := range r.Local {
		entry.DPApp.Local = append(entry.DPApp.Local, local.Name)
	}
	for _, known := range entry.PasswordMap {
		names[known.Secret] = true
	}
	var secrets []Secret
	for _, alias := range r.Aliases {
		if !slices.ContainsFunc(entry.PasswordMap, func(p v1beta3.PasswordMapEntry) bool { return p.Alias == alias }) {
			secret := Secret{Name: names.New(r.prefix, alias, "password"), Keys: []string{"password"}, Purpose: "password alias " + alias}
			entry.PasswordMap = append(entry.PasswordMap, v1beta3.PasswordMapEntry{Alias: alias, Secret: secret.Name})
			secrets = append(secrets, secret)
		}
	}
	if r.Passphrase && entry.PassphraseSecret == "" && entry.Settings == nil {
		secret := Secret{Name: names.New(r.prefix, "passphrase"), Keys: []string{"passphrase"}, Purpose: "passphrase"}
		entry.Settings = &v1beta3.DomainSettings{Passphrase: &v1beta3.Passphrase{Secret: secret.Name}}
		secrets = append(secrets, secret)
	}
	return append(secrets, r.completeCertificates(entry, present, names)...)
}

// completeCertificates adds one Secret for each folder with missing files.
func (r Result) completeCertificates(entry *v1beta3.Domain, present map[string]bool, names Names) []Secret {
	var secrets []Secret
	for _, url := range r.Certificates {
		if present[url] {
			continue
		}
		place, inside, _ := strings.Cut(url, ":///")
		folder, key := path.Split(inside)
		if len(validation.IsConfigMapKey(key)) > 0 || place == "sharedcert" && folder != "" {
			r.Notes.Add(renameFile, url)
			continue
		}
		purpose := "files of " + place + ":///" + folder
		at := slices.IndexFunc(secrets, func(s Secret) bool { return s.Purpose == purpose })
		if at < 0 {
			cert, suffix := v1beta3.Cert{CertType: v1beta3.CertTypeUsrCerts, SubPath: strings.TrimSuffix(folder, "/")}, "certs"
			if place == "sharedcert" {
				cert.CertType, suffix = v1beta3.CertTypeSharedCerts, "sharedcerts"
			}
			cert.Secret, at = names.New(r.prefix, folder, suffix), len(secrets)
			secrets = append(secrets, Secret{Name: cert.Secret, Used: slices.Contains(entry.Certs, cert), Purpose: purpose})
			if !secrets[at].Used {
				entry.Certs = append(entry.Certs, cert)
			}
		}
		secrets[at].Keys = append(secrets[at].Keys, key)
	}
	return secrets
}
