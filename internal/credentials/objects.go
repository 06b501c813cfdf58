// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/objectexport"
)

// Property describes a value in an export of objects.
type Property struct {
	// Secret is true if the value is or contains a secret. Rest is then the value without the secret.
	Secret bool
	Rest   string
	// Alias is true if the value names a password alias.
	Alias bool
}

var (
	secretProperty = regexp.MustCompile(
		`(Pass(word|phrase|code)?|Pwd?|Secret|Community)$|^(SecurityToken|APIKey|SecretAccessKey)$`)
	aliasProperty = regexp.MustCompile(`(Pass(word|phrase)?|Pw)Alias$|^Alias$`)
	// keyProperty matches references to shared secret keys. Gateways add the attribute class, but people may not.
	keyProperty = regexp.MustCompile(`(Shared|Token|S)Secret$`)
	// matchedProperty finds the property that a rule of a deployment policy changes.
	matchedProperty = regexp.MustCompile(`[?&]Property=([^&]+)`)
	policyVariable  = regexp.MustCompile(`^\$\{[^}]*\}$`)
	authorization   = regexp.MustCompile(`^(Basic|Bearer) [\w.~+/=-]+$`)
)

// namedBy has, for the value of a header, parameter or variable, the properties beside it that can hold its name.
var namedBy = map[string][]string{
	"Value": {"Name", "PropertyName", "Variable", "Property"}, "ParameterValue": {"ParameterName"},
	"HeaderTagValue": {"HeaderTag"}, "HeaderValue": {"HeaderName"}, "HttpValue": {"HttpTag", "HttpName"},
	"AddValue": {"AddHeader"}, "PropValue": {"PropName"}, "ParamValue": {"ParamName"},
	"ConnGroupPropValue": {"ConnGroupPropName"}, "VarValue": {"VarID"},
}

// PropertyOf classifies a value that [objectexport.Element.Values] yields.
func PropertyOf(parent, value *objectexport.Element) Property {
	switch class := value.Attribute("class"); {
	case class != "":
		return Property{Alias: class == "PasswordAlias"}
	case slices.Contains(toggles, value.Text), keyProperty.MatchString(value.Tag):
		return Property{}
	case value.Tag == "Password" && parent.Value("PasswordAlias") == "on": // the form of early firmware
		return Property{Alias: true}
	case aliasProperty.MatchString(value.Tag):
		return Property{Alias: value.Tag != "Alias" || strings.HasPrefix(parent.Tag, "Crypto")}
	case secretProperty.MatchString(value.Tag), hasSecretName(parent, value):
		return Property{Secret: true}
	}
	rest := value.Text
	if strings.Contains(rest, "://") {
		rest = Replace(rest, valuesInURL(rest, 0), "")
	}
	return Property{Secret: rest != value.Text, Rest: rest}
}

// hasSecretName reports whether a value belongs to a header, parameter, variable or property that is secret.
func hasSecretName(parent, value *objectexport.Element) bool {
	tags := namedBy[value.Tag]
	if tags == nil || indirect.MatchString(value.Text) || policyVariable.MatchString(value.Text) {
		return false
	}
	names := []string{valueOf(matchedProperty, parent.Value("Match"))}
	for _, tag := range tags {
		names = append(names, parent.Value(tag))
	}
	return authorization.MatchString(value.Text) || slices.ContainsFunc(names, func(name string) bool {
		return secretName.MatchString(name) || secretProperty.MatchString(name)
	})
}
