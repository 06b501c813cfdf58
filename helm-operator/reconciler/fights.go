// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

const (
	// fightReverts is how often the operator reverts a manager's change of a field before it warns.
	fightReverts = 3
	// fightMemory is how long a revert counts. Downscalers write as rarely as every five or ten minutes.
	fightMemory = 15 * time.Minute
	// maxFights bounds the fields that are remembered for one resource, and maxFightWarnings those in its status.
	maxFights, maxFightWarnings = 20, 3
	// maxPointer bounds the pointer of a remembered field, in bytes.
	maxPointer = 256
)

// fights counts how often the operator has reverted the same change of another field manager.
type fights struct {
	// rules is the annotation ignore-drift under which the reverts were counted.
	rules   string
	reverts map[contestedField]reverts
}

type contestedField struct {
	object apply.Ref
	apply.Conflict
}

type reverts struct {
	count int
	last  time.Time
}

// expire forgets old reverts. It forgets all of them when the user has changed the rules, as the warning advises.
func (f *fights) expire(rules string, now time.Time) {
	maps.DeleteFunc(f.reverts, func(_ contestedField, r reverts) bool {
		return rules != f.rules || now.Sub(r.last) >= fightMemory
	})
	f.rules = rules
}

// count notes the fields that a repair has reverted, and reports whether one of them has become a fight.
func (f *fights) count(change apply.Change, now time.Time) (isFight bool) {
	for _, conflict := range change.Conflicts {
		conflict.Pointer = text.Cut(conflict.Pointer, maxPointer)
		field := contestedField{change.Ref, conflict}
		before, isKnown := f.reverts[field]
		if !isKnown && len(f.reverts) >= maxFights {
			continue
		}
		if f.reverts == nil {
			f.reverts = map[contestedField]reverts{}
		}
		f.reverts[field] = reverts{count: before.count + 1, last: now}
		isFight = isFight || f.reverts[field].count >= fightReverts
	}
	return isFight
}

// warnings describes the fights in a stable order. kind is the kind of the custom resource.
func (f *fights) warnings(kind string) []string {
	var all []string
	for field, r := range f.reverts {
		if r.count >= fightReverts {
			all = append(all, fmt.Sprintf("field manager %q keeps changing %s of %s, and the operator reverts it: %s",
				field.Manager, field.Pointer, field.object, field.remedy(kind)))
		}
	}
	slices.Sort(all)
	return all[:min(len(all), maxFightWarnings)]
}

func (c contestedField) remedy(kind string) string {
	if c.Enforced {
		return "stop that program, because the operator needs this field"
	}
	first := "stop that program"
	if c.Pointer == "/spec/replicas" {
		first = "let the autoscaler target the " + kind
	}
	return fmt.Sprintf("%s, or add %s:%s to the annotation %s; with that rule, your own later edits of the field "+
		"have no effect", first, c.object.Kind, c.Pointer, operating.IgnoreDriftAnnotation)
}

// untilNextEnd returns the time until a warning expires, or 0 if there is none.
func (f *fights) untilNextEnd(now time.Time) (wait time.Duration) {
	for _, r := range f.reverts {
		if r.count >= fightReverts {
			wait = delay.Soonest(wait, max(time.Second, fightMemory-now.Sub(r.last)))
		}
	}
	return wait
}
