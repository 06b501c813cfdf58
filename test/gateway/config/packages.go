// SPDX-License-Identifier: Apache-2.0

package config

import (
	"encoding/xml"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// Classes that import objects.
const (
	ClassPackage          = "ImportPackage"
	ClassDeploymentPolicy = "ConfigDeploymentPolicy"
	classPolicyVariables  = "DeploymentPolicyParametersBinding"
)

// packageClasses follow the files of their names in gen/definitions of ScottW514/terraform-provider-datapower.
var packageClasses = []*Class{
	{Name: ClassDeploymentPolicy, Command: "deployment-policy", Attributes: common(Enabled,
		Attribute{Name: "AcceptedConfig", Command: "accept", Repeated: true},
		Attribute{Name: "FilteredConfig", Command: "filter", Repeated: true},
		tuple("ModifiedConfig", "", Attribute{}, Attribute{Choices: "add delete change"}, Attribute{}, Attribute{}),
	)},
	{Name: classPolicyVariables, Command: "deployment-policy-variables", Attributes: common(Enabled)},
	{Name: ClassPackage, Command: "import-package", Complete: true, Attributes: common(Enabled,
		Attribute{Name: "URL", Command: "source-url", Kind: File, Required: always},
		choice("ImportFormat", "import-format", "ZIP", "XML"),
		toggle("OverwriteFiles", "overwrite-files", "on"), toggle("OverwriteObjects", "overwrite-objects", "on"),
		reference("DeploymentPolicy", "deployment-policy", ClassDeploymentPolicy),
		reference("DeploymentPolicyParameters", "deployment-policy-variables", classPolicyVariables),
		toggle("LocalIPRewrite", "local-ip-rewrite", "on"), toggle("OnStartup", "auto-execute", "on"),
	)},
}

// exportDocument is a package in the XML format.
type exportDocument struct {
	XMLName       xml.Name  `xml:"datapower-configuration"`
	Configuration *element  `xml:"configuration"`
	Files         []element `xml:"files>file"`
}

type element struct {
	XMLName  xml.Name
	Name     string    `xml:"name,attr"`
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

// importPackage runs import-execute. auto-execute alone imports nothing: the firmware's clixform.xsl implements that
// setting by saving this command after the object.
func (s *session) importPackage(c command) {
	p := s.domain.Object(ClassPackage, c.arg(0))
	if len(c.args) != 1 || p == nil || s.config.validate(s.domain, p) != (Fault{}) {
		s.refuse(c, "needs the name of an enabled package whose file and deployment policy exist")
		return
	}
	content, isLocal := s.config.File(s.domain.Name, p.Text("URL"))
	isZIP := strings.HasPrefix(string(content), "PK")
	var export exportDocument
	switch {
	case isLocal && isZIP != (p.Text("ImportFormat") == "ZIP"):
		s.refuse(c, "names a package that does not have the format %s", p.Text("ImportFormat"))
	case !isLocal, isZIP:
		s.skip(c)
	case xml.Unmarshal(content, &export) != nil || export.Configuration == nil:
		s.refuse(c, "names a file that is not an export")
	default:
		if len(export.Files) > 0 {
			s.skip(c.about("files"))
		}
		changes := s.changesOf(c, s.domain.Object(ClassDeploymentPolicy, p.Text("DeploymentPolicy")))
		for _, e := range export.Configuration.Children {
			if p.On("OverwriteObjects") || s.domain.Object(e.XMLName.Local, e.Name) == nil {
				s.importObject(c.about(e.XMLName.Local), changed(e, changes), p.On("OnStartup"))
			}
		}
	}
}

// about names a part of a package in messages.
func (c command) about(part string) command {
	c.name += " " + part
	return c
}

func (s *session) importObject(c command, e element, external bool) {
	class := ClassOf(e.XMLName.Local)
	switch {
	case class == nil:
		s.importForeign(c, e)
		return
	case class.DefaultOnly && s.domain.Name != DefaultDomain:
		s.refuse(c, "exists in the default domain only")
		return
	case class.Singleton != "":
		e.Name = class.Singleton
	case e.Name == "":
		s.refuse(c, "has no name")
		return
	}
	object := s.object(class, e.Name)
	s.reset(object)
	object.External = external
	for _, property := range e.Children {
		if class.Name == ClassMatching {
			property = property.asMatch()
		}
		name := property.XMLName.Local
		if name == "SSLServerConfigType" {
			name = tlsType.Name
		}
		attribute := class.attribute(name)
		if attribute == nil {
			s.skipSetting(c.about(name), object, name)
		} else if args := property.arguments(attribute); len(args) > 0 {
			s.assign(c.about(name), object, attribute, args)
		}
	}
}

// importForeign remembers what known objects need of an object of an unknown class.
func (s *session) importForeign(c command, e element) {
	s.skip(c)
	if strings.HasSuffix(e.XMLName.Local, "ProtocolHandler") {
		s.domain.foreignHandlers = append(s.domain.foreignHandlers, e.Name)
	}
	for _, property := range e.Children {
		s.ignore(s.subjectOf(e.XMLName.Local, e.Name), property.XMLName.Local)
		if property.XMLName.Local == FrontProtocol {
			s.domain.usedByForeign = append(s.domain.usedByForeign, property.Text)
		}
	}
}

// arguments returns a property as the arguments of its command, or none for an empty property.
func (e element) arguments(attribute *Attribute) []string {
	var parts, flags []string
	for _, child := range e.Children {
		if parts = append(parts, strings.TrimSpace(child.Text)); child.Text == "on" {
			flags = append(flags, child.XMLName.Local)
		}
	}
	value := strings.TrimSpace(e.Text)
	switch attribute.Kind {
	case Tuple:
		return parts
	case Flags:
		value = strings.Join(flags, "+")
	default:
	}
	if value == "" {
		return nil
	}
	return []string{value}
}

// change is a rule of a deployment policy that sets a property of the objects with matching names.
type change struct {
	names           *regexp.Regexp
	property, value string
}

// changesOf returns the rules of the form */*/*?Name=...&Property=... All other rules are listed as unchecked.
func (s *session) changesOf(c command, policy *Object) []change {
	if policy == nil {
		return nil
	}
	var changes []change
	rules := policy.Texts("ModifiedConfig")
	for _, rule := range rules {
		words := Words(rule)
		resources, conditions, _ := strings.Cut(words[0], "?")
		match, _ := url.ParseQuery(strings.ReplaceAll(conditions, "+", "%2B"))
		names, err := regexp.Compile(match.Get("Name"))
		if err == nil && words[1] == "change" && resources == "*/*/*" && match.Has("Property") && !match.Has("Value") &&
			!strings.Contains(words[3], "${") {
			changes = append(changes, change{names, match.Get("Property"), words[3]})
		}
	}
	if len(changes) < len(rules)+len(policy.Texts("AcceptedConfig"))+len(policy.Texts("FilteredConfig")) {
		s.skip(c.about("a rule of the deployment policy"))
	}
	return changes
}

func changed(object element, changes []change) element {
	object.Children = slices.Clone(object.Children)
	for _, rule := range changes {
		for i, property := range object.Children {
			if property.XMLName.Local == rule.property && rule.names.MatchString(object.Name) {
				object.Children[i].Text = rule.value
			}
		}
	}
	return object
}
