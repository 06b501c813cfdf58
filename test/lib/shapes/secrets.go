// SPDX-License-Identifier: Apache-2.0

package shapes

import (
	"bytes"
	"fmt"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

var secretShapes = []Shape{
	{"long-passwords", 1, 63, func(size int) *Service { return withUsers(size, 1024) }},
	{"many-users", 2, 999, func(size int) *Service { return withUsers(size, 64) }},
	{"long-password-aliases", 2, 99, func(size int) *Service {
		s := newService()
		s.Secrets["alias"] = map[string][]byte{"password": bytes.Repeat([]byte(`"`), 80<<10)}
		for i := range size {
			s.Spec.Domains[0].PasswordMap = append(s.Spec.Domains[0].PasswordMap,
				v1beta3.PasswordMapEntry{Alias: fmt.Sprint("a", i), Secret: "alias"})
		}
		return s
	}},
	{"certificates-in-many-domains", 2, 120, func(size int) *Service {
		s := newService()
		pem := append([]byte("-----BEGIN \r\n"), bytes.Repeat([]byte("a"), objectBytes)...)
		s.Secrets["certs"] = map[string][]byte{"ca.crt": pem}
		for i := range size {
			s.Spec.Domains = append(s.Spec.Domains, v1beta3.Domain{
				Name: fmt.Sprint("d", i), Certs: []v1beta3.Cert{{CertType: v1beta3.CertTypeUsrCerts, Secret: "certs"}},
			})
		}
		return s
	}},
}

// withUsers returns a service with users whose passwords are hashed with SHA-256-crypt, the slower method.
func withUsers(count, passwordBytes int) *Service {
	s := newService()
	s.Secrets["users"] = map[string][]byte{
		"password": bytes.Repeat([]byte("p"), passwordBytes), "method": []byte("sha256"),
	}
	for i := range count {
		s.Spec.Users = append(s.Spec.Users, user(fmt.Sprint("u", i), "users"))
	}
	return s
}
