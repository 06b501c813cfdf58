// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// tracingKind is a kind and its run. It notes the calls of one reconcile.
type tracingKind struct {
	kind.Plain
	calls     []string
	invalid   error
	fallbacks []kind.Fallback
	watches   []kind.Watch
}

type object = *unstructured.Unstructured

func (k *tracingKind) note(call string) error {
	k.calls = append(k.calls, call)
	return nil
}

func (k *tracingKind) Begin(object, kind.Cluster) kind.Run { return k }
func (k *tracingKind) Watches() []kind.Watch               { return k.watches }
func (*tracingKind) HasFallbacks() bool                    { return true }
func (*tracingKind) KeptKinds() []schema.GroupKind         { return []schema.GroupKind{{Kind: "Service"}} }
func (*tracingKind) ConditionTypes() []string              { return []string{"Ready"} }

func (k *tracingKind) Forget(types.NamespacedName)               { _ = k.note("Forget") }
func (k *tracingKind) Validate(object) error                     { return errors.Join(k.note("Validate"), k.invalid) }
func (k *tracingKind) ValidateRecorded(map[string]any) error     { return k.note("ValidateRecorded") }
func (k *tracingKind) BeforeApply(context.Context, object) error { return k.note("BeforeApply") }
func (k *tracingKind) Load(context.Context, kind.Staging) error  { return k.note("Load") }
func (k *tracingKind) UpdateMetadata(context.Context, kind.View) error {
	return k.note("UpdateMetadata")
}
func (k *tracingKind) AddMetadata(metav1.Object) error                  { return k.note("AddMetadata") }
func (k *tracingKind) Values(context.Context) (map[string]any, error)   { return nil, k.note("Values") }
func (k *tracingKind) Write(context.Context, kind.ExistenceCheck) error { return k.note("Write") }

func (k *tracingKind) Generated(object) ([]kind.GeneratedSecret, error) {
	return []kind.GeneratedSecret{{Name: "password", Key: "password"}}, k.note("Generated")
}

func (k *tracingKind) RequiredKinds(object) ([]kind.RequiredKind, error) {
	return nil, k.note("RequiredKinds")
}

func (k *tracingKind) BeforeDelete(context.Context, object) (bool, error) {
	return true, k.note("BeforeDelete")
}

func (k *tracingKind) Restore(context.Context, []string) (map[string]map[string][]byte, error) {
	return nil, k.note("Restore")
}

func (k *tracingKind) IsRecorded(context.Context, kind.Staging) (bool, error) {
	return true, k.note("IsRecorded")
}

func (k *tracingKind) Stage(_ context.Context, _ kind.Staging, rendered []object) ([]object, kind.Commit, error) {
	return rendered, func(context.Context) error { return k.note("commit") }, k.note("Stage")
}

func (k *tracingKind) Fallbacks(context.Context, kind.Staging) ([]kind.Fallback, error) {
	return k.fallbacks, k.note("Fallbacks")
}

func (k *tracingKind) Repair(_ context.Context, deployed map[string]any) (kind.Run, error) {
	deployed["host"] = "revised"
	return furtherRun{name: "Repair", of: k}, k.note("Repair")
}

func (k *tracingKind) NextStep(context.Context, kind.Staging) (kind.Step, error) {
	return kind.Step{}, k.note("NextStep")
}

func (k *tracingKind) Prune(context.Context, kind.ExistenceCheck, bool) ([]kind.Event, error) {
	return []kind.Event{{Type: "Normal", Reason: "Stored", Note: "the store has an event"}}, k.note("Prune")
}

func (k *tracingKind) Finish() []string {
	_ = k.note("Finish")
	return nil
}

func (k *tracingKind) Report(context.Context, kind.View) (kind.Report, error) {
	ready := metav1.Condition{Type: "Ready", Status: metav1.ConditionTrue, Reason: "Reported"}
	return kind.Report{Conditions: []metav1.Condition{ready}}, k.note("Report")
}

// furtherRun is the run of a repair or of a fallback.
type furtherRun struct {
	kind.PlainRun
	name string
	of   *tracingKind
}

func (r furtherRun) Values(context.Context) (map[string]any, error) {
	return nil, r.of.note(r.name + ".Values")
}

