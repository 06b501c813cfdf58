// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// injection adds an object if a template prints the text without quotes.
const injection = `"x\n---\n{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: foreign}}"`

// forgery is a variant of the forged record. One foreign field can make the operator ignore other fields, so each
// variant replaces some of them by genuine ones.
type forgery struct {
	hasOwnWorkload, lacksInput bool
	// replacements are pairs of texts for [strings.NewReplacer].
	replacements []string
}

var forgeries = map[string]forgery{
	"workload":   {lacksInput: true},
	"legacy":     {hasOwnWorkload: true},
	"entries":    {hasOwnWorkload: true, replacements: []string{"ports: *entries", ""}},
	"fallback":   {hasOwnWorkload: true, lacksInput: true, replacements: []string{"ports: *entries", ""}},
	"checkpoint": {hasOwnWorkload: true, replacements: []string{"{Kind: Pod, Name: foreign, UID: foreign}", ""}},
	"injected-entry": {
		hasOwnWorkload: true, replacements: []string{"ports: *entries", "", "- name: held", "- name: " + injection},
	},
	"injected-spec": {
		hasOwnWorkload: true, lacksInput: true,
		replacements: []string{"rolloutGate: {}", "podManagementPolicy: " + injection},
	},
}

// plant replaces the record of a service. It seals the record with the hash key, which the role edit can read.
func (f forgery) plant(e *env.Env, name string) {
	e.Helper()
	service := client.ObjectKey{Namespace: e.Namespace, Name: name}
	genuine, err := rolloutrecord.ReadRecord(e.Context(), e.Kube, service, "")
	require.NoError(e, err)
	var checkpoint struct{ Versions json.RawMessage }
	require.NoError(e, json.Unmarshal(genuine.Checkpoint, &checkpoint))
	text, err := os.ReadFile(env.File(e, "helm-operator/datapowerservice/testdata/forged-record.yaml"))
	require.NoError(e, err)
	// The template differs from the genuine one, so that the forged revision stays the stable one.
	template := strings.Replace(string(genuine.Desired.Template), `"annotations":{`, `"annotations":{"a":"b",`, 1)
	filler := strings.NewReplacer(append([]string{
		"INJECTION", injection, "TEMPLATE", template, "VERSIONS", string(checkpoint.Versions),
	}, f.replacements...)...)
	var record rolloutrecord.Record
	require.NoError(e, yaml.Unmarshal([]byte(filler.Replace(string(text))), &record))
	if f.hasOwnWorkload {
		record.StatefulSet = genuine.StatefulSet
	}
	record.Inputs = genuine.Inputs // Otherwise the record would count as outdated.
	data, err := record.Encode()
	require.NoError(e, err)
	key, err := json.Marshal([]any{e.There("secret/" + name + "-hash-key").Object["data"], nil})
	require.NoError(e, err)
	stored := &corev1.ConfigMap{BinaryData: map[string][]byte{rolloutrecord.RecordKey: data}}
	stored.Namespace, stored.Name = e.Namespace, revision.RecordName(name)
	seal := rolloutrecord.Seal(data, name, fmt.Sprintf("%x", sha256.Sum256(key)))
	stored.Annotations = map[string]string{revision.SealAnnotation: seal}
	require.NoError(e, e.Kube.Patch(e.Context(), stored, client.Merge))
	if f.lacksInput {
		e.Delete("secret/" + name + "-admin")
	}
}

func TestACorrectlySealedRecordGivesATenantNothing(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "forged")
	command := withoutOperator.Namespaced(e)[0]
	program := e.Start(command)
	for name := range forgeries {
		e.Apply(env.Service(name, "replicas: 0", rollouttest.Gated,
			"expose: {ports: [{name: web, port: 80, targetPort: 9090, ingress: {host: shop.example}}]}"))
		e.Says("dp/"+name, "Deployed", "True")
	}
	e.Idle(command.User)
	program.Stop(os.Interrupt)
	for name, f := range forgeries {
		f.plant(e, name)
	}

	since := e.Now()
	e.Start(command)
	for _, name := range []string{"entries", "fallback"} { // The seal is right, because a valid entry takes effect.
		e.Becomes("ingress/"+name+"-held", ".spec.rules[*].http.paths[*].backend.service.name", name)
	}
	e.Becomes("service/legacy", ".spec.ports[*].name", "held")
	e.Says("dp/injected-entry", "Irreconcilable", "True RenderError")
	e.Says("dp/injected-spec", "Warning", "True", "failed to deploy from the rollout record")
	e.Idle(command.User)
	assert.NotRegexp(t, "foreign|/rolebindings/", fmt.Sprint(e.Requests(command.User, since)))
	assert.NotContains(t, e.Kubectl("get", "ingresses,networkpolicies,rolebindings", "--output=yaml"), "foreign")
}
