package support

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/credentials"
)

// removed replaces a removed value.
const removed = "<removed>"

// Redactor removes credentials. Of objects it keeps the fields that can't have any. From texts it removes what looks like a
// credential, and every value that it has learned.
type Redactor struct {
	learned learned
}

// Text redacts lines of text.
func (r *Redactor) Text(s string) string {
	var out strings.Builder
	out.Grow(len(s))
	inKey, previous := false, ""
	var commands credentials.Scanner
	for line := range strings.Lines(s) {
		// Gateways indent settings. Other lines may be messages, such as: secret "tls" not found.
		first := command.WithPlainSpaces(line)[0]
		if first == ' ' || (first >= 'a' && first <= 'z') {
			isKept := func(v credentials.Value) bool { return !v.Argument || first != ' ' }
			values := slices.DeleteFunc(commands.Line(line), isKept)
			line = credentials.Replace(line, values, removed)
		}
		begins, ends := strings.Contains(line, "-----BEGIN") && strings.Contains(line, "PRIVATE KEY"), strings.Contains(line, "-----END")
		if inKey || begins && !ends {
			out.WriteString(removed + "\n")
		} else {
			out.WriteString(removeValueOf(previous, r.line(line)))
		}
		previous = line
		inKey = (inKey || begins) && !ends
	}
	return out.String()
}

func (r *Redactor) line(s string) string {
	s = r.learned.remove(s)
	return removeForms(s)
}

// Object redacts an object in place: texts stay only in the fields that fields.go lists.
func (r *Redactor) Object(u *unstructured.Unstructured) {
	unstructured.RemoveNestedField(u.Object, "metadata", "managedFields")
	u.Object, _ = r.tree("", u.Object).(map[string]any)
}

func (r *Redactor) tree(field string, node any) any {
	switch node := node.(type) {
	case map[string]any:
		for key, value := range node {
			if text, ok := value.(string); ok {
				node[key] = r.value(field, key, text)
				continue
			}
			node[key] = r.tree(key, value)
		}
	case []any:
		if field == "requests" {
			field = gateRequests
		}
		for i := range node {
			node[i] = r.tree(field, node[i])
		}
	case string:
		return r.value("", field, node)
	}
	return node
}

// value redacts a text in an object. parent is the field that contains the field.
func (r *Redactor) value(parent, field, text string) string {
	keep := false
	switch {
	case text == "" || text == "true" || text == "false":
		return text
	case parent == "annotations":
		return r.annotation(field, text)
	case freeFields[parent]:
		return hidden(text)
	case quantityFields[parent]:
		keep = quantity.MatchString(text)
	case labelFields[parent]:
		keep = knownLabel.MatchString(field)
	case messageFields[field]:
		return r.Text(text)
	case pathParents[parent] && field == "path":
	default:
		keep = namingFields[field] && plainValue.MatchString(text)
	}
	if !keep {
		return removed
	}
	return r.line(text)
}

// annotation redacts an annotation. Of JSON, which numbers and switches are, too, it keeps what it keeps of objects.
func (r *Redactor) annotation(name, text string) string {
	var node any
	if !knownAnnotation.MatchString(name) || json.Unmarshal([]byte(text), &node) != nil {
		return removed
	}
	redacted, err := json.Marshal(r.tree("", node))
	if err != nil {
		return removed
	}
	return string(redacted)
}

// HideData replaces the values of a Secret or ConfigMap by their sizes.
func HideData(u *unstructured.Unstructured) {
	for _, field := range []string{"data", "stringData", "binaryData"} {
		data, _ := u.Object[field].(map[string]any)
		for key, value := range data {
			data[key] = hidden(fmt.Sprint(value))
		}
	}
}

func hidden(text string) string { return fmt.Sprintf("<removed: %d characters>", len(text)) }
