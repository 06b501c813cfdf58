package assembly

import (
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// This file recognises the mistakes in the rollout records of release 0.0.4. Its texts must stay as that release stored
// them, and no user sees them.

var (
	legacyTerms = map[string]string{
		"front-protocol": "handler", "stylepolicy": "processing policy", "xml-manager": "XML manager",
		"ssl-client": "TLS client profile", "ssl-server": "TLS server profile",
		"idcred": "identification credentials", "valcred": "validation credentials",
	}
	legacyFields = map[string]string{
		"config": "dpApp.config", "local": "dpApp.local", "cert": "certs", "sharedcert": "certs",
	}
)

// legacyIdentity returns the ID that release 0.0.4 stored for a finding, which is a hash of the rule and the message.
// Two messages also had a line number, so the function returns the part of these messages that names the subject.
func legacyIdentity(f finding.Finding) (id, messagePart string) {
	const maxMessage = 1024
	var message string
	switch s := f.Subject; f.Rule {
	case finding.UnclosedQuote:
		message = `a quote is not closed: add it, or write \" for a quote within a value`
	case finding.UndefinedObject:
		message = fmt.Sprintf("no earlier command of domain %s defines the %s %q: define it first, or correct the name",
			s.Domain, legacyTerms[s.Class], s.Name)
	case finding.MissingFile:
		scheme, _, _ := strings.Cut(s.Name, ":")
		message = fmt.Sprintf("no input has the file %q: add it to %s of domain %s, or correct the URL",
			s.Name, legacyFields[scheme], s.Domain)
	case finding.InvalidValue:
		return "", fmt.Sprintf("Secret %s, key %s: is empty, but ", f.Name, f.Key)
	case finding.InvalidFile:
		return "", fmt.Sprintf(": the package %q cannot be read: ", s.Name)
	default:
		return "", ""
	}
	return datapower.ShortHash(f.Rule + text.Cut(message, maxMessage)), ""
}
