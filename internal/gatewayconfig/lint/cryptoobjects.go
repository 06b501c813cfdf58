// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// The commands that define the objects of [cryptoObjects].
const keyClass, certificateClass, pairClass = "key", "certificate", "idcred"

// cryptoObjects has the keys, certificates and identification credentials of a domain.
type cryptoObjects struct {
	byName map[objectName]cryptoObject
	// order has the names in the order of their first definition.
	order []objectName
	// ownMentions counts how often the commands that define a certificate contain its name.
	ownMentions map[string]int
}

// cryptoObject is zero if the object is disabled, or if its settings are not certain.
type cryptoObject struct {
	// url names the file of a key or a certificate.
	url               string
	ignoresExpiration bool
	// key and certificate name the objects of identification credentials.
	key, certificate string
}

// add records a definition. If two definitions differ, the linter does not decide which one the gateway keeps.
func (o *cryptoObjects) add(name objectName, object cryptoObject) {
	if o.byName == nil {
		o.byName = map[objectName]cryptoObject{}
		o.ownMentions = map[string]int{}
	}
	switch earlier, exists := o.byName[name]; {
	case exists && earlier != object:
		o.byName[name] = cryptoObject{}
	case !exists && len(o.order) < maxNames:
		o.byName[name], o.order = object, append(o.order, name)
	}
}

// addCommand records what a command outside of objects defines or deletes. runs is false if the command may not run.
func (o *cryptoObjects) addCommand(c command.Command, runs bool) {
	if c.Word(0) == "no" {
		deleted := objectName{cryptoClassOf(c.Word(1)), c.Word(2)}
		if _, exists := o.byName[deleted]; exists {
			o.byName[deleted] = cryptoObject{}
		}
		return
	}
	const fewestWords = 3
	class := cryptoClassOf(c.Word(0))
	if class == "" || len(c.Words) < fewestWords {
		return
	}
	hasOption := func(prefix string) bool {
		return slices.ContainsFunc(c.Words[fewestWords:], func(w command.Word) bool {
			return strings.HasPrefix(strings.ToLower(w.Text), prefix)
		})
	}
	var object cryptoObject
	switch {
	case !runs || (hasOption("admin-state") && hasOption("disabled")):
	case class == pairClass:
		object.key, object.certificate = c.Word(2), c.Word(3)
	default:
		object.url, object.ignoresExpiration = c.Word(2), hasOption("ign")
	}
	o.add(objectName{class, c.Word(1)}, object)
	if class == certificateClass && len(o.order) < maxNames {
		for _, word := range c.Words {
			o.ownMentions[c.Word(1)] += strings.Count(word.Text, c.Word(1))
		}
	}
}

func cryptoClassOf(word string) string {
	word = strings.ToLower(word)
	if class := abbreviations[word]; class == keyClass || class == certificateClass {
		return class
	}
	if word == pairClass {
		return pairClass
	}
	return ""
}

// addExported records an object of a package.
func (o *cryptoObjects) addExported(e *objectexport.Element) {
	class := cryptoClassOf(commandOf(e.Tag))
	if class == "" {
		return
	}
	var object cryptoObject
	if !e.Disabled() {
		object = cryptoObject{
			url: e.Value("Filename"), ignoresExpiration: e.Value("IgnoreExpiration") == "on",
			key: e.Value("Key"), certificate: e.Value("Certificate"),
		}
	}
	o.add(objectName{class, e.Name()}, object)
}
