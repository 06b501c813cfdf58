// SPDX-License-Identifier: Apache-2.0

package credentials

import (
	"regexp"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

var (
	// A rule of a deployment policy selects properties with a match such as */*/*?Property=Password&Value=old.
	matchedProperty = regexp.MustCompile(`[?&]Property=([^&"]+)`)
	matchedValue    = regexp.MustCompile(`[?&]Value=((?:\\.|[^"])+)`)
	policyVariable  = regexp.MustCompile(`\$\{([^}]+)\}`)
)

// policyRule is a rule with which a deployment policy sets a property. Only a rule that adds a property names the
// property outside of its match.
type policyRule struct{ match, property, value string }

// ruleOfCommand reads "modify MATCH TYPE [PROPERTY] [VALUE]".
func ruleOfCommand(c command.Command) policyRule {
	if len(c.Words) > 4 {
		return policyRule{c.Word(1), c.Word(3), c.Word(len(c.Words) - 1)}
	}
	return policyRule{match: c.Word(1), value: c.Word(3)}
}

func ruleOfElement(e *objectexport.Element) policyRule {
	return policyRule{e.Value("Match"), e.Value("Property"), e.Value("Value")}
}

func (r policyRule) setsSecret() bool {
	return isSecretProperty(r.property) || isSecretProperty(valueOf(matchedProperty, r.match)) ||
		authorization.MatchString(policyVariable.ReplaceAllString(r.value, "x"))
}

// valuesInMatch returns the secret values of the match that begins at an offset of a text.
func valuesInMatch(text string, start int) []Value {
	match := text[start:]
	at := matchedValue.FindStringSubmatchIndex(match)
	if at == nil || !isSecretProperty(valueOf(matchedProperty, match)) || indirect.MatchString(match[at[2]:at[3]]) {
		return valuesInURL(text, start)
	}
	return []Value{{Start: start + at[2], End: start + at[3], Setting: "the value in a match"}}
}

// SecretVariables says which variables and parameters of exports have secret values. The zero value is ready.
type SecretVariables struct {
	// names are the variables that deployment policies use as secret values.
	names map[string]bool
	// keys are the objects whose names are no secret values.
	keys keyObjects
}

// keyCommands has the command for each class of [keyObjects].
var keyCommands = map[string]string{
	"CryptoKey": "key", "CryptoSSKey": "sskey", "CryptoIdentCred": "idcred", "CryptoValCred": "valcred",
}

// AddPolicies reads the deployment policies and the key objects of an export.
func (v *SecretVariables) AddPolicies(export *objectexport.Document) {
	if v.keys == nil {
		v.keys = keyObjects{}
	}
	for _, object := range export.Objects() {
		if command := keyCommands[object.Tag]; command != "" {
			v.keys[object.Name()] = command
		}
		for _, property := range object.Children {
			if property.Tag == "ModifiedConfig" {
				v.addRule(ruleOfElement(property))
			}
		}
	}
}

func (v *SecretVariables) addRule(rule policyRule) {
	secret := rule.value
	if !rule.setsSecret() {
		secret = strings.Join(inURL.FindAllString(rule.value, -1), " ")
	}
	for _, variable := range policyVariable.FindAllStringSubmatch(secret, -1) {
		if v.names == nil {
			v.names = map[string]bool{}
		}
		v.names[variable[1]] = true
	}
}
