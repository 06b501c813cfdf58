// SPDX-License-Identifier: Apache-2.0

// Package manifest reads Kubernetes objects with kubectl's own reader, and finds the file and line of their fields.
package manifest

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/cli-runtime/pkg/resource"
	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// Sources say what to read.
type Sources struct {
	// Files are files, folders, URLs, or "-" for Stdin. A folder with a kustomization is built.
	Files     []string
	Recursive bool
	Stdin     io.Reader
}

// Object is an object and where it is from.
type Object struct {
	*unstructured.Unstructured
	origin *origin
}

// Read returns the objects in the order of the files. Lists are flattened.
func Read(from Sources) ([]Object, error) {
	var objects []Object
	for _, file := range from.Files {
		origins := map[string]*origin{}
		var built build
		builder := resource.NewLocalBuilder().Unstructured().Flatten()
		switch {
		case file == "-":
			data, err := io.ReadAll(from.Stdin)
			text, undecodable := textfile.Decode(data)
			if err := errors.Join(err, undecodable); err != nil {
				return nil, fmt.Errorf("read standard input: %w", err)
			}
			builder.Stream(strings.NewReader(text), file)
			origins[file] = &origin{source: file, stdin: data}
		case IsKustomization(file):
			if err := checkLimits(file); err != nil {
				return nil, err
			}
			var err error
			if built, err = buildKustomization(file); err != nil {
				return nil, readError(origin{source: file}, from.Recursive, err)
			}
			builder.Stream(bytes.NewReader(built.yaml), file)
		default:
			builder.FilenameParam(false, &resource.FilenameOptions{Filenames: []string{file}, Recursive: from.Recursive})
		}
		infos, err := builder.Do().Infos()
		if err != nil {
			return nil, readError(*cmp.Or(origins[file], &origin{source: file}), from.Recursive, err)
		}
		for _, info := range infos {
			if origins[info.Source] == nil {
				origins[info.Source] = &origin{source: info.Source}
			}
			if u, ok := info.Object.(*unstructured.Unstructured); ok {
				built.restoreTexts(u)
				objects = append(objects, Object{u, origins[info.Source]})
			}
		}
	}
	return objects, nil
}

// readError rewords an error of kubectl's reader or of Kustomize, and removes the values that the error quotes.
func readError(read origin, recursive bool, err error) error {
	cause := withoutQuotes(err.Error())
	if before, _, found := strings.Cut(cause, "document separator"); found {
		return errors.New(before + "document separator: put --- on a line of its own, and end lines with LF or CRLF")
	}
	if explained := explain(read.source, recursive, err); explained != nil {
		return explained
	}
	return errors.New(cause + invalidOrigin(read, err).hint)
}

// IsKustomization reports whether a path is a folder with a kustomization.
func IsKustomization(path string) bool { return kustomizationIn(path) != "" }

func kustomizationIn(folder string) string {
	for _, name := range konfig.RecognizedKustomizationFileNames() {
		if _, err := os.Stat(filepath.Join(folder, name)); err == nil {
			return filepath.Join(folder, name)
		}
	}
	return ""
}

// Data returns the content of a ConfigMap or Secret by key.
func Data(u *unstructured.Unstructured) (map[string][]byte, error) {
	content := map[string][]byte{}
	for _, field := range keyFields {
		values, _ := u.Object[field].(map[string]any)
		for key, value := range values {
			var err error
			if content[key], err = decodeValue(u.GetKind(), field, value); err != nil {
				return nil, fmt.Errorf("%s %s: %s.%s %w", u.GetKind(), u.GetName(), field, key, err)
			}
		}
	}
	return content, nil
}

// contentOf is [Data] for one key. An invalid value counts as absent.
func (o Object) contentOf(key string) (content []byte, exists bool) {
	for _, field := range slices.Backward(keyFields) {
		values, _ := o.Object[field].(map[string]any)
		if value, isInField := values[key]; isInField {
			content, err := decodeValue(o.GetKind(), field, value)
			return content, err == nil
		}
	}
	return nil, false
}

func decodeValue(kind, field string, value any) ([]byte, error) {
	text, isString := value.(string)
	if !isString && value != nil {
		return nil, errors.New("is not a string: put it in quotes")
	}
	isEncoded := field == "binaryData" || field == "data" && kind == "Secret"
	if !isEncoded {
		return []byte(text), nil
	}
	content, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, errors.New("is not valid base64: encode it")
	}
	return content, nil
}

// Find returns the last object of a core kind with a name. An object without a namespace is in any.
func Find(objects []Object, kind, namespace, name string) (Object, bool) {
	for _, o := range slices.Backward(objects) {
		if o.GetName() == name && o.GetKind() == kind && o.GetAPIVersion() == "v1" &&
			(o.GetNamespace() == namespace || o.GetNamespace() == "" || namespace == "") {
			return o, true
		}
	}
	return Object{}, false
}
