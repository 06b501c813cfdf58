// SPDX-License-Identifier: Apache-2.0

package objectexport

import (
	"cmp"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"slices"
	"strings"
)

// Document is an export with pending edits. Text that is not edited stays byte for byte.
type Document struct {
	Root *Element

	text  string
	edits []edit
}

type edit struct {
	start, end int
	with       string
}

// Element is an XML element. The tag of an object is its class, and the children of an object are its properties.
type Element struct {
	Tag string
	// Text is the content without surrounding white space.
	Text     string
	Children []*Element
	Line     int

	attributes                           []xml.Attr
	start, contentStart, contentEnd, end int
}

// Attribute returns the value of an attribute, or "".
func (e *Element) Attribute(name string) string {
	for _, attribute := range e.attributes {
		if attribute.Name.Local == name {
			return attribute.Value
		}
	}
	return ""
}

// Name returns the name of an object, or the URL of a file.
func (e *Element) Name() string { return e.Attribute("name") }

// Title returns the class and the name of an object.
func (e *Element) Title() string { return e.Tag + " " + e.Name() }

// Disabled reports whether the administrative state of an object is disabled.
func (e *Element) Disabled() bool { return e.Value("mAdminState") == "disabled" }

// Child returns the first child with a tag, or nil.
func (e *Element) Child(tag string) *Element {
	for _, child := range e.Children {
		if child.Tag == tag {
			return child
		}
	}
	return nil
}

// Value returns the text of the first child with a tag, or "".
func (e *Element) Value(tag string) string {
	if child := e.Child(tag); child != nil {
		return child.Text
	}
	return ""
}

// Values yields each descendant that has a text, with its parent first.
func (e *Element) Values(yield func(parent, value *Element) bool) { e.walk(yield) }

func (e *Element) walk(yield func(parent, value *Element) bool) bool {
	for _, child := range e.Children {
		if (child.Text != "" && !yield(e, child)) || !child.walk(yield) {
			return false
		}
	}
	return true
}

// Content returns the content of an element of [Document.Files]. Only the XML format embeds content.
func (e *Element) Content() ([]byte, error) {
	data, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(e.Text), ""))
	if err != nil {
		return nil, fmt.Errorf("line %d: the content of %q is not valid base64: export again", e.Line, e.Name())
	}
	return data, nil
}

// Objects returns the configuration objects in their order. Edits do not change the result.
func (d *Document) Objects() []*Element { return d.section("configuration") }

// Files returns the elements that describe files.
func (d *Document) Files() []*Element { return d.section("files") }

func (d *Document) section(tag string) []*Element {
	var found []*Element
	for _, section := range d.Root.Children {
		if section.Tag == tag {
			found = append(found, section.Children...)
		}
	}
	return found
}

// Replace puts markup in place of an element. Without markup, the white space before the element is removed too.
func (d *Document) Replace(e *Element, markup string) {
	start := e.start
	if markup == "" {
		start = len(strings.TrimRight(d.text[:start], " \t\n"))
	}
	d.edits = append(d.edits, edit{start, e.end, markup})
}

// SetText changes the text of an element that has one, and adds markup after the element.
func (d *Document) SetText(e *Element, text, markup string) {
	d.Replace(e, d.text[e.start:e.contentStart]+escape(text)+d.text[e.contentEnd:e.end]+markup)
}

// SetDomain changes the domain that the objects belong to.
func (d *Document) SetDomain(domain string) {
	for _, e := range d.Root.Children {
		if e.Tag == "configuration" && len(e.Children) > 0 && e.Attribute("domain") != domain {
			d.edits = append(d.edits, edit{e.start, e.contentStart, `<configuration domain="` + escape(domain) + `">`})
		}
	}
}

func escape(text string) string {
	var escaped strings.Builder
	_ = xml.EscapeText(&escaped, []byte(text)) // A strings.Builder returns no error.
	return escaped.String()
}

// Clone returns a document whose later edits are independent.
func (d *Document) Clone() *Document {
	return &Document{Root: d.Root, text: d.text, edits: slices.Clone(d.edits)}
}

// Edited reports whether the document has edits.
func (d *Document) Edited() bool { return len(d.edits) > 0 }

// Bytes returns the edited document in UTF-8. An edit within a replaced element has no effect.
func (d *Document) Bytes() []byte {
	slices.SortStableFunc(d.edits, func(a, b edit) int { return cmp.Compare(a.start, b.start) })
	var out []byte
	done := 0
	for _, e := range d.edits {
		if e.start >= done {
			out, done = append(append(out, d.text[done:e.start]...), e.with...), e.end
		}
	}
	return append(out, d.text[done:]...)
}
