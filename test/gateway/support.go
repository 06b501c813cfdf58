package gateway

import (
	"bytes"
	"compress/gzip"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"path"
	"time"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// viewCertificate answers with the details of a certificate object (Keyfactor/ibm-datapower-orchestrator,
// DataPower/Models/Responses/ViewCertificateDetailResponse.cs). How gateways write the dates is not known.
func viewCertificate(c *call, args arguments) (any, error) {
	domain, name := c.path[1], args.text("CertificateObject")
	object := c.config.Domain(domain).Object(config.ClassCertificate, name)
	if object == nil {
		return nil, fmt.Errorf("there is no certificate %q in domain %q", name, domain)
	}
	content := c.Files()[fileAt(domain, object.Text("Filename"))]
	if block, _ := pem.Decode(content); block != nil {
		content = block.Bytes
	}
	certificate, err := x509.ParseCertificate(content)
	if err != nil {
		return nil, fmt.Errorf("the file %s has no certificate", object.Text("Filename"))
	}
	value := func(text string) fields { return fields{{"value", text}} }
	return fields{{"CryptoCertificate", fields{{"CertificateDetails", fields{
		{"SerialNumber", value(certificate.SerialNumber.String())}, {"Issuer", value(escape(certificate.Issuer.String()))},
		{"NotBefore", value(certificate.NotBefore.UTC().Format(time.RFC3339))},
		{"NotAfter", value(certificate.NotAfter.UTC().Format(time.RFC3339))},
		{"Subject", value(escape(certificate.Subject.String()))}, {"Base64", value(base64.StdEncoding.EncodeToString(certificate.Raw))},
	}}}}}, nil
}

// errorReportFile is where the error report is (ibm-apiconnect/v10-postmortem, generate_postmortem.sh).
const errorReportFile = "temporary:///error-report.txt.gz"

// reportDelay is the time that the error report takes.
const reportDelay = 200 * time.Millisecond

// errorReport makes the error report, in the default domain only.
func errorReport(c *call, _ arguments) (any, error) {
	if c.path[1] != config.DefaultDomain {
		return nil, errors.New("the error report is made in the default domain")
	}
	var report bytes.Buffer
	zipped := gzip.NewWriter(&report)
	_, err := fmt.Fprintf(zipped, "Error report of %s, firmware %s, %s\n", c.Name(), c.options.Settings.Firmware, c.host.clock.Now().UTC())
	for name, content := range c.Files() { // the running configuration
		if path.Ext(name) == ".cfg" {
			_, failed := fmt.Fprintf(zipped, "%s\n%s\n", path.Base(name), content)
			err = errors.Join(err, failed)
		}
	}
	if err := errors.Join(err, zipped.Close()); err != nil {
		return nil, err
	}
	// The action only starts the report. IBM's script waits for 30 seconds before it reads the file.
	instance, name := c.Instance, fileAt(config.DefaultDomain, errorReportFile)
	time.AfterFunc(reportDelay, func() { instance.addFile(name, report.Bytes()) })
	return nil, nil
}
