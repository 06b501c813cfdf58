// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

const (
	// peeringPrefix begins the names of the password alias and the crypto objects of a peering.
	peeringPrefix = "datapower-operator-peering-"
	caKey         = "ca.crt"
)

// peeringCommands takes the name, the name of its credentials, and the two ports. eth0_ipv4_1 is the host alias that a
// container has for its address. init.sh replaces the comment with the output of peers.sh.
const peeringCommands = `
gateway-peering %[1]s
  admin-state enabled
  password-alias %[2]s
  local-address eth0_ipv4_1
  local-port %[3]d
  monitor-port %[4]d
  enable-peer-group on
# @PEERS@
  enable-ssl on
  idcred %[2]s
  valcred %[2]s
  persistence memory
exit
`

// withoutPeeringPassword matches the versions whose gateway-peering lacks the command password-alias. The command came
// with 10.0.1.3 and 10.0.3.0 (the request templates of each firmware in github.com/McIndi/mast3).
var withoutPeeringPassword = regexp.MustCompile(`^10\.0\.(0\.|1\.[0-2](\D|$)|2\.)`)

// LacksPeeringPassword reports whether the firmware of an exact version cannot set the password of a peering. All its
// peerings have the firmware's default password.
func LacksPeeringPassword(version string) bool { return withoutPeeringPassword.MatchString(version) }

// addPeerings adds the files of the domain's peerings and returns their commands.
func (a *assembler) addPeerings(domain string) string {
	var commands, filter strings.Builder
	for _, p := range a.Spec.Peering {
		if p.Domain != domain {
			continue
		}
		name := peeringPrefix + p.Name
		port, monitorPort := p.Ports()
		commands.WriteString(a.passwordAlias(name, a.secret(p.PasswordSecret), v1beta3.PasswordKey, finding.Error))
		commands.WriteString(a.addPeeringCredentials(p))
		commands.WriteString(ifAvailable("gateway-peering",
			fmt.Sprintf(peeringCommands, command.Quote(p.Name), command.Quote(name), port, monitorPort)))
		// A saved configuration has the peers and the credentials of an earlier pod.
		fmt.Fprintf(&filter, "/^gateway-peering \"%s\"/,/^exit/d\n", regexp.QuoteMeta(p.Name))
		fmt.Fprintf(&filter, "/^password-alias \"%[1]s\"/,/^exit/d\n/^  valcred \"%[1]s\"/,/^  exit/d\n", regexp.QuoteMeta(name))
	}
	if filter.Len() > 0 {
		a.addPublic("startup/"+domain+"/saved.sed", filter.String())
	}
	return commands.String()
}

// addPeeringCredentials adds the files for mutual TLS and returns the commands of their objects.
func (a *assembler) addPeeringCredentials(p v1beta3.Peering) string {
	secret, name := a.secret(p.TLSSecret), peeringPrefix+p.Name
	add := func(class, object, extension string, data []byte) string {
		a.addCertificate(filetree.Certs.Path(p.Domain, object+extension), data, secret.Place)
		return class + " " + command.Quote(object) + " " + command.Quote("cert:///"+object+extension)
	}
	key, hasKey := a.read(secret, corev1.TLSPrivateKeyKey)
	key = textfile.DecodePEM(key)
	chain := a.certificates(secret, corev1.TLSCertKey)
	trusted := slices.Concat(a.certificates(secret, caKey), chain[min(1, len(chain)):])
	var leaf []byte
	var issuers []*x509.Certificate
	if hasKey && len(chain) > 0 {
		leaf, issuers = encodeCertificate(chain[0]), membership.Issuers(chain[0], trusted)
		if isOversizedKey(key) {
			a.Errorf(secret.WithKey(corev1.TLSPrivateKeyKey), finding.Limit,
				"%v of %d bits for a key: use a shorter key", archive.ErrLimit, maxKeyBits)
		} else if _, err := tls.X509KeyPair(leaf, key); err != nil { // its text may quote the file
			a.Errorf(secret.WithKey(corev1.TLSPrivateKeyKey), finding.InvalidValue,
				"is not the private key of tls.crt: store the matching key as PEM, without a password")
		}
	}
	objects := []string{add("key", name, ".key", key), add("certificate", name, ".crt", leaf)}
	nameOf := func(at int) string { return fmt.Sprintf("%s-ca-%d", name, at) }
	// Members present their intermediate CAs, so that a peer needs only the root. The firmware writes the same form:
	// see the template CryptoIdentCred in dp-aux/clixform.xsl of an export.
	idcred := fmt.Sprintf("idcred %[1]s %[1]s %[1]s", command.Quote(name))
	for _, intermediate := range membership.Intermediates(issuers) {
		idcred += " ca " + command.Quote(nameOf(slices.Index(trusted, intermediate)))
	}
	credentials := []string{idcred, "valcred " + command.Quote(name), "  reset"}
	// An object holds one certificate. Members also trust their intermediate CAs, because the members of earlier
	// releases present only their leaf.
	for at, certificate := range trusted {
		objects = append(objects, add("certificate", nameOf(at), ".crt", encodeCertificate(certificate)))
		credentials = append(credentials, "  certificate "+command.Quote(nameOf(at)))
	}
	if len(issuers) > 1 && membership.IsRoot(issuers[len(issuers)-1]) {
		// The firmware's description of CryptoValCred says that the default mode looks only for the peer's certificate
		// or its direct issuer, and that pkix follows the chain to a root.
		credentials = append(credentials, "  cert-validation-mode pkix")
	}
	return command.Block("crypto", append(append(objects, credentials...), "exit")...)
}

// certificates returns the certificates in a key of a Secret.
func (a *assembler) certificates(secret object, key string) []*x509.Certificate {
	data, ok := a.read(secret, key)
	var found []*x509.Certificate
	for block, rest := pem.Decode(textfile.DecodePEM(data)); block != nil; block, rest = pem.Decode(rest) {
		if parsed, err := x509.ParseCertificate(block.Bytes); err == nil {
			found = append(found, parsed)
		}
	}
	if ok && len(found) == 0 {
		a.Errorf(secret.WithKey(key), finding.InvalidValue, "has no certificate: store one as PEM")
	}
	return found
}

func encodeCertificate(certificate *x509.Certificate) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Raw})
}

// mayWritePeering reports whether initCmds or a program of extraExe names the command that defines a peering.
func (a *assembler) mayWritePeering() bool { return a.programsMatch(peeringCommand) }

// writesReplicatedPeering reports whether those programs have the commands of a peering outside cluster mode.
func (a *assembler) writesReplicatedPeering() bool {
	return a.programsMatch(peeringDefinition) && !a.programsMatch(clusterSetting)
}

var (
	peeringCommand = regexp.MustCompile(`gateway-peering`)
	// peeringDefinition needs the address too, because a program may only search for the command.
	peeringDefinition = regexp.MustCompile(`(?s)gateway-peering[ \t].*local-address[ \t]`)
	clusterSetting    = regexp.MustCompile(`\b(primary-count[ \t]+\W*3|mode[ \t]+\W*cluster)\b`)
)

// programsMatch reports whether initCmds or a program of extraExe matches a pattern.
func (a *assembler) programsMatch(pattern *regexp.Regexp) bool {
	for _, name := range a.Spec.ExtraExe {
		for _, program := range a.ConfigMaps[name] {
			if pattern.Match(program) {
				return true
			}
		}
	}
	return pattern.MatchString(strings.Join(a.Spec.InitCmds, "\n"))
}
