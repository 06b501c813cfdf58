// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net/netip"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/export"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

const (
	maxCABytes = 1 << 20
	maxCAs     = 20
	// maxCheckPath is the CRD's limit for the path of a request.
	maxCheckPath = 2048
)

var (
	// hostName matches no character that has a meaning in a gateway's commands.
	hostName = regexp.MustCompile(`^(\w[\w-]{0,62}\.)*\w[\w-]{0,62}\.?$`)
	// requestPath is the CRD's pattern for the path of a request.
	requestPath = regexp.MustCompile(`^/[!-~]*$`)
)

// backend is the server to which the gateways of a project forward.
type backend struct {
	// URL has only a scheme, a host and an optional port.
	URL       string
	CheckPath string
	// CAs is empty for HTTP.
	CAs []trustedCA
}

// trustedCA has one certificate, because a gateway may read only the first certificate of a file.
type trustedCA struct {
	Name string
	pem  []byte
}

// backendFlags are the flags of init that describe a [backend].
type backendFlags struct{ url, caFile, checkPath string }

func (f *backendFlags) bind(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.url, "backend", "", "write a reverse proxy for this `URL`, such as http://orders:8080")
	cmd.Flags().StringVar(&f.caFile, "backend-ca", "", "`FILE` with the root and intermediate CAs of an HTTPS backend")
	cmd.Flags().StringVar(&f.checkPath, "check-path", "/",
		"`PATH` that the rollout gate requests; the backend must respond to GET with a status from 200 to 299")
}

// read returns the backend of a service, or nil without --backend.
func (f *backendFlags) read(cmd *cobra.Command, service Options) (*backend, error) {
	if !cmd.Flags().Changed("backend") {
		if cmd.Flags().Changed("backend-ca") || cmd.Flags().Changed("check-path") {
			return nil, errors.New("--backend-ca and --check-path describe a backend: add --backend URL")
		}
		return nil, nil
	}
	target, err := parseBackend(f.url)
	if err != nil {
		return nil, fmt.Errorf("--backend %w", err)
	}
	b := &backend{URL: target.Scheme + "://" + target.Host, CheckPath: f.checkPath}
	switch {
	case service.isOwnHost(target.Hostname()):
		return nil, fmt.Errorf("--backend names the gateways' own Service %s: choose another NAME", service.Name)
	case !isCheckPath(f.checkPath):
		return nil, fmt.Errorf("--check-path must begin with a slash, and have at most %d characters of ASCII: "+
			"write a space as %%20, # as %%23, and %% as %%25", maxCheckPath)
	case target.Scheme == "http" && f.caFile != "":
		return nil, errors.New("--backend-ca is only for HTTPS: remove the flag, or begin --backend with https://")
	case target.Scheme == "http":
		return b, nil
	case f.caFile == "":
		return nil, errors.New("the gateway verifies an HTTPS backend: add --backend-ca FILE with the backend's CA")
	}
	b.CAs, err = readCAs(f.caFile)
	if err != nil {
		return nil, fmt.Errorf("--backend-ca %s: %w", f.caFile, err)
	}
	return b, nil
}

// parseBackend validates the URL of a backend. No error quotes the URL, which may have a password.
func parseBackend(text string) (*url.URL, error) {
	target, err := url.Parse(text)
	switch {
	case err != nil, target.Scheme != "http" && target.Scheme != "https", !hasValidHost(target):
		return nil, errors.New("must have the form http://HOST[:PORT] or https://HOST[:PORT]")
	case target.User != nil:
		return nil, errors.New("must not have credentials, because the project is meant for Git: " +
			"remove them, and give the gateway a password alias")
	case target.Path != "" && target.Path != "/", strings.ContainsAny(text, "?#"):
		return nil, errors.New("must not have a path, a query or a fragment, because the gateway sends the " +
			"client's path and query: remove that part, and choose the gate's request with --check-path")
	}
	port, err := strconv.ParseUint(cmp.Or(target.Port(), "80"), 10, 16)
	if err != nil || port == 0 || strings.HasSuffix(target.Host, ":") {
		return nil, errors.New("must have a port from 1 to 65535, or no port")
	}
	return target, nil
}

func hasValidHost(target *url.URL) bool {
	const maxHostName = 253
	if strings.HasPrefix(target.Host, "[") {
		address, err := netip.ParseAddr(target.Hostname())
		return err == nil && address.Zone() == ""
	}
	return len(target.Hostname()) <= maxHostName && hostName.MatchString(target.Hostname())
}

