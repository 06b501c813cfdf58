// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// uncached is a cache that reads from the API server.
type uncached struct {
	client.Reader
	cache.Informers
}

// unlisted is the reconciler's view of a cluster without the optional kinds.
type unlisted struct{ neverWritten }

func (unlisted) Listed(schema.GroupKind) (schema.GroupVersionKind, bool) {
	return schema.GroupVersionKind{}, false
}

// exists is the live check of a service that nobody has deleted.
func exists() error { return nil }

// newKind creates the kind as the operator does. live gets the writes, and the reads that bypass the cache.
func (n *namespace) newKind(live client.Client, settings *config.Service) kind.Kind {
	return datapowerservice.NewKind(uncached{Reader: n.api}, live, live, settings, kind.Plain{})
}

func (n *namespace) staging() kind.Staging {
	return kind.Staging{Resource: n.cr, Cluster: inputsOnly{n.reader}, Objects: noObjects{}, Exists: exists}
}

// begin returns a run that has loaded its rollout record.
func (n *namespace) begin() kind.Run {
	in := n.staging()
	run := n.kind.Begin(n.cr, in.Cluster)
	require.NoError(n, run.Load(n.Context(), in))
	return run
}

// end finishes a run, and returns the versions of the inputs that the run reports as applied.
func (n *namespace) end(run kind.Run, isApplied bool) any {
	in := n.staging()
	in.IsCurrent = isApplied
	_, err := run.NextStep(n.Context(), in)
	require.NoError(n, err)
	run.Finish()
	report, err := run.Report(n.Context(), unlisted{})
	require.NoError(n, err)
	return report.Fields["observedVersions"]
}

func TestARunWithUnusableInputsInheritsNothingFromTheRunBefore(t *testing.T) {
	s := newNamespace(t).startWith("")
	first := s.begin()
	_, err := first.Values(s.Context())
	require.NoError(s, err)
	require.NotEmpty(s, s.end(first, true))

	s.specify([]string{"absent"}, nil)
	second := s.begin()
	_, err = second.Values(s.Context())
	require.ErrorAs(s, err, new(*kind.BlockedError))
	require.NoError(s, second.Write(s.Context(), exists))
	assert.Empty(s, s.stored(), "the revision of the first run is not written")
	assert.Nil(s, s.end(second, false), "the versions of the first run are not reported")
}

// foreignCRD is the CRD of another operator. Its spec has no field rolloutGate.
const foreignCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: datapowerservices.datapower.ibm.com}
spec:
  versions:
  - storage: true
    schema:
      openAPIV3Schema:
        properties:
          spec: {properties: {license: {}, version: {}, users: {}, domains: {}, replicas: {}}}
`

// installForeignCRD replaces the CRD of services, and starts a new process of the operator.
func (s site) installForeignCRD() *unstructured.Unstructured {
	crd := &unstructured.Unstructured{}
	require.NoError(s, yaml.Unmarshal([]byte(foreignCRD), crd))
	s.put(crd)
	// The fake API server cannot select by name.
	listAll := func(ctx context.Context, c client.WithWatch, list client.ObjectList, _ ...client.ListOption) error {
		return c.List(ctx, list)
	}
	s.kind = s.newKind(interceptor.NewClient(s.api, interceptor.Funcs{List: listAll}), s.config)
	return crd
}

func TestARunRestoresOnlyTheFieldsThatAForeignCRDDrops(t *testing.T) {
	s := newNamespace(t).startWith("")
	s.specify([]string{"admin"}, []string{"shop"}, "replicas: 2", "rolloutGate: {timeoutSeconds: 77}")
	s.deploy()
	s.installForeignCRD()

	s.specify([]string{"admin"}, []string{"shop"})
	run := s.begin()

	spec := s.cr.Object["spec"].(map[string]any)
	assert.Equal(t, map[string]any{"timeoutSeconds": int64(77)}, spec["rolloutGate"])
	assert.NotContains(t, spec, "replicas", "the CRD has this field, so the user has removed it")
	assert.Contains(t, fmt.Sprint(run.Finish()), "has dropped spec.rolloutGate,")
}

func TestADroppedFieldKeepsItsValueUntilTheUserSetsItAgain(t *testing.T) {
	s := newNamespace(t).startWith("")
	deploy := func(fields ...string) string {
		s.specify([]string{"admin"}, []string{"shop"}, fields...)
		s.deploy()
		return string(s.storedRecord().Desired.Spec)
	}
	deploy("rolloutGate: {timeoutSeconds: 77}")
	crd := s.installForeignCRD()
	require.Contains(t, deploy(), `"timeoutSeconds":77`)

	s.remove(crd)
	s = s.startWith("")
	assert.Contains(t, deploy(), `"timeoutSeconds":77`, "the return of the operator's CRD does not restore the spec")
	assert.Equal(t, []string{"rolloutGate"}, s.storedRecord().Dropped)

	assert.Contains(t, deploy("rolloutGate: {timeoutSeconds: 88}"), `"timeoutSeconds":88`)
	assert.Empty(t, s.begin().Finish(), "the warning ends")
	assert.NotContains(t, deploy(), "rolloutGate", "the user can remove the field again")
}

func TestARepairRecordsNothingOfASpecWhoseInputsAreUnusable(t *testing.T) {
	s := newNamespace(t).startWith("")
	deployed := s.deploy()
	recorded := s.storedRecord().Desired
	operator, err := datapowerservice.NewValues(s.config).Preview(t.Context(), s.cr, s.staging().Cluster)
	require.NoError(t, err)
	rendered := s.render(s.cr, operator)

	s.specify([]string{"absent"}, nil)
	run := s.begin()
	_, err = run.Values(t.Context())
	require.ErrorAs(t, err, new(*kind.BlockedError))
	repair, err := run.Repair(t.Context(), map[string]any{kind.ValuesKey: operator})
	require.NoError(t, err)
	staged, commit, err := repair.Stage(t.Context(), s.staging(), rendered)
	require.NoError(t, err)
	require.NoError(t, commit(t.Context()))

	assert.Equal(t, specOfKind(deployed, "StatefulSet"), specOfKind(staged, "StatefulSet"))
	assert.Equal(t, recorded, s.storedRecord().Desired)

	run.Finish()
	s.edit("absent", "created later")
	s.deploy()
	assert.Contains(t, string(s.storedRecord().Desired.Spec), "absent", "the spec is deployed once its inputs exist")
}
