// SPDX-License-Identifier: Apache-2.0

package export

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/importpackage"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/marker"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/objectexport"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// secretVariablesOf reads the policies and key objects of all files, because a policy and its variables may be in
// different packages.
func secretVariablesOf(files map[string][]byte) (variables credentials.SecretVariables) {
	for _, data := range files {
		hasVariablesOrKeys := bytes.Contains(data, []byte("${")) || bytes.Contains(data, []byte("<Crypto"))
		if mayMatter := hasVariablesOrKeys || textfile.IsUTF16(data); !mayMatter || !objectexport.IsExport(data) {
			continue
		}
		if export, err := importpackage.ParseExport(data); err == nil { // cleanFiles reports a damaged export.
			variables.AddPolicies(export)
		}
	}
	return variables
}

// adoptPackage adds the aliases and certificates of an export that the commands import, and returns the export without
// secret values. The export also loses its password aliases, which would replace the operator's by empty ones.
func (c *commands) adoptPackage(
	name string, data []byte, keys *keyMover, variables credentials.SecretVariables,
) []byte {
	export, err := importpackage.ParseExport(data)
	if err != nil {
		return data // cleanFiles inspects archives and other files.
	}
	for _, object := range export.Objects() {
		switch {
		case strings.HasPrefix(object.Name(), operatorPrefix):
			export.Replace(object, "")
		case object.Tag == "PasswordAlias":
			c.aliases = append(c.aliases, object.Name())
			export.Replace(object, "")
		case object.Tag == "DomainSettings": // The object would also reset the passphrase that the operator sets.
			c.passphrase = c.passphrase || object.Value("Passphrase") != ""
			export.Replace(object, "")
		default:
			c.adoptObject(export, object, keys)
			for _, property := range blankObject(export, object, variables) {
				c.notes.Add(useAliasInXML, "local:///"+name+": "+object.Title()+": "+property)
			}
		}
	}
	if !export.Edited() {
		return data
	}
	return export.Bytes()
}

func (c *commands) adoptObject(export *objectexport.Document, object *objectexport.Element, keys *keyMover) {
	for parent, value := range object.Values {
		if credentials.PropertyOf(parent, value, credentials.SecretVariables{}).Alias {
			c.aliases = append(c.aliases, value.Text)
		}
		if value.Tag == "UserSummary" {
			continue
		}
		url := keys.move(object.Tag, value.Text)
		if url != value.Text {
			export.SetText(value, url, "")
		}
		c.addCertificate(url)
	}
}

// blankObject empties the secret values of an object, and returns the names of their properties.
func blankObject(
	export *objectexport.Document, object *objectexport.Element, variables credentials.SecretVariables,
) (properties []string) {
	for parent, value := range object.Values {
		if property := credentials.PropertyOf(parent, value, variables); property.Secret {
			export.SetText(value, property.Rest, marker.InXML(value.Tag))
			properties = append(properties, value.Tag)
		}
	}
	return properties
}

// cleanExport returns an export without secret values, and without the embedded files that have any. doubtful is true
// if a person has to check the export.
func cleanExport(data []byte, budget *archive.Budget) (cleaned []byte, doubtful bool) {
	export, err := importpackage.ParseExport(data)
	if err != nil {
		return data, true
	}
	var variables credentials.SecretVariables
	variables.AddPolicies(export)
	for _, object := range export.Objects() {
		blankObject(export, object, variables)
	}
	for _, file := range export.Files() {
		if file.Text == "" {
			continue
		}
		content, err := file.Content()
		remedies := cleanFile(path.Base(file.Name()), content, budget).remedies
		remedies = append(remedies, inspectArchive(path.Base(file.Name()), content, budget)...)
		inSecureFolder := strings.HasPrefix(file.Name(), "cert:") || strings.HasPrefix(file.Name(), "sharedcert:")
		if inSecureFolder || slices.ContainsFunc(remedies, isRemoval) {
			export.Replace(file, marker.InXML("the file "+file.Name()))
		} else if err != nil || len(remedies) > 0 {
			doubtful = true
		}
	}
	if !export.Edited() {
		return data, doubtful
	}
	return export.Bytes(), doubtful
}
