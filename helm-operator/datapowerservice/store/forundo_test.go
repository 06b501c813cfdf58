// SPDX-License-Identifier: Apache-2.0

package store

import (
	"testing"

	"github.com/stretchr/testify/assert"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestTheCopiesForUndoGiveWayOnlyIfAnUnfinishedChangeFillsTheQuota(t *testing.T) {
	revisionOf := func(name string) rolloutrecord.Revision {
		volume := `{"name":"inputs","configMap":{"name":"gw-rev-` + name + `"}}`
		revision := rolloutrecord.NewRevision([]byte(`{"spec":{"volumes":[` + volume + `]}}`))
		revision.Name = name
		revision.Spec = []byte("{}")
		revision.ConfigMaps = map[string]string{}
		return revision
	}
	previous := revisionOf("aaaaaaaaaaaaaaaa")
	stable := revisionOf("bbbbbbbbbbbbbbbb")
	other := revisionOf("cccccccccccccccc")
	edit := revisionOf("dddddddddddddddd")
	edit.Spec = []byte(`{"image":"other"}`)
	older := []rolloutrecord.Revision{other}
	for name, c := range map[string]struct {
		record   rolloutrecord.Record
		givesWay bool
	}{
		"a complete rollout":    {rolloutrecord.Record{Desired: stable}, false},
		"an unverified edit":    {rolloutrecord.Record{Desired: edit}, true},
		"an unverified renewal": {rolloutrecord.Record{Desired: other}, true},
		"a promoted renewal":    {rolloutrecord.Record{Desired: stable, Superseded: older}, true},
		"a waiting site change": {rolloutrecord.Record{Desired: other, Place: rolloutstate.PlaceAwaited}, true},
	} {
		c.record.Stable = &stable
		c.record.Previous = &previous
		l := workload{set: &appsv1.StatefulSet{}, record: c.record}
		w := revisionWriter{Store: &Store{}}
		w.owner.Name = "gw"
		assert.Len(t, w.forUndo(l), 1, name)
		w.lacksRoom = true
		assert.Equal(t, c.givesWay, len(w.forUndo(l)) == 0, name)
	}
}