// isOwnHost reports whether a host name leads to the Service of the new gateways.
func (o Options) isOwnHost(host string) bool {
	qualified := o.Name + "." + o.Namespace
	own := []string{o.Name, qualified, qualified + ".svc", qualified + ".svc.cluster.local"}
	return slices.Contains(own, strings.TrimSuffix(strings.ToLower(host), "."))
}

func isCheckPath(path string) bool {
	problems := gaterequest.Validate([]v1beta3.GateRequest{{Path: path}}, nil)
	return len(problems) == 0 && len(path) <= maxCheckPath && requestPath.MatchString(path)
}

func readCAs(name string) ([]trustedCA, error) {
	data, err := readStart(name, maxCABytes+1)
	if err != nil {
		return nil, err
	}
	if len(data) > maxCABytes {
		return nil, errors.New("the file is larger than 1 MiB: name a file with only the backend's CA")
	}
	data = textfile.DecodePEM(data)
	if credentials.IsPrivateKey("", data) {
		return nil, errors.New("the file has a private key: name a file with only certificates")
	}
	certificates, err := parseCertificates(data)
	if err != nil {
		return nil, err
	}
	if len(certificates) > maxCAs {
		return nil, fmt.Errorf("the file has more than %d certificates: keep only the backend's CA", maxCAs)
	}
	// A gateway trusts a certificate only if its chain ends at a root.
	isRoot := func(c *x509.Certificate) bool { return bytes.Equal(c.RawIssuer, c.RawSubject) }
	if !slices.ContainsFunc(certificates, isRoot) {
		return nil, errors.New("the file has no self-signed certificate: add the certificate of the root CA")
	}
	var cas []trustedCA
	for i, certificate := range certificates {
		if time.Now().After(certificate.NotAfter) {
			return nil, fmt.Errorf("certificate %d has expired: remove or replace that certificate", i+1)
		}
		encoded := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Raw})
		cas = append(cas, trustedCA{Name: export.Numbered("backend-ca", i), pem: encoded})
	}
	return cas, nil
}

// lineMargin matches the spaces that a line keeps when it is copied from YAML or from a web page.
var lineMargin = regexp.MustCompile(`(?m)^[\t\p{Zs}]+|[\t\p{Zs}]+$`)

// parseCertificates reads PEM or DER. Each block of the file must be a certificate.
func parseCertificates(data []byte) ([]*x509.Certificate, error) {
	blocks := max(bytes.Count(data, []byte("-----BEGIN")), bytes.Count(data, []byte("-----END")))
	der := data
	if blocks > 0 {
		der = nil
		for block, rest := pem.Decode(lineMargin.ReplaceAll(data, nil)); block != nil; block, rest = pem.Decode(rest) {
			der = append(der, block.Bytes...)
		}
	}
	certificates, err := x509.ParseCertificates(der)
	switch {
	case err == nil && len(certificates) >= max(blocks, 1): // Decode skips a malformed block.
		return certificates, nil
	case isPKCS7(der) && blocks > 0:
		return nil, errors.New("the file has the format PKCS #7: " + convertPKCS7)
	case isPKCS7(der):
		return nil, errors.New("the file has the format PKCS #7: " + convertPKCS7 + " -inform DER")
	case err != nil && areSigned(der):
		return nil, fmt.Errorf("this command cannot check one of the certificates (%w): create the project with "+
			"another CA, and then copy your certificate over domains/NAME/ca/backend-ca.crt", err)
	}
	return nil, errors.New("the file is damaged or has other content: name a file with only certificates, " +
		"as PEM or DER")
}

const convertPKCS7 = "convert it with openssl pkcs7 -print_certs -in FILE -out ca.pem"

// isPKCS7 reports whether DER data is a chain of certificates as Windows exports it.
func isPKCS7(der []byte) bool {
	var content struct{ Type asn1.ObjectIdentifier }
	_, err := asn1.Unmarshal(der, &content)
	signedData := asn1.ObjectIdentifier{1, 2, 840, 113549, 1, 7, 2}
	return err == nil && content.Type.Equal(signedData)
}

// areSigned reports whether DER data has only complete certificates, whatever their algorithms and serial numbers are.
func areSigned(der []byte) bool {
	for len(der) > 0 {
		var certificate struct {
			Body struct {
				Version                     int `asn1:"optional,explicit,tag:0"`
				Serial                      *big.Int
				Algorithm, Issuer, Validity asn1.RawValue
				Subject, PublicKey          asn1.RawValue
			}
			Algorithm pkix.AlgorithmIdentifier
			Signature asn1.BitString
		}
		var err error
		if der, err = asn1.Unmarshal(der, &certificate); err != nil {
			return false
		}
	}
	return true
}

// readStart returns the first bytes of a file.
func readStart(name string, limit int64) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, limit))
}
