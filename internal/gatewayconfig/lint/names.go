// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// maxNames bounds the definitions and the uses that the linter keeps for one domain.
const maxNames = 100_000

const passwordAlias, accessList, queueManager = "password-alias", "acl", "queue-manager"

// terms has the commands that define the objects whose uses [names] follows, with the term for each in messages.
var terms = map[string]string{
	"action": "action", "rule": "rule", "matching": "matching rule", "stylepolicy": "processing policy",
	"aaapolicy": "AAA policy", "key": "key", "certificate": "certificate", passwordAlias: "password alias",
	accessList: "access control list", "loadbalancer-group": "load balancer group", "user-agent": "user agent",
	queueManager: "queue manager",
}

// namedLikeTheirClass are the commands that define an object, but refer to one if they are a setting of another object.
var namedLikeTheirClass = []string{passwordAlias, accessList, "loadbalancer-group", "user-agent", queueManager}

// abbreviations has the key of [terms] for each of its prefixes with at least three letters.
var abbreviations = func() map[string]string {
	all := map[string]string{}
	for class := range terms {
		for end := 3; end <= len(class); end++ {
			all[class[:end]] = class
		}
	}
	return all
}()

// commandOf returns the key of [terms] or [references] for a class of an export, or "".
func commandOf(class string) string {
	if strings.HasSuffix(class, "ProtocolHandler") {
		return "front-protocol"
	}
	return exportedClasses[class]
}

var exportedClasses = map[string]string{
	"StylePolicy": "stylepolicy", "WSStylePolicy": "stylepolicy", "XMLManager": "xml-manager",
	"SSLClientProfile": "ssl-client", "SSLServerProfile": "ssl-server",
	"CryptoIdentCred": "idcred", "CryptoValCred": "valcred", "GatewayPeering": "gateway-peering",
	"StylePolicyAction": "action", "StylePolicyRule": "rule", "WSStylePolicyRule": "rule", "Matching": "matching",
	"AAAPolicy": "aaapolicy", "CryptoKey": "key", "CryptoCertificate": "certificate", "PasswordAlias": passwordAlias,
	"AccessControlList": accessList, "LoadBalancerGroup": "loadbalancer-group", "HTTPUserAgent": "user-agent",
	"MQQM": queueManager, "MQQMGroup": queueManager, "MQManager": queueManager, "MQManagerGroup": queueManager,
}

// names finds the objects that a domain uses but defines nowhere. It accepts a definition after the use, because no
// record shows that a gateway refuses that for these classes.
type names struct {
	// defined has objects by their command, and those of packages also by their class.
	defined map[objectName]bool
	uses    []use
	// unmentioned has the names that packages use, until a command of any class may define one.
	unmentioned map[string]bool
	// unknown has the classes for which the domain has other commands that make objects.
	unknown map[string]bool
}

type use struct {
	objectName
	at finding.Place
	// by is the title of the object of a package that has the reference. It is empty for a command.
	by string
}

func (n *names) add(name objectName) {
	if len(n.defined) < maxNames {
		n.defined[name] = true
	}
}

// define records what a command may define. A setting of an unknown class counts too, which can only hide a finding.
func (n *names) define(c command.Command) {
	switch name := strings.TrimPrefix(strings.ToLower(c.Word(0)), "wsm-"); {
	case name == "keygen", name == "crypto-import":
		n.unknown["key"], n.unknown["certificate"] = true, true
	case name == "password-map", c.Word(1) == "password-map":
		n.unknown[passwordAlias] = true
	case strings.Contains(name, "mq-qm"): // There are queue managers and groups of them, for two versions of MQ.
		n.add(objectName{queueManager, c.Word(1)})
	case abbreviations[name] != "":
		n.add(objectName{abbreviations[name], c.Word(1)})
	}
	delete(n.unmentioned, c.Word(1))
	if c.Word(0) == "logging" {
		delete(n.unmentioned, c.Word(2))
	}
}

// addObject records an object of a package, and the objects that it uses.
func (n *names) addObject(at finding.Place, object *objectexport.Element) {
	n.add(objectName{object.Tag, object.Name()})
	n.add(objectName{commandOf(object.Tag), object.Name()})
	for _, r := range importpackage.References(object) {
		if len(n.uses) < maxNames {
			n.uses, n.unmentioned[r.Name] = append(n.uses, use{objectName{r.Class, r.Name}, at, object.Title()}), true
		}
	}
}

// reference is an argument of a command that names an object.
type reference struct {
	// in are the objects in which the command has this meaning. "" stands for no object, and nil for every place.
	in    []string
	class string
	// outer is how the command of the enclosing object must begin, for objects whose settings are not grouped.
	outer string
	// word is the position of the name. If keyword is set, each argument after that keyword is a name instead.
	word    int
	keyword string
	// words is the exact number of the command's words, or 0 if that number varies.
	words int
}

