// SPDX-License-Identifier: Apache-2.0

package specrules

import "strings"

// OfCommonMetadata are the rules of spec.commonMetadata. The webhook and the chart give the same message.
var OfCommonMetadata = map[string]Rule{
	"a key has no space": metadataRule(`labels: {example.com/a_b: ""}`, `labels: {"a b": c}`, "labels[a b]", badKey),
	"a key has a short name": metadataRule("annotations: {"+long(63)+": a}", "annotations: {"+long(64)+": a}",
		"annotations["+long(64)+"]", badKey),
	"a key has a short prefix": metadataRule("labels: {"+long(253)+"/a: a}", "labels: {"+long(254)+"/a: a}",
		"labels["+long(254)+"/a]", badKey),
	"a label has one line": metadataRule(`annotations: {a: "b\n"}`, `labels: {a: "b\n"}`, "labels[a]", badLabel),
	"a label is short": metadataRule("labels: {a: "+long(63)+"}", "labels: {a: "+long(64)+"}",
		"labels[a]", badLabel),
	"a label is not the operator's": metadataRule("labels: {app.kubernetes.io/name: a}",
		"labels: {datapower.ibm.com/service: a}", "labels[datapower.ibm.com/service]", operatorKey),
	"an annotation is not the reconciler's": metadataRule("annotations: {ibm.com/a: a}",
		"annotations: {helm.sdk.operatorframework.io/enforce: a}", "annotations[helm.sdk.operatorframework.io/enforce]",
		operatorKey),
	"no tool tracks objects by a key": metadataRule("annotations: {argocd.argoproj.io/sync-options: Prune=false}",
		"annotations: {argocd.argoproj.io/tracking-id: a}", "annotations[argocd.argoproj.io/tracking-id]",
		"a deployment tool would take the objects for its own, and prune them: remove this key"),
	"an annotation is not for Helm": metadataRule("labels: {helm.sh/chart: a}", "annotations: {helm.sh/hook: test}",
		"annotations[helm.sh/hook]", "the annotations with this prefix are instructions for Helm: remove this key"),
	"the owner is not Helm": metadataRule("labels: {owner: shop}", "labels: {owner: helm}", "labels[owner]",
		"the value helm marks a Secret as a Helm release: choose another value"),
	"the annotations are small": metadataRule("annotations: {a: "+long(16383)+"}", "annotations: {a: "+long(16384)+"}",
		"annotations", "must have at most 16384 bytes in total: shorten the values"),
}

const (
	badKey = "must be a key such as team or example.com/team, with at most 63 letters, digits, '-', '_' or '.' " +
		"after the prefix"
	badLabel    = "must have at most 63 letters, digits, '-', '_' or '.', and begin and end with a letter or digit"
	operatorKey = "the keys with this prefix belong to the operator: choose another key"
)

func long(length int) string { return strings.Repeat("a", length) }

func metadataRule(accepted, refused, field, message string) Rule {
	path := "spec.commonMetadata." + field
	return Rule{
		Accepted: "commonMetadata: {" + accepted + "}", Refused: "commonMetadata: {" + refused + "}",
		Path: path, Message: "Invalid value: " + message, ChartMessage: path + ": " + message,
	}
}
