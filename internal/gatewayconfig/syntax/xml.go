// SPDX-License-Identifier: Apache-2.0

package syntax

import (
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

const (
	xslt   = "http://www.w3.org/1999/XSL/Transform "
	xsd    = "http://www.w3.org/2001/XMLSchema "
	wsdl11 = "http://schemas.xmlsoap.org/wsdl/ "
)

// containers has the elements that can have imports, each with the parents under which it counts. An element is named
// by its namespace and its local name. A schema elsewhere, such as in the output of a stylesheet, is only data.
var containers = map[[2]string]bool{
	{"", xslt + "stylesheet"}: true, {"", xslt + "transform"}: true, {"", xsd + "schema"}: true,
	{"", wsdl11 + "definitions"}: true, {wsdl11 + "definitions", wsdl11 + "types"}: true,
	{wsdl11 + "types", xsd + "schema"}: true,
}

// locations has the attribute with which each element imports a file.
var locations = map[string]string{
	xslt + "import": "href", xslt + "include": "href", wsdl11 + "import": "location",
	xsd + "import": "schemaLocation", xsd + "include": "schemaLocation", xsd + "redefine": "schemaLocation",
}

var (
	declaration     = regexp.MustCompile(`^<\?xml\s[^>]*\?>`)
	declaredCharset = regexp.MustCompile(`encoding\s*=\s*["']([^"']*)`)
	unicodeCharset  = regexp.MustCompile(`(?i)^utf-?(8|16)`)
	westernCharset  = regexp.MustCompile(`(?i)^(iso-8859-1|latin-?1|windows-1252|cp1252)$`)
	entityReference = regexp.MustCompile(`&([^\s&;<>#]+);`)
	version11       = regexp.MustCompile(`version\s*=\s*["']1\.1`)
	// newerName matches the library's error for a name that only the fifth edition of XML 1.0 allows.
	newerName = regexp.MustCompile(`^(invalid XML name: |invalid character entity &)[` + nameStart + `][` + nameStart +
		`0-9.\x{B7}\x{300}-\x{36F}\x{203F}\x{2040}-]*;?$`)
)

// nameStart has the characters with which a name may begin.
const nameStart = `:A-Z_a-z\x{C0}-\x{D6}\x{D8}-\x{F6}\x{F8}-\x{2FF}\x{370}-\x{37D}\x{37F}-\x{1FFF}\x{200C}\x{200D}` +
	`\x{2070}-\x{218F}\x{2C00}-\x{2FEF}\x{3001}-\x{D7FF}\x{F900}-\x{FDCF}\x{FDF0}-\x{FFFD}\x{10000}-\x{EFFFF}`

// unexpanded takes the place of each entity.
const unexpanded = "\ufffc"

// withoutDeclaration converts a text to UTF-8, and removes the declaration but not its line ends. It returns false for
// an encoding that it cannot convert.
func withoutDeclaration(text string) (string, bool) {
	const declarationInEBCDIC = "\x4c\x6f\xa7\x94"
	declared := declaration.FindString(text)
	text = strings.Repeat("\n", strings.Count(declared, "\n")) + text[len(declared):]
	switch charset := declaredCharset.FindStringSubmatch(declared); {
	case charset == nil, unicodeCharset.MatchString(charset[1]):
		return text, !strings.HasPrefix(text, declarationInEBCDIC)
	case westernCharset.MatchString(charset[1]) && !utf8.ValidString(text):
		text, _ = charmap.Windows1252.NewDecoder().String(text) // Every byte has a character.
		return text, true
	}
	const escape = "\x1b" // ISO-2022 switches between character sets with it.
	return text, utf8.ValidString(text) && !strings.Contains(text, escape)
}

// xmlReader adds the rules of well-formed XML that [xml.Decoder.RawToken] leaves to its caller.
type xmlReader struct {
	// open has the document, and then the elements whose end tag has not been read.
	open []element
	// namespaces has the open declarations of each prefix, with the innermost last.
	namespaces map[string][]string
	// hasDoctype is true if a DTD may declare entities and namespaces.
	hasDoctype, hasRoot bool
	imports             []Import
}

type element struct {
	name xml.Name
	line int
	// declares has the prefixes that the element declares.
	declares []string
	// container is the key of [containers], if the imports among the children count.
	container   string
	isContainer bool
}

func readXML(text string) Result {
	mayUseVersion11 := version11.MatchString(declaration.FindString(text)) &&
		(strings.Contains(text, "&#") || strings.ContainsAny(text, "\u0085\u2028"))
	text, isUTF8 := withoutDeclaration(text)
	if !isUTF8 {
		return Result{}
	}
	if mayExceedAttributes(text) {
		return Result{Skipped: "an element has too many attributes"}
	}
	result := readDocument(text)
	// The library lacks the characters and the line ends of XML 1.1, and misreads quotes in an instruction of a DTD.
	_, afterDoctype, _ := strings.Cut(text, "<!DOCTYPE")
	if result.Mistake.Line > 0 && (mayUseVersion11 || strings.Contains(afterDoctype, "<?")) {
		return Result{}
	}
	return result
}

// maxAttributes bounds the memory for one element, because the library reads all attributes of a tag at once.
const maxAttributes = 100_000

// mayExceedAttributes counts the equals signs of each tag and of the text after it. A tag cannot contain a "<".
func mayExceedAttributes(text string) bool {
	for tag := range strings.SplitSeq(text, "<") {
		if strings.Count(tag, "=") > maxAttributes {
			return true
		}
	}
	return false
}

func readDocument(text string) Result {
	decoder := xml.NewDecoder(strings.NewReader(text))
	r := xmlReader{open: []element{{isContainer: true}}, namespaces: map[string][]string{"xml": {""}, "xmlns": {""}}}
	for len(r.open) <= maxNesting+1 {
		line, _ := decoder.InputPos()
		token, err := decoder.RawToken()
		if err != nil {
			return r.finish(err, line)
		}
		if _, isDirective := token.(xml.Directive); isDirective && !r.hasDoctype {
			r.hasDoctype, decoder.Entity = true, entitiesOf(text)
		}
		if wrong := r.read(token, line); wrong.Mistake.Line > 0 {
			return wrong
		}
	}
	return Result{Skipped: tooDeep}
}

// entitiesOf accepts every entity that a text uses, because the DTD may be in another file.
func entitiesOf(text string) map[string]string {
	entities := map[string]string{}
	for at := entityReference.FindStringSubmatchIndex(text); at != nil; {
		entities[text[at[2]:at[3]]], text = unexpanded, text[at[1]:]
		at = entityReference.FindStringSubmatchIndex(text)
	}
	return entities
}

func (r *xmlReader) finish(err error, line int) Result {
	wrong, isWrong := errors.AsType[*xml.SyntaxError](err)
	switch last := r.open[len(r.open)-1]; {
	case isWrong && strings.Contains(wrong.Msg, "invalid UTF-8"):
		return mistakef(wrong.Line, "the XML is not valid UTF-8, and declares no other encoding")
	case isWrong && r.isNewerName(wrong.Msg):
		return Result{}
	case isWrong:
		return mistakef(wrong.Line, "the XML is not well-formed; check the tags, the quotes and the characters & and <")
	case !errors.Is(err, io.EOF): // The library does not support what a later declaration states.
		return mistakef(line, misplacedDeclaration)
	case len(r.open) > 1:
		return mistakef(last.line, "the element <%s> is not closed", written(last.name))
	case !r.hasRoot:
		return mistakef(1, "the XML has no root element")
	}
	return Result{Imports: r.imports, HasAllImports: true}
}

// isNewerName reports whether an error of the library is about a name that is in fact valid.
func (r *xmlReader) isNewerName(message string) bool {
	isUndeclaredEntity := !r.hasDoctype && strings.Contains(message, "&")
	return !isUndeclaredEntity && utf8.ValidString(message) && newerName.MatchString(message)
}

const (
	outsideOfRoot        = "the XML has content outside of the root element"
	misplacedDeclaration = "the XML declaration is not at the very start of the file"
)

// read returns a zero result unless the token is a mistake.
func (r *xmlReader) read(token xml.Token, line int) Result {
	switch token := token.(type) {
	case xml.StartElement:
		if len(r.open) == 1 && r.hasRoot {
			return mistakef(line, outsideOfRoot)
		}
		return r.start(token, line)
	case xml.EndElement:
		return r.end(token.Name, line)
	case xml.ProcInst:
		if token.Target == "xml" {
			return mistakef(line, misplacedDeclaration)
		}
	case xml.CharData:
		if len(r.open) > 1 {
			break
		}
		if content := strings.TrimLeft(string(token), " \t\r\n"); content != "" {
			return mistakef(line+strings.Count(string(token[:len(token)-len(content)]), "\n"), outsideOfRoot)
		}
	}
	return Result{}
}

func (r *xmlReader) start(tag xml.StartElement, line int) Result {
	e := element{name: tag.Name, line: line, declares: r.declare(tag.Attr)}
	if !r.isDeclared(tag.Name.Space) {
		return mistakef(line, undeclaredPrefix, tag.Name.Space)
	}
	values := make(map[xml.Name]string)
	for _, attribute := range tag.Attr {
		if !r.isDeclared(attribute.Name.Space) {
			return mistakef(line, undeclaredPrefix, attribute.Name.Space)
		}
		if _, isRepeated := values[attribute.Name]; isRepeated {
			return mistakef(line, "the element has the attribute %.60q twice", written(attribute.Name))
		}
		values[attribute.Name] = attribute.Value
	}
	// With xml:base or use-when, only the gateway knows which file an import names, or whether it applies.
	isPlain := values[xml.Name{Space: "xml", Local: "base"}] == "" && values[xml.Name{Local: "use-when"}] == ""
	if parent := r.open[len(r.open)-1]; parent.isContainer && isPlain {
		e.container = r.expanded(tag.Name)
		e.isContainer = containers[[2]string{parent.container, e.container}]
		location := strings.TrimSpace(values[xml.Name{Local: locations[e.container]}])
		if location != "" && !strings.Contains(location, unexpanded) {
			r.imports = append(r.imports, Import{Location: location, Line: line})
		}
	}
	r.open, r.hasRoot = append(r.open, e), true
	return Result{}
}

const undeclaredPrefix = "the namespace prefix %.60q is not declared"

// declare adds the namespace declarations among the attributes, and returns their prefixes.
func (r *xmlReader) declare(attributes []xml.Attr) (prefixes []string) {
	for _, attribute := range attributes {
		prefix := attribute.Name.Local
		if attribute.Name == (xml.Name{Local: "xmlns"}) {
			prefix = ""
		} else if attribute.Name.Space != "xmlns" {
			continue
		}
		prefixes, r.namespaces[prefix] = append(prefixes, prefix), append(r.namespaces[prefix], attribute.Value)
	}
	return prefixes
}

func (r *xmlReader) isDeclared(prefix string) bool {
	return prefix == "" || r.hasDoctype || len(r.namespaces[prefix]) > 0
}

// expanded returns the namespace and the local name of an element. It returns "" for a namespace that is longer than
// any known one, so that a long namespace is not copied for each element.
func (r *xmlReader) expanded(name xml.Name) string {
	declared := r.namespaces[name.Space]
	if len(declared) == 0 || len(declared[len(declared)-1]) > len(xslt) {
		return ""
	}
	return declared[len(declared)-1] + " " + name.Local
}

func (r *xmlReader) end(name xml.Name, line int) Result {
	last := r.open[len(r.open)-1]
	if len(r.open) == 1 {
		return mistakef(line, "the tag </%s> closes no element", written(name))
	}
	if last.name != name {
		return mistakef(line, "the tag </%s> does not match <%s> of line %d",
			written(name), written(last.name), last.line)
	}
	for _, prefix := range last.declares {
		r.namespaces[prefix] = r.namespaces[prefix][:len(r.namespaces[prefix])-1]
	}
	r.open = r.open[:len(r.open)-1]
	return Result{}
}

// written returns a name with its prefix.
func written(name xml.Name) string { return strings.TrimPrefix(name.Space+":"+name.Local, ":") }
