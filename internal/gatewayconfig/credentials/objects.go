// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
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
)

// namedBy has, for the value of a header, parameter or variable, the properties beside it that can hold its name.
var namedBy = map[string][]string{
	"Value": {"Name", "PropertyName", "Variable"}, "ParameterValue": {"ParameterName"},
	"HeaderTagValue": {"HeaderTag"}, "HeaderValue": {"HeaderName"}, "HttpValue": {"HttpTag", "HttpName"},
	"AddValue": {"AddHeader"}, "PropValue": {"PropName"}, "ParamValue": {"ParamName"},
	"ConnGroupPropValue": {"ConnGroupPropName"}, "VarValue": {"VarID"}, "InputReplaceRegexp": {"Header"},
	"headerValue": {"headerName"}, "VariableValue": {"VariableName"},
}

// PropertyOf classifies a value that [objectexport.Element.Values] yields.
func PropertyOf(parent, value *objectexport.Element, variables SecretVariables) Property {
	switch class := value.Attribute("class"); {
	case class != "":
		return Property{Alias: class == "PasswordAlias"}
	case slices.Contains(toggles, value.Text), keyProperty.MatchString(value.Tag):
		return Property{}
	case value.Tag == "Password" && parent.Value("PasswordAlias") == "on": // the form of early firmware
		return Property{Alias: true}
	case aliasProperty.MatchString(value.Tag):
		return Property{Alias: value.Tag != "Alias" || strings.HasPrefix(parent.Tag, "Crypto")}
	case secretProperty.MatchString(value.Tag), hasSecretName(parent, value, variables.keys),
		hasAuthorization(value.Text):
		return Property{Secret: true}
	case parent.Tag == "DeploymentPolicyParameter" && value.Tag == "ParameterValue" &&
		variables.names[parent.Value("ParameterName")]:
		return Property{Secret: true}
	}
	rest := WithoutKeys(value.Text, "")
	if strings.Contains(rest, "Property=") {
		rest = Replace(rest, valuesInMatch(rest, 0), "")
	} else if strings.Contains(rest, "://") {
		rest = Replace(rest, valuesInURL(rest, 0), "")
	}
	return Property{Secret: rest != value.Text, Rest: rest}
}

// hasSecretName reports whether a value belongs to a header, parameter, variable or property that is secret.
func hasSecretName(parent, value *objectexport.Element, keys keyObjects) bool {
	tags := namedBy[value.Tag]
	if tags == nil || indirect.MatchString(value.Text) {
		return false
	}
	isSecret := func(tag string) bool {
		return isSecretName(parent.Value(tag)) && !keys.isNamed(parent.Value(tag), value.Text)
	}
	return authorization.MatchString(value.Text) || ruleOfElement(parent).setsSecret() ||
		slices.ContainsFunc(tags, isSecret)
}

func isSecretName(name string) bool {
	return secretName.MatchString(name) || secretProperty.MatchString(name)
}

// keyObjectProperty matches the properties of the firmware that name a key or credentials object.
var keyObjectProperty = regexp.MustCompile(`(Signing|Private|Shared|Encryption|Secret)Key$|Credentials?$`)

// isSecretProperty reports whether a property of the firmware has a secret value.
func isSecretProperty(name string) bool {
	return isSecretName(name) && !keyObjectProperty.MatchString(name)
}
