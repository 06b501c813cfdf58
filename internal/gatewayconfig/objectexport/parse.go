// SPDX-License-Identifier: Apache-2.0

// Package objectexport reads and edits the XML document in which a gateway exports configuration objects.
package objectexport

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

const rootName = "datapower-configuration"

// These limits bound the memory for one document.
const (
	maxDepth    = 64
	maxElements = 1_000_000
)

// HeadBytes is the length of the start of a file that [IsExport] needs.
const HeadBytes = 8 << 10

// ErrNotExport is returned for a document with another root element.
var ErrNotExport = errors.New("this is not a gateway's export, whose root element is <" + rootName + ">")

var (
	prolog      = regexp.MustCompile(`^(?s)[^<]{0,8}(\s|<\?.*?\?>|<!--.*?-->|<!DOCTYPE[^>]*>)*<` + rootName + `[\s/>]`)
	declaration = regexp.MustCompile(`^\s*<\?xml\s[^>]*\?>`)
	western     = regexp.MustCompile(`(?i)encoding\s*=\s*["'](iso-8859-1|latin-?1|windows-1252|cp1252)["']`)
)

// IsExport reports whether a file begins like an export, in UTF-8 or UTF-16.
func IsExport(data []byte) bool {
	head := strings.ReplaceAll(string(data[:min(len(data), HeadBytes)]), "\x00", "")
	return strings.Contains(head, rootName) && prolog.MatchString(head)
}

// Parse reads an export in UTF-8, or in Latin-1 if the export declares that. Errors contain none of its values.
func Parse(text string) (*Document, error) {
	p := parser{text: asUTF8(text), open: []*Element{{}}}
	p.decoder = xml.NewDecoder(strings.NewReader(p.text))
	if err := p.run(); err != nil {
		return nil, err
	}
	roots := p.open[0].Children
	if len(roots) == 0 || roots[0].Tag != rootName {
		return nil, ErrNotExport
	}
	if len(roots) > 1 {
		return nil, fmt.Errorf("line %d: a second document begins: put each export into its own file", roots[1].Line)
	}
	return &Document{Root: roots[0], text: p.text}, nil
}

// asUTF8 converts the text and corrects its declaration, which may still name the encoding of the original file.
func asUTF8(text string) string {
	declared := declaration.FindString(text)
	if declared == "" {
		return text
	}
	text = text[len(declared):]
	if western.MatchString(declared) && !utf8.ValidString(text) {
		text, _ = charmap.Windows1252.NewDecoder().String(text) // Every byte has a character.
	}
	return strings.TrimSpace(xml.Header) + text
}

type parser struct {
	text    string
	decoder *xml.Decoder
	// open has the parent of the root, and then the elements whose end tag has not been read.
	open []*Element
	// content is the text since the last tag.
	content  []byte
	elements int
}

func (p *parser) run() error {
	for {
		offset := int(p.decoder.InputOffset())
		token, err := p.decoder.Token()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return WithoutContent(err)
		}
		current := p.open[len(p.open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			if p.elements++; p.elements > maxElements || len(p.open) > maxDepth {
				return fmt.Errorf("the limit is %d elements in %d levels: export fewer objects at a time",
					maxElements, maxDepth)
			}
			child := &Element{Tag: token.Name.Local, attributes: token.Attr, start: offset}
			child.Line, _ = p.decoder.InputPos()
			child.contentStart = int(p.decoder.InputOffset())
			current.Children = append(current.Children, child)
			p.open, p.content = append(p.open, child), p.content[:0]
		case xml.CharData:
			p.content = append(p.content, token...)
		case xml.EndElement:
			current.Text = strings.TrimSpace(string(p.content))
			current.contentEnd, current.end = offset, int(p.decoder.InputOffset())
			p.open, p.content = p.open[:len(p.open)-1], p.content[:0]
		}
	}
}

// WithoutContent replaces a syntax error of an XML decoder, which may quote a part of a password.
func WithoutContent(err error) error {
	syntax, isSyntax := errors.AsType[*xml.SyntaxError](err)
	switch {
	case !isSyntax:
		return err
	case strings.Contains(syntax.Msg, "invalid UTF-8"):
		return fmt.Errorf("line %d: the XML is not valid UTF-8: save the file as UTF-8", syntax.Line)
	case strings.Contains(syntax.Msg, "unexpected EOF"):
		return fmt.Errorf("line %d: the XML ends too early: download the export again", syntax.Line)
	}
	return fmt.Errorf("line %d: the XML is not well-formed: check the tags, the quotes and the characters & and <",
		syntax.Line)
}
