// SPDX-License-Identifier: Apache-2.0

package backup

import (
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
)

// indexFile describes the running configuration. The .cfg files have the saved one.
const indexFile = "export.xml"

type index struct {
	domain, firmware string
	// objects are those that users made.
	objects []object
	// count also includes the objects of the firmware.
	count int
	// listsDomains is true for the index at the top of a backup.
	listsDomains bool
	// mixesDomains is true if the document itself has the objects of listed domains, or of several domains.
	mixesDomains bool
	// embedsFiles is true for an export in the XML format that has the content of files.
	embedsFiles bool
	// inObject is true while the reader is within the last of the objects. inReference is true if the last element
	// names another object.
	inObject, inReference bool
}

type object struct {
	class, name string
	// settings are those that a saved file must have.
	settings []setting
}

// readIndex reads export.xml as a stream. A tree without one has an empty index.
func readIndex(t Tree) (index, error) {
	var found index
	if !t.has(indexFile) {
		return found, nil
	}
	if err := checkIndexSize(t); err != nil {
		return found, err
	}
	reader, err := t[indexFile].open()
	if err != nil {
		return found, fmt.Errorf("read %s: %w", indexFile, err)
	}
	defer reader.Close()
	err = found.read(transform.NewReader(reader, unicode.BOMOverride(unicode.UTF8.NewDecoder())))
	return found, err
}

func checkIndexSize(t Tree) error {
	if t[indexFile].size > maxDomainBytes {
		return fmt.Errorf("%s is larger than %d MiB: unpack the backup, delete this file and import the folder",
			indexFile, maxDomainBytes>>20)
	}
	return nil
}

func (x *index) read(from io.Reader) error {
	decoder := xml.NewDecoder(from)
	decoder.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // names are ASCII
	depth, section, element := 0, "", ""
	for {
		token, err := decoder.RawToken()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("read %s: %w", indexFile, objectexport.WithoutContent(err))
		}
		switch token := token.(type) {
		case xml.StartElement:
			if depth, element = depth+1, token.Name.Local; depth == 2 {
				section = element
			}
			switch section {
			case "domains":
				x.listsDomains, x.mixesDomains = true, x.mixesDomains || element == "configuration"
			case "configuration":
				x.add(token, depth)
			}
		case xml.EndElement:
			depth, element = depth-1, ""
			x.inObject = x.inObject && depth >= 3
		case xml.CharData:
			x.addText(element, token)
		}
	}
}

func (x *index) addText(element string, text []byte) {
	switch element {
	case "firmware-version": // The version follows the product, as in IDG.10.6.0.1.
		_, x.firmware, _ = strings.Cut(strings.TrimSpace(string(text)), ".")
	case "file":
		x.embedsFiles = x.embedsFiles || len(bytes.TrimSpace(text)) > 0
	default:
		s := setting{element, string(bytes.TrimSpace(text))}
		if x.inObject && element != "" && s.isAlwaysSaved(x.inReference) {
			last := &x.objects[len(x.objects)-1]
			last.settings = append(last.settings, s)
		}
	}
}

// isPattern reports whether the export has only patterns and their deployment policies.
func (x *index) isPattern() bool {
	classes := map[string]bool{}
	for _, o := range x.objects {
		classes[o.class] = true
	}
	delete(classes, "ConfigDeploymentPolicy")
	return len(classes) == 1 && classes["Pattern"]
}

func (x *index) add(element xml.StartElement, depth int) {
	attribute := func(name string) string {
		if at := slices.IndexFunc(element.Attr, func(a xml.Attr) bool { return a.Name.Local == name }); at >= 0 {
			return element.Attr[at].Value
		}
		return ""
	}
	if depth == 3 {
		x.count++
	}
	if depth == 2 {
		x.mixesDomains = x.mixesDomains || (x.count > 0 && x.domain != attribute("domain"))
		x.domain = attribute("domain")
	} else if depth == 3 && attribute("intrinsic") != "true" && attribute("external") != "true" && attribute("name") != "" {
		x.objects = append(x.objects, object{class: element.Name.Local, name: attribute("name")})
		x.inObject = true
	}
	x.inReference = attribute("class") != ""
}
