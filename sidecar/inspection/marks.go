// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"context"
	"errors"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Basis says what the decision to delete a pod can rely on.
type Basis int

// The bases.
const (
	// PodsOnly means that the gateways were not inspected, or that their marks could not be written.
	PodsOnly Basis = iota
	// Recorded means that the gateways were inspected, and that their pods have the resulting marks.
	Recorded
	// NotMonitored means that the operator does not look after the peerings of the service.
	NotMonitored
)

// MayDelete returns why the pods of some gateways must not be deleted together, or "".
func (i *Inspection) MayDelete(uids ...types.UID) string {
	switch i.Basis {
	case NotMonitored:
		return ""
	case Recorded:
		return peering.MayDelete(i.Gateways, uids...)
	case PodsOnly:
	}
	for _, gw := range i.Gateways {
		if slices.Contains(uids, gw.UID) && !gw.IsDown() {
			return "pod " + gw.Name + " has not been inspected yet"
		}
	}
	return ""
}

// RecordMarks updates the marks after [Inspector.Inspect], and writes those that have changed. It returns the changes
// of primaries that it has recorded, also with an error.
func (i *Inspector) RecordMarks(ctx context.Context, found *Inspection) (recorded []peering.Succession, err error) {
	successions := peering.UpdateMarks(found.Gateways)
	// A replica's mark says that its primary has a mark, so the primaries come first. A restarted container waits until
	// its former marks are gone, so it comes last.
	var primaries, replicas, restarted []int
	for at, gw := range found.Gateways {
		stored, wasMarked := gatewaypod.MarksOf(found.Pods[at])
		isPrimary := func(mark gatewaypod.Mark) bool { return mark.Role == gatewaypod.Primary }
		switch {
		case maps.Equal(stored, gw.Marks) && !wasMarked:
		case slices.ContainsFunc(slices.Collect(maps.Values(gw.Marks)), isPrimary):
			primaries = append(primaries, at)
		case len(gw.Marks) == 0 && wasMarked:
			restarted = append(restarted, at)
		default:
			replicas = append(replicas, at)
		}
	}
	for _, at := range slices.Concat(primaries, replicas, restarted) {
		gw := found.Gateways[at]
		facts := FactsOf(found.Pods[at])
		facts.Marks = gw.Marks
		if err := i.Record(ctx, found.Pods[at], facts); err != nil {
			return recorded, err
		}
		isOthers := func(succession peering.Succession) bool { return succession.To != gw }
		recorded = append(recorded, slices.DeleteFunc(slices.Clone(successions), isOthers)...)
	}
	found.Basis = Recorded
	return recorded, nil
}

// RemoveMarks removes the marks of a service that is not monitored, because nothing keeps them up to date.
func (i *Inspector) RemoveMarks(ctx context.Context, found *Inspection) (failures error) {
	found.Basis = NotMonitored
	for at, gw := range found.Gateways {
		if len(gw.Marks) == 0 {
			continue
		}
		facts := FactsOf(found.Pods[at])
		gw.Marks = nil
		facts.Marks = nil
		failures = errors.Join(failures, i.Record(ctx, found.Pods[at], facts))
	}
	return failures
}