// referencesOf has the references of each command. The positions are those of files that gateways have saved.
var referencesOf = map[string][]reference{
	"action":    {{in: []string{"rule", "wsm-rule"}, class: "action", word: 1}},
	"condition": {{in: []string{"action"}, class: "action", word: 2, words: 3}},
	"rule":      {{in: []string{"action"}, class: "rule", word: 1, words: 2}},
	"match": {
		{in: []string{"stylepolicy"}, class: "matching", word: 1, words: 3},
		{in: []string{"stylepolicy"}, class: "rule", word: 2, words: 3},
		{in: []string{"wsm-stylepolicy"}, class: "matching", word: 3},
		{in: []string{"wsm-stylepolicy"}, class: "rule", word: 4},
	},
	"stylesheet-policy": {{class: "stylepolicy", word: 1}},
	"aaa-policy":        {{class: "aaapolicy", word: 1}},
	"idcred": {
		{in: []string{""}, class: "key", word: 2}, {in: []string{""}, class: "certificate", word: 3},
		{in: []string{""}, class: "certificate", keyword: "ca"},
	},
	"certificate": {
		{in: []string{"valcred"}, class: "certificate", word: 1, words: 2},
		{class: passwordAlias, keyword: passwordAlias},
	},
	"key":         {{class: passwordAlias, keyword: passwordAlias}},
	"basicauth":   {{class: passwordAlias, word: 4}},
	passwordAlias: {{class: passwordAlias, word: 1}},

	accessList:           {{class: accessList, word: 1, words: 2}},
	"loadbalancer-group": {{class: "loadbalancer-group", word: 1, words: 2}},
	"user-agent":         {{class: "user-agent", word: 1, words: 2}},
	// In a queue manager itself, this setting has the name that the MQ server uses.
	queueManager: {{outer: "source-", class: queueManager, word: 1, words: 2}},
}

// useAll records the objects that a command names. outer begins the enclosing object, if its settings are not grouped.
func (n *names) useAll(at finding.Place, object command.Command, outer string, c command.Command) {
	setting := c.Word(0)
	if strings.HasSuffix(setting, "-"+passwordAlias) {
		setting = passwordAlias
	}
	for _, r := range referencesOf[setting] {
		isInPlace := r.in == nil || slices.Contains(r.in, object.Word(0))
		if !isInPlace || !strings.HasPrefix(outer, r.outer) || (r.words != 0 && r.words != len(c.Words)) {
			continue
		}
		const firstOption = 4 // An object's name and two arguments precede each keyword.
		for word := range c.Words {
			followsKeyword := r.keyword != "" && word >= firstOption && c.Word(word-1) == r.keyword
			if followsKeyword || (r.keyword == "" && word == r.word) {
				n.use(use{objectName: objectName{r.class, c.Word(word)}, at: at})
			}
		}
	}
}

func (n *names) use(u use) {
	isToggle := u.class == passwordAlias && (u.name == "on" || u.name == "off") // Early firmware has this form.
	isBuiltInList := u.class == accessList && (u.name == "ssh" || u.name == "web-b2b-viewer")
	needsNoObject := u.name == "" || isToggle || isBuiltInList ||
		strings.HasPrefix(u.name, "var://") || command.IsFirmwareName(u.name)
	if !needsNoObject && !n.defined[u.objectName] && len(n.uses) < maxNames {
		n.uses = append(n.uses, u)
	}
}

func (d *Domain) checkNames() {
	n := &d.names
	if max(len(n.defined), len(n.uses)) >= maxNames {
		limit := finding.Gap{Kind: finding.GapLimit, Domain: d.domain}
		d.gaps.add(limit, finding.UnresolvedReference)
		d.gaps.add(limit, cryptoRules...)
	}
	if d.Files.Unknown[filetree.Config.Path(d.domain, "")] || len(n.defined) >= maxNames {
		return
	}
	for _, u := range n.uses {
		class, isInPackage := u.class, u.by != ""
		if isInPackage {
			class = commandOf(u.class)
		}
		isMentioned := isInPackage && !n.unmentioned[u.name]
		isDefined := n.defined[u.objectName] || (class != "" && n.defined[objectName{class, u.name}])
		if isMentioned || isDefined || n.unknown[class] {
			continue
		}
		f := finding.Finding{
			Rule: finding.UnresolvedReference, Place: u.at, Certain: class != "" && !d.isIncomplete(),
			Subject: finding.Subject{Domain: d.domain, Class: cmp.Or(class, u.class), Name: u.name},
			Remedy:  "define it, or correct the name",
		}
		if class == "" && !d.isIncomplete() { // Later firmware may make objects of other classes by itself.
			f.Severity = finding.Warning
		}
		d.reportUndefined(f, u)
	}
}

func (d *Domain) reportUndefined(f finding.Finding, u use) {
	class := f.Subject.Class
	what, user := fmt.Sprintf("%s %.200q", cmp.Or(terms[class], references[class], class), u.name), "this line"
	if u.by != "" {
		user = fmt.Sprintf("%.200s of this package", u.by)
	}
	if class == passwordAlias { // The name may be a password, so neither the message nor the record's hash has it.
		f.Subject.Name, f.Remedy = "", "add it to passwordMap, or correct the name"
		what = "password alias that " + user + " uses"
	} else if u.by != "" {
		what += ", which " + user + " uses"
	}
	d.mistakef(f, "domain %s does not define the %s", d.domain, what)
}
