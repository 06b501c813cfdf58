// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

var (
	errDenied = apierrors.NewBadRequest("a policy denies the object")
	errOutage = apierrors.NewServiceUnavailable("a webhook is down")
)

// failChange changes both objects in the spec, and makes one request fail.
func (f *fixture) failChange(request string, cause error) {
	f.edit(demoKind, "host", "new")
	f.edit(demoKind, "replicas", int64(2))
	f.server.faults[request] = cause
}

func (f *fixture) invalidate() {
	f.edit(demoKind, "host", "invalid")
	f.invalid = &kind.BlockedError{Reason: datapower.ReasonValuesError, Message: "the host is invalid"}
}

func fallbackTo(host string, replicas int64) kind.Fallback {
	return kind.Fallback{Resource: demo(host, replicas), Run: recordedRun{}}
}

// recordedRun has other values than the present run, so that a fallback has a digest of its own.
type recordedRun struct{ kind.PlainRun }

func (recordedRun) Values(context.Context) (map[string]any, error) { return map[string]any{}, nil }

func TestARefusalIsReportedAndAnyOtherErrorIsReturned(t *testing.T) {
	for name, c := range map[string]struct {
		cause, returned error
		requeue         time.Duration
		deployed        string
	}{
		"a denied object":  {errDenied, nil, backoff(1), "False/" + datapower.ReasonUpgradeError},
		"a foreign object": {apply.ErrForeign, nil, backoff(1), "False/" + datapower.ReasonUpgradeError},
		"an unlisted kind": {render.ErrUnsupported, nil, backoff(1), "False/" + datapower.ReasonUpgradeError},
		"a former owner":   {apply.ErrFormerOwner, nil, waitingRetry, "False/" + datapower.ReasonWaitingForDeletion},
		"an outage":        {errOutage, errOutage, 0, "True/" + datapower.ReasonUpToDate},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			f.failChange("check Deployment", c.cause)
			requeue, err := f.tryReconcile()
			require.ErrorIs(t, err, c.returned)
			assert.Equal(t, c.requeue, requeue)
			assert.Equal(t, c.deployed, f.condition(datapower.ConditionDeployed))
			assert.Equal(t, "old", f.host(), "a failed check changes no object")
		})
	}
}

func TestARefusedChangeWaitsForItsBackoffOrForAnotherChange(t *testing.T) {
	for name, endWait := range map[string]func(*fixture){
		"the backoff ends": func(*fixture) { time.Sleep(backoff(1)) },
		"the spec changes": func(f *fixture) { f.edit(demoKind, "replicas", int64(3)) },
		"the object is deleted": func(f *fixture) {
			require.NoError(f.t, f.server.Delete(f.t.Context(), f.get(workloadKind)))
		},
	} {
		for _, request := range []string{"check Deployment", "write Deployment"} {
			runInstalled(t, name+" after "+request, func(t *testing.T, f *fixture) {
				f.failChange(request, errDenied)
				f.reconcile()
				clear(f.server.faults)
				f.requireIdle()
				assert.Equal(t, "True/"+datapower.ReasonUpgradeError, f.condition(datapower.ConditionReleaseFailed))

				endWait(f)
				f.reconcile()
				assert.Equal(t, specOf(f.get(demoKind))["replicas"], f.replicas())
				assert.Equal(t, "False/"+datapower.ReasonUpToDate, f.condition(datapower.ConditionReleaseFailed))
			})
		}
	}
}

func TestTheDeployedSpecIsDeployedAgainWhenTheObjectsOrTheRecordMayDiffer(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"an object has drifted": func(f *fixture) { f.edit(serviceKind, "externalName", "edited") },
		"the record is stale":   func(f *fixture) { f.rollout.isStale = true },
		"a change is reverted after a write with an unknown result": func(f *fixture) {
			f.failChange("write Service", errOutage)
			_, err := f.tryReconcile()
			require.ErrorIs(f.t, err, errOutage)
			f.edit(demoKind, "host", "old")
			f.edit(demoKind, "replicas", int64(1))
		},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			prepare(f)
			f.reconcile()
			assert.Equal(t, 1, f.rollout.deployments)
			assert.Equal(t, "old", f.host())
		})
	}
}

func TestAResourceStaysOperableWhileItsSpecCannotBeDeployed(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"invalid": (*fixture).invalidate,
		"refused": func(f *fixture) { f.failChange("check Service", errDenied) },
	} {
		runInstalled(t, "the best fallback replaces a spec that is "+name, func(t *testing.T, f *fixture) {
			f.fallbacks = []kind.Fallback{fallbackTo("old", 2), fallbackTo("old", 3)}
			prepare(f)
			f.reconcile()
			assert.Equal(t, "old", f.host())
			assert.EqualValues(t, 2, f.replicas())
			assert.Contains(t, f.condition(datapower.ConditionDeployed), "False/")
			f.requireIdle()
		})
		runInstalled(t, "drift is repaired while the spec is "+name, func(t *testing.T, f *fixture) {
			prepare(f)
			f.edit(workloadKind, "replicas", int64(9))
			f.reconcile()
			assert.EqualValues(t, 1, f.replicas())
		})
	}
}

func TestAnErrorLeadsToTheFallbackOnlyIfItRepeatsBeforeAnyWrite(t *testing.T) {
	for name, c := range map[string]struct {
		request            string
		attempts, replicas int
	}{
		"one failed check":   {"check Service", 1, 1},
		"many failed checks": {"check Service", 4, 2},
		"many failed writes": {"write Service", 4, 1},
	} {
		runInstalled(t, name, func(t *testing.T, f *fixture) {
			f.fallbacks = []kind.Fallback{fallbackTo("old", 2)}
			f.failChange(c.request, errOutage)
			for range c.attempts {
				_, err := f.tryReconcile()
				require.ErrorIs(t, err, errOutage)
				time.Sleep(repeated.Delay)
			}
			assert.EqualValues(t, c.replicas, f.replicas())
		})
	}
}

func TestOneObjectThatCannotBeWrittenStopsNoOtherObject(t *testing.T) {
	for _, c := range []struct {
		request, host string
		cause         error
		replicas      int
	}{
		{"check Service", "edited", errDenied, 2}, {"write Service", "edited", errDenied, 2},
		{"check Service", "edited", errOutage, 2},
		{"check Deployment", "old", errDenied, 1}, {"write Deployment", "old", errDenied, 1},
	} {
		runInstalled(t, c.request+": "+c.cause.Error(), func(t *testing.T, f *fixture) {
			f.fallbacks, f.server.faults[c.request] = []kind.Fallback{fallbackTo("old", 2)}, c.cause
			f.edit(serviceKind, "externalName", "edited")
			f.edit(demoKind, "replicas", int64(2))
			f.restart()
			for range 4 {
				_, err := f.tryReconcile()
				require.Equal(t, apply.Refused(c.cause), err == nil, "%v", err)
				time.Sleep(repeated.Delay)
			}
			assert.Equal(t, c.host, f.host())
			assert.EqualValues(t, c.replicas, f.replicas())

			clear(f.server.faults)
			time.Sleep(time.Hour)
			f.reconcile()
			assert.Equal(t, "old", f.host())
			assert.EqualValues(t, 2, f.replicas())
			f.requireIdle()
		})
	}
}

func TestAnInvalidRecordIsNotDeployed(t *testing.T) {
	runInstalled(t, "fallback", func(t *testing.T, f *fixture) {
		f.forged = errors.New("the host is forged")
		f.fallbacks = []kind.Fallback{fallbackTo("forged", 2)}
		f.invalidate()
		f.reconcile()
		assert.Equal(t, "old", f.host())
	})
}
