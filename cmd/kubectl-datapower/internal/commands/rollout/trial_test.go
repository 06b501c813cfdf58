// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// revisionWith returns a revision with a version of a ConfigMap and of a Secret.
func revisionWith(script, password string) rolloutrecord.Revision {
	return rolloutrecord.Revision{
		Name: "gw-" + script + password, Hash: script + password, Spec: []byte(`{"version": "10.6.0.1"}`),
		ConfigMaps: map[string]string{"scripts": script}, Secrets: map[string]string{"admin": password},
	}
}

// moment is a state of the operator. A ConfigMap differs from the status if isOutdated is true.
type moment struct {
	stable, desired rolloutrecord.Revision
	isOutdated      bool
}

func (m moment) writeTo(t *testing.T, u *Terminal) {
	data, err := rolloutrecord.Record{Stable: &m.stable, Desired: m.desired}.Encode()
	require.NoError(t, err)
	require.NoError(t, u.Objects.Update(t.Context(), &corev1.ConfigMap{
		Namespace: "prod", Name: revision.RecordName("gw"), BinaryData: map[string][]byte{rolloutrecord.RecordKey: data},
	}))
	s := ServiceOf(t, u)
	s.Status.ObservedVersions = map[string]string{"ConfigMap/scripts": ""}
	if m.isOutdated {
		s.Status.ObservedVersions["ConfigMap/scripts"] = "1"
	}
	s.Status.Conditions[0].Status = metav1.ConditionFalse
	require.NoError(t, u.Objects.Update(t.Context(), s))
}

func TestAWatchFailsOnlyIfTheEditThatItHasSeenIsTakenBack(t *testing.T) {
	first, edit, later := revisionWith("a", "1"), revisionWith("b", "1"), revisionWith("c", "1")
	renewed, renewedEdit := revisionWith("a", "2"), revisionWith("b", "2")
	onTrial := moment{stable: first, desired: edit}
	at := func(stable, desired rolloutrecord.Revision) moment { return moment{stable: stable, desired: desired} }
	for name, c := range map[string]struct {
		moments []moment
		want    error
	}{
		"a promotion":                {[]moment{onTrial, at(edit, edit)}, nil},
		"an undo":                    {[]moment{onTrial, at(first, first)}, ErrTakenBack},
		"an undo after a renewal":    {[]moment{onTrial, at(first, renewedEdit), at(first, renewed)}, ErrTakenBack},
		"a finished undo":            {[]moment{onTrial, at(renewed, renewed)}, ErrTakenBack},
		"a return before the end":    {[]moment{onTrial, at(edit, edit), at(edit, first)}, ErrTakenBack},
		"an undo of a later edit":    {[]moment{onTrial, at(first, later), at(first, first)}, ErrTakenBack},
		"a renewal":                  {[]moment{onTrial, at(first, renewedEdit), at(renewedEdit, renewedEdit)}, nil},
		"a later edit":               {[]moment{onTrial, at(first, later), at(later, later)}, nil},
		"a renewal that is reverted": {[]moment{at(first, renewed), at(first, first)}, nil},
		"an undo before the watch":   {[]moment{{first, edit, true}, at(first, first)}, nil},
	} {
		synctest.Test(t, func(t *testing.T) {
			record := &corev1.ConfigMap{Namespace: "prod", Name: revision.RecordName("gw")}
			set := StatefulSet("gw-2", appsv1.RollingUpdateStatefulSetStrategyType)
			u := newTerminal(t, Running(2, "False"), set, record)
			c.moments[0].writeTo(t, u)
			ended := make(chan error)
			go func() { ended <- u.Run("rollout", "status", "gw", "--watch") }()
			time.Sleep(watchInterval / 2)
			for _, next := range c.moments[1:] {
				next.writeTo(t, u)
				time.Sleep(watchInterval)
			}
			s := ServiceOf(t, u)
			s.Status.Conditions[0].Status = metav1.ConditionTrue
			require.NoError(t, u.Objects.Update(t.Context(), s))
			assert.ErrorIs(t, <-ended, c.want, name)
		})
	}
}