func (r furtherRun) Stage(_ context.Context, _ kind.Staging, rendered []object) ([]object, kind.Commit, error) {
	return rendered, nil, r.of.note(r.name + ".Stage")
}

func TestTheStepsOfAKindAreCalledInTheirOrder(t *testing.T) {
	const (
		begin = "Load UpdateMetadata BeforeApply Generated "
		end   = " NextStep Prune Finish Report"
	)
	runInstalled(t, "all steps", func(t *testing.T, f *fixture) {
		k := &tracingKind{}
		f.start(k)
		calls := func() string {
			k.calls = nil
			f.reconcile()
			return strings.Join(k.calls, " ")
		}

		f.edit(demoKind, "host", "new")
		assert.Equal(t, begin+"Restore AddMetadata Validate Values RequiredKinds IsRecorded Stage Write commit "+
			"AddMetadata"+end, calls(), "an upgrade")
		assert.Equal(t, "new", f.host())
		assert.Equal(t, "True/Reported", f.condition("Ready"))
		assert.Contains(t, f.takeEvents(), "Normal Stored the store has an event")
		assert.Equal(t, begin+"Values RequiredKinds IsRecorded Write"+end, calls(), "no change")

		k.invalid = &kind.BlockedError{Reason: datapower.ReasonValuesError, Message: "the host is invalid"}
		f.edit(demoKind, "host", "invalid")
		require.NoError(t, f.server.Delete(t.Context(), f.get(serviceKind)))
		time.Sleep(time.Minute) // Until then, the missing Service could be the lag of the cache.
		assert.Equal(t, begin+"Validate IsRecorded Fallbacks Repair Repair.Stage"+end, calls(), "a repair")
		assert.Equal(t, "revised", f.host())

		k.fallbacks = []kind.Fallback{{Resource: demo("old", 2), Run: furtherRun{name: "Fallback", of: k}}}
		assert.Equal(t, begin+"Validate IsRecorded Fallbacks Fallback.Values ValidateRecorded Fallback.Stage"+end,
			calls(), "a fallback")
		assert.EqualValues(t, 2, f.replicas())

		f.annotate(datapower.HibernateAnnotation)
		assert.Equal(t, "Load UpdateMetadata BeforeDelete Prune Finish Report", calls(), "hibernation")
		assert.Equal(t, "old", f.host(), "the Service is of a kept kind")

		f.annotate(datapower.PauseAnnotation)
		assert.Equal(t, "Finish Report", calls(), "a pause")

		require.NoError(t, f.server.Delete(t.Context(), f.get(demoKind)))
		assert.Equal(t, "Forget", calls(), "a deletion")
	})
}

func TestAPlainKindIsDeployedAndHibernates(t *testing.T) {
	runInstalled(t, "plain", func(t *testing.T, f *fixture) {
		f.start(kind.Plain{})
		f.edit(demoKind, "host", "new")
		f.reconcile()
		assert.Equal(t, "new", f.host())
		f.requireIdle()

		f.annotate(datapower.HibernateAnnotation)
		f.reconcile()
		assert.Equal(t, "False/Hibernated", f.condition("Deployed"))
	})
}

func TestAKindReportsOnlyAfterItsRequiredWatchesAreListed(t *testing.T) {
	runInstalled(t, "unlisted", func(t *testing.T, f *fixture) {
		// The objects are never listed, because the fixture starts no controller.
		k := &tracingKind{watches: []kind.Watch{{Object: newObject(serviceKind, nil), Required: true}}}
		f.start(k)
		hasProgress := func() bool {
			conditions := f.engine.statusWriter.Read(f.get(demoKind)).Conditions
			return slices.ContainsFunc(conditions, func(c metav1.Condition) bool {
				return slices.Contains(status.ProgressTypes, c.Type)
			})
		}
		require.Equal(t, waitingRetry, f.reconcile())
		require.True(t, hasProgress())

		f.annotate(datapower.HibernateAnnotation)
		f.reconcile()
		require.Equal(t, "False/Hibernated", f.condition("Deployed"))
		assert.Equal(t, waitingRetry, f.reconcile(), "the reconcile is repeated")
		assert.True(t, hasProgress(), "the progress condition stays")
		assert.NotContains(t, k.calls, "Report")
	})
}
