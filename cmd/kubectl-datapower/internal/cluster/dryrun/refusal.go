// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kubectl "k8s.io/kubectl/pkg/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/internal/util/denial"
)

// useServerSide has --force-conflicts, because rollout undo becomes the manager of the fields that it restores.
const useServerSide = "the object is too large for client-side apply: " +
	"run kubectl apply --server-side --force-conflicts, and pass --server-side to plan and to deploy"

// refusal is an error of the API server with a message that may be printed.
type refusal struct {
	message string
	cause   error
}

func (r refusal) Error() string { return r.message }
func (r refusal) Unwrap() error { return r.cause }

func refusalOf(err error, file *unstructured.Unstructured, r Result) error {
	refused := Refusal(err, file, r.Live)
	if apierrors.IsInvalid(err) && r.Method.Strategy == ClientSide && exceedsAnnotation(file) {
		return fmt.Errorf("%w; %s", refused, useServerSide)
	}
	return refused
}

// Refusal words the failed apply of a file, and quotes no secret value. live may be nil.
func Refusal(err error, file, live *unstructured.Unstructured) error {
	message := withoutQuotes(err.Error())
	secrets := slices.Concat(secretsOf(file), secretsOf(live))
	message = without(secrets, publicParts(file, message), message)
	key := client.ObjectKeyFromObject(file)
	return refusal{fmt.Sprintf("the API server refuses %s %s: %s", file.GetKind(), key, message), err}
}

// exceedsAnnotation reports whether a file does not fit into the annotation of a client-side apply.
func exceedsAnnotation(file *unstructured.Unstructured) bool {
	sent := file.DeepCopy()
	err := kubectl.CreateApplyAnnotation(sent, unstructured.UnstructuredJSONScheme)
	return err == nil && validation.ValidateAnnotationsSize(sent.GetAnnotations()) != nil
}

var (
	// quotedPatch matches the patched object, which precedes the reason if the API server cannot decode that object.
	quotedPatch = regexp.MustCompile(`(\w* "" is invalid: )?patch: Invalid value: "(\\.|[^"\\])*": `)
	// quotedOperand matches the value that follows a wrong type in server-side apply.
	quotedOperand = regexp.MustCompile(`(?s), got &.*?(\n  \.|$)`)
	// quotedObject matches the start of an object or a list that a validation rule has refused.
	quotedObject = regexp.MustCompile(field.ErrorTypeInvalid.String() + `: [{\[]`)
)

// withoutQuotes removes the copies of whole objects from a message. The fields and the reasons stay.
func withoutQuotes(message string) string {
	message = quotedPatch.ReplaceAllString(message, "")
	message = quotedOperand.ReplaceAllString(message, "$1")
	for _, match := range slices.Backward(quotedObject.FindAllStringIndex(message, -1)) {
		start := match[1] - 1
		var quoted json.RawMessage
		if json.NewDecoder(strings.NewReader(message[start:])).Decode(&quoted) == nil {
			message = message[:start] + strings.TrimPrefix(message[start+len(quoted):], ": ")
		}
	}
	return strings.TrimSpace(message)
}

// minSecretLength is the length below which a value is likely to occur in a message by chance. Such a value is hidden
// only where the message has it in quotes.
const minSecretLength = 4

// publicParts returns the parts of a message that a reader knows. A gap in such a part would show the hidden value:
// the name "shop-(hidden)" of the Secret shop-admin gives the password admin away.
func publicParts(file *unstructured.Unstructured, message string) []string {
	parts := []string{strconv.Quote(file.GetName()), strconv.Quote(file.GetNamespace())}
	data, _ := manifest.Data(file) // Other kinds have no keys.
	for key := range data {
		if manifest.IsValidKey(key) {
			parts = append(parts, "["+key+"]")
		}
	}
	denied, isDenied := denial.Find(message)
	if isDenied && strings.HasPrefix(message, denied.Text) { // A later denial may be a value that a policy quotes.
		parts = append(parts, denied.Text)
	}
	return parts
}

// without hides values in a message, because a policy or a validation rule can quote any field.
func without(secrets, public []string, message string) string {
	const hidden = "(hidden)"
	slices.SortFunc(secrets, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	var pairs []string
	for _, part := range public {
		pairs = append(pairs, part, part)
	}
	for _, secret := range slices.DeleteFunc(secrets, func(s string) bool { return s == "" }) {
		quoted := strconv.Quote(secret)
		pairs = append(pairs, quoted, hidden)
		if len(secret) >= minSecretLength {
			pairs = append(pairs, secret, hidden, quoted[1:len(quoted)-1], hidden)
		}
	}
	return strings.NewReplacer(pairs...).Replace(message)
}

// secretsOf returns the values of a Secret in both encodings, or the values of a service's headers. object may be nil.
func secretsOf(object *unstructured.Unstructured) (secrets []string) {
	if object == nil {
		return nil
	}
	if object.GetKind() != v1beta3.KindSecret {
		return headerValues(object.Object["spec"], false)
	}
	for _, name := range []string{"data", "stringData"} {
		entries, _ := object.Object[name].(map[string]any)
		for key, value := range entries {
			if !manifest.IsValidKey(key) { // Kustomize takes a part of a password for a key if = is missing.
				secrets = append(secrets, key)
			}
			text := fmt.Sprint(value)
			decoded, _ := base64.StdEncoding.DecodeString(text)
			secrets = append(secrets, text, string(decoded), base64.StdEncoding.EncodeToString([]byte(text)))
			secrets = append(secrets, strings.TrimSpace(text), strings.TrimSpace(string(decoded)))
		}
	}
	return secrets
}

// headerValues does not rely on the schema, because the object may be invalid.
func headerValues(node any, isInHeaders bool) (found []string) {
	switch node := node.(type) {
	case map[string]any:
		for key, value := range node {
			if key != "name" && key != "valueFrom" {
				found = append(found, headerValues(value, isInHeaders || key == "headers")...)
			}
		}
	case []any:
		for _, item := range node {
			found = append(found, headerValues(item, isInHeaders)...)
		}
	default:
		if isInHeaders {
			found = append(found, fmt.Sprint(node))
		}
	}
	return found
}
