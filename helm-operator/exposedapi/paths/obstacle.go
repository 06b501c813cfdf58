// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Obstacle is the reason why the route for "/" cannot mask a shared path. Such a route must be closed.
type Obstacle struct {
	// Path is the first path that cannot be masked, and Rival is the route because of which that path is shared.
	Path  string
	Rival oda.Key
	// IsRewritten is true if the user rewrites the path of the rule. Otherwise the mask would be too long.
	IsRewritten bool
}

// barrier closes a deployed route for "/". Istio ignores all rules after a rule for all paths, so the user's rules and
// the refusals can stay behind the barrier. They work again as soon as the obstacle is gone.
var barrier = respond(matchFields([]oda.Match{{Path: "/"}}), http.StatusServiceUnavailable).with("name", "cannot-mask")

func (r rule) isBarrier() bool { return r.equals(barrier) }

// BarrierOf returns the reason why a correction has closed the deployed route of an API, or nil.
func (d *Directory) BarrierOf(key oda.Key) *Obstacle {
	d.mu.Lock()
	defer d.mu.Unlock()
	deployed := d.virtualServiceOf(key)
	if !slices.ContainsFunc(deployed.rules, rule.isBarrier) {
		return nil
	}
	return d.obstacleIn(deployed)
}

// obstacleIn returns the reason why a correction must close a VirtualService, or nil. The caller holds the lock.
func (d *Directory) obstacleIn(s virtualService) *Obstacle {
	_, obstacle := d.restrict(slices.Clone(s.rules), s.asOuter())
	return obstacle
}

// Obstacles returns the obstacle of each open API for "/" that a deployment or a correction must close.
func (d *Directory) Obstacles() map[oda.Key]Obstacle {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.decideOnce()
	found := map[oda.Key]Obstacle{}
	for key, a := range d.apis {
		if a.Path != "/" || a.isPrivate() {
			continue
		}
		if obstacle := cmp.Or(a.place.Obstacle, d.obstacleIn(d.virtualServiceOf(key))); obstacle != nil {
			found[key] = *obstacle
		}
	}
	return found
}
