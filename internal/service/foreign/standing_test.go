// SPDX-License-Identifier: Apache-2.0

package foreign_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

const (
	gateway = "spec: {containers: [{name: datapower}]}"
	ofSet   = "ownerReferences: [{uid: set, controller: true}], labels: {datapower.ibm.com/service: gw}"
	ownSpec = "spec: {replicas: 1, selector: {matchLabels: {datapower.ibm.com/service: gw}}}"

	oldSet = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}, spec: {template: {" + gateway + "}}}"
	ownSet = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw, uid: set, generation: 1, " +
		"creationTimestamp: '2027-01-01T00:00:00Z'}, " + ownSpec
	freshSet   = ownSet + "}"
	blockedSet = ownSet + ", status: {observedGeneration: 1}}"
	runningSet = ownSet + ", status: {observedGeneration: 1, replicas: 1}}"
	oldPod     = "{apiVersion: v1, kind: Pod, metadata: {name: gw-0}, " + gateway + "}"
	adoptedPod = "{apiVersion: v1, kind: Pod, metadata: {name: gw-0, " + ofSet + "}, " + gateway + "}"
	ownPod     = "{apiVersion: v1, kind: Pod, metadata: {name: gw-0, " + ofSet +
		", annotations: {datapower.ibm.com/generated-secrets: gw-rev-0123456789abcdef}}}"
	otherPod     = "{apiVersion: v1, kind: Pod, metadata: {name: gw-0}}"
	record       = "{apiVersion: v1, kind: ConfigMap, metadata: {name: gw-rollout-record}}"
	formerRecord = "{apiVersion: v1, kind: ConfigMap, metadata: {name: gw-rollout-record, " +
		"ownerReferences: [{uid: deleted, controller: true}]}}"

	hashKey = "{apiVersion: v1, kind: Secret, metadata: {name: gw-hash-key}}"

	versioned  = "status: {versions: {reconciled: 10.6.0.3}}"
	restored   = "status: {versions: {reconciled: 10.6.0.3}, deployedRelease: {}}"
	handedOver = "metadata: {annotations: {datapower.ibm.com/handed-over: "
	stopped    = "metadata: {annotations: {datapower.ibm.com/stop: 'true'}}"
	hibernated = "metadata: {annotations: {datapower.ibm.com/hibernate: 'true'}}"
)

// counting counts the requests to the API server.
type counting struct {
	client.Reader
	requests int
}

func (c *counting) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	c.requests++
	return c.Reader.Get(ctx, key, into)
}

func TestTheStandingFollowsFromWhoHasStartedTheGateways(t *testing.T) {
	const listed = "status: {generated: [{kind: Secret, context: {path: 'spec.domains[0]', domain: shop}, name: "
	for name, test := range map[string]struct {
		service string
		objects []string
		want    foreign.Standing
		isFree  bool
	}{
		"nothing exists":                  {"", nil, foreign.New, false},
		"a deleted service's record":      {"", []string{formerRecord}, foreign.New, false},
		"a pod that is no gateway":        {"", []string{otherPod}, foreign.New, false},
		"a restored status":               {restored, nil, foreign.New, false},
		"our own Secret in the status":    {listed + "gw-shop-passphrase}]}", nil, foreign.New, false},
		"the old StatefulSet":             {"", []string{oldSet}, foreign.Moving, false},
		"its orphans":                     {"", []string{oldPod}, foreign.Moving, false},
		"orphans of a stopped service":    {stopped, []string{oldPod}, foreign.Moving, false},
		"a hibernation":                   {hibernated, []string{oldSet}, foreign.Moving, false},
		"orphans that block our pods":     {"", []string{blockedSet, oldPod}, foreign.Moving, false},
		"an adopted pod":                  {"", []string{runningSet, adoptedPod}, foreign.Moving, true},
		"a second move":                   {"", []string{record, oldSet}, foreign.Moving, false},
		"only the other operator's list":  {listed + "made}]}", nil, foreign.Moving, false},
		"only its version":                {versioned, nil, foreign.Moving, false},
		"a hand-over without pods":        {handedOver + "service}}", nil, foreign.Moving, false},
		"a copy of such a service":        {handedOver + "original}}", nil, foreign.New, false},
		"our hibernation before records":  {versioned, []string{hashKey}, foreign.New, false},
		"an installation":                 {"", []string{freshSet}, foreign.Ours, true},
		"a lost record":                   {"", []string{runningSet, ownPod}, foreign.Ours, true},
		"a restored record":               {"", []string{record}, foreign.Ours, false},
		"a hibernation with our record":   {hibernated, []string{record}, foreign.Ours, true},
		"a foreign CRD drops the release": {versioned, []string{record}, foreign.Ours, false},
	} {
		t.Run(name, func(t *testing.T) {
			service := &v1beta3.DataPowerService{Name: "gw", UID: "service"}
			require.NoError(t, yaml.Unmarshal([]byte(test.service), service))
			cluster := fake.NewClientBuilder()
			for _, text := range test.objects {
				object := &unstructured.Unstructured{}
				require.NoError(t, yaml.Unmarshal([]byte(text), object))
				cluster.WithObjects(object)
			}
			live := &counting{Reader: cluster.Build()}
			origin, err := foreign.OriginOf(t.Context(), live.Reader, live, service)
			require.NoError(t, err)
			assert.Equal(t, test.want, origin.Standing())
			assert.Equal(t, test.isFree, live.requests == 0, "%d requests", live.requests)
		})
	}
}
