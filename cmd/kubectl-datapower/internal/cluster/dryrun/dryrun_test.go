// SPDX-License-Identifier: Apache-2.0

package dryrun

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &u.Object))
	return u
}

func TestTheMethodIsThatOfTheToolThatDeploysTheSpec(t *testing.T) {
	const (
		whole   = "fieldsV1: {'f:spec': {'f:license': {'f:accept': {}}}}},"
		kubectl = "{manager: kubectl, operation: Apply, time: '2020-01-01T00:00:00Z', " + whole
		flux    = "{manager: flux, operation: Apply, time: '2021-01-01T00:00:00Z', " + whole
		helm    = "{manager: helm, operation: Update, " + whole
		later   = "{manager: later, operation: Update, time: '2022-01-01T00:00:00Z', fieldsV1: " +
			"{'f:metadata': {'f:annotations': {'f:kubectl.kubernetes.io/last-applied-configuration': {}}}}},"
		scaler    = "{manager: scaler, operation: Apply, fieldsV1: {'f:spec': {'f:replicas': {}}}},"
		annotated = "kubectl.kubernetes.io/last-applied-configuration: '{}'"
	)
	for _, c := range []struct {
		managers, annotations string
		flags                 Flags
		want                  Method
	}{
		{kubectl, annotated, Flags{}, Method{ServerSide, "kubectl"}},
		{kubectl + later, annotated, Flags{}, Method{ClientSide, "later"}},
		{flux + later, annotated, Flags{}, Method{ServerSide, "flux"}},
		{kubectl + flux, "", Flags{}, Method{ServerSide, "flux"}},
		{scaler + helm, annotated, Flags{}, Method{ClientSide, ""}},
		{scaler + helm, "", Flags{}, Method{OwnedFields, "helm"}},
		{flux, "", Flags{FieldManager: "ci"}, Method{ServerSide, "ci"}},
		{flux, "", Flags{ServerSide: new(false)}, Method{ClientSide, ""}},
		{helm, "", Flags{ServerSide: new(true)}, Method{ServerSide, ""}},
	} {
		live := parse(t, "kind: DataPowerService\n"+
			"metadata: {annotations: {"+c.annotations+"}, managedFields: ["+c.managers+"]}")
		assert.Equal(t, c.want, c.flags.override(MethodOf(live, nil)), c)
	}
	ofService := Method{ServerSide, "flux"}
	assert.Equal(t, ofService, MethodOf(nil, &ofService))
	assert.Equal(t, ofService, MethodOf(parse(t, "kind: Secret"), &ofService))
}

func TestOnlyTheFieldsOfTheDeployingManagerAreRemoved(t *testing.T) {
	live := parse(t, `{data: {own: a, foreign: b}, metadata: {annotations: {own: a, foreign: b}, managedFields: [
  {manager: helm, fieldsV1: {'f:data': {.: {}, 'f:own': {}}, 'f:metadata': {'f:annotations': {'f:own': {}}}}}]}}`)
	patch, err := threeWayPatch(live, parse(t, "stringData: {new: c}"), Method{OwnedFields, "helm"})
	require.NoError(t, err)
	assert.YAMLEq(t, "{data: {own: null}, stringData: {new: c}, metadata: {annotations: {own: null}}}", string(patch))
}

func TestARefusalKeepsItsFieldAndReasonButNoValue(t *testing.T) {
	secret := parse(t, "{kind: Secret, metadata: {name: a, namespace: b}, stringData: {password: hush-hush, pin: z}}")
	for _, c := range []struct{ message, want string }{
		{` "" is invalid: patch: Invalid value: "{\"a\":\"b\"}": unknown field "x"`, `unknown field "x"`},
		{`spec.a: Invalid value: {"b":["}"]}: set one`, `spec.a: Invalid value: set one`},
		{".a: expected list, got &{x\ny}\n  .b: not declared", ".a: expected list\n  .b: not declared"},
		{`a policy denies hush-hush, aHVzaC1odXNo, "z"`, `a policy denies (hidden), (hidden), (hidden)`},
	} {
		err := refusalOf(errors.New(c.message), secret, Result{})
		assert.EqualError(t, err, "the API server refuses Secret b/a: "+c.want)
	}
}

func TestNoGapInAKnownTextGivesAValueAway(t *testing.T) {
	secret := parse(t, `{apiVersion: v1, kind: Secret, metadata: {name: shop-admin, namespace: shop},
  stringData: {user: admin, password: password, token: "hush-hush\n"}}`)
	for _, message := range []string{
		`Secret "shop-admin" is invalid: data[password]: too long`,
		`secrets "shop-admin" is forbidden: User "admin" cannot patch resource "secrets" in the namespace "shop"`,
	} {
		require.ErrorContains(t, refusalOf(errors.New(message), secret, Result{}), message)
	}
	assert.NotContains(t, refusalOf(errors.New("denies hush-hush"), secret, Result{}).Error(), "hush")
}

// Kustomize takes a part of a value for the key if a literal has a colon in place of its first =.
func TestARefusalQuotesNoInvalidKeyOfASecret(t *testing.T) {
	secret := parse(t, "{kind: Secret, metadata: {name: a, namespace: b}, data: {'token:hush': PQ==}}")
	err := refusalOf(errors.New(`data[token:hush]: Invalid value: "token:hush": no valid key`), secret, Result{})
	assert.EqualError(t, err,
		"the API server refuses Secret b/a: data[(hidden)]: Invalid value: (hidden): no valid key")
}

func TestOnlyAFieldThatAnotherManagerHasChangedCountsAsDrifted(t *testing.T) {
	live := parse(t, `{spec: {replicas: 1, image: a, update: {mode: a, surge: 0}}, metadata: {managedFields: [
  {manager: helm, fieldsV1: {'f:spec': {'f:image': {}, 'f:update': {'f:mode': {}}}}},
  {manager: kubectl, subresource: scale, fieldsV1: {'f:spec': {'f:replicas': {}}}}]}}`)
	file := parse(t, "spec: {replicas: 3, image: b, debug: true, update: {mode: b, surge: 1}}")
	assert.Equal(t, [][]string{{"spec", "replicas"}, {"spec", "update", "surge"}}, driftedFields(live, file, "helm"))
}
