// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

func deprecatedHooks(s site) kind.Kind {
	return kind.OfHooks(datapowerservice.NewHooks(uncached{Reader: s.api}, s.api, s.api, s.config))
}

func deprecatedSource(s site) kind.Kind {
	source := datapowerservice.NewValues(s.config).WithStore(s.api, s.api, s.api)
	return kind.OfHooks(values.HooksOf(datapowerservice.Source{
		Source: source, KindRequirer: source, Watcher: source, Revisions: source.Store(), Rollouts: source.Stager(),
		Reconciler: claims.New(uncached{Reader: s.api}, s.api, s.api, s.config.Values, s.config.Overrides),
		Reporter:   &status.Reporter{},
	}))
}

func TestTheDeprecatedAdaptersDeployTheSameAsTheKind(t *testing.T) {
	deployWith := func(create func(site) kind.Kind) map[string]any {
		s := newNamespace(t).startWith("")
		s.kind = create(s)
		generated, err := s.kind.Generated(s.cr)
		require.NoError(t, err)
		staged := s.deploy()
		require.NotEmpty(t, s.stored())
		record := s.storedRecord()
		require.NotEmpty(t, record.Checkpoint)
		record.Checkpoint = nil // The checkpoint has the random UIDs of the stored objects.
		return map[string]any{
			"generated": generated, "staged": staged, "stored": s.stored(), "record": record,
			"watches": len(s.kind.Watches()),
		}
	}
	want := deployWith(func(s site) kind.Kind { return s.kind })
	assert.Equal(t, want, deployWith(deprecatedHooks))
	assert.Equal(t, want, deployWith(deprecatedSource))
}

func TestTheDeprecatedHooksInheritNothingFromTheRunBefore(t *testing.T) {
	s := newNamespace(t).startWith("")
	s.kind = deprecatedHooks(s)
	checkThatARunInheritsNothing(s)
}

func TestTheDeprecatedHooksFallBackToTheRecordedPods(t *testing.T) {
	s := newNamespace(t).startWith("")
	s.kind = deprecatedHooks(s)
	deployed := s.deploy()
	s.specify([]string{"absent"}, nil)
	assert.Equal(t, specOfKind(deployed, "StatefulSet"), specOfKind(s.fallBack(), "StatefulSet"))
}

func TestTheDeprecatedSourcePrunesAndReportsEvents(t *testing.T) {
	s := newNamespace(t).startWith("")
	s.kind = deprecatedSource(s)
	require.NoError(t, s.rollOut())
	s.edit("shop", "second")
	require.NoError(t, s.rollOut())
	current := s.mounted(s.status.UpdateRevision)
	require.Equal(t, current, s.stored())
	for ref := range current {
		s.putOther(s.find(ref), replacements["without metadata"])
	}
	require.NoError(t, s.reconcile())
	for ref := range current {
		assert.Contains(t, fmt.Sprint(s.events), ref.String())
	}
}

func TestTheDeprecatedStagerAdvancesARollout(t *testing.T) {
	s := newNamespace(t).startWith("")
	stager := datapowerservice.NewValues(s.config).WithStore(s.api, s.api, s.api).Stager()
	checkThatABusyServiceAdvances(t, s.namespace, func(in values.Staging) (*unstructured.Unstructured, error) {
		require.NoError(t, stager.Load(t.Context(), in))
		return stager.Advance(t.Context(), in)
	})
}

func TestTheDeprecatedSourceRestoresAGeneratedSecret(t *testing.T) {
	n, generated := withGenerated(t, "")
	const lost = "gw-a-b-password"
	_, err := n.lose(lost)
	require.NoError(t, err)
	n.kind = deprecatedSource(n.startWith(""))
	restored, err := n.begin().Restore(t.Context(), []string{lost})
	require.NoError(t, err)
	assert.Equal(t, secrets{lost: generated[lost]}, restored)
}

func TestValuesWithoutAStoreHaveTheirWatches(t *testing.T) {
	assert.Len(t, datapowerservice.Values{}.Watches(), 4)
}

func TestValuesWithoutAStoreAreThoseOfAPreview(t *testing.T) {
	cr := service(t, everything)
	want, err := datapowerservice.Values{}.Preview(t.Context(), cr, complete())
	require.NoError(t, err)
	got, err := datapowerservice.Values{}.Values(t.Context(), cr, complete())
	require.NoError(t, err)
	assert.Equal(t, want, got)
}
