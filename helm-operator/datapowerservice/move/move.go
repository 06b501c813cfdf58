// SPDX-License-Identifier: Apache-2.0

// Package move compares a service that another operator has deployed with what this operator would make of it. It
// finds the obstacles of the move, and the writes that must precede it. The package itself only reads.
//
// A move keeps the firmware, the generated Secrets, the volumes and the number of gateways. [Prepare] finds the writes
// that keep the Secrets and the volumes. The operator's own steps then run on the cluster as [Move.After] shows it, and
// [Move.Compare] judges their result. obstacles.go has the list of all checks.
package move

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// Obstacle is a reason why a service must not move yet.
type Obstacle struct {
	Cause string
	// Remedy has one or more lines. A command ends its line.
	Remedy string
	// ID is empty unless a user may accept the obstacle.
	ID string
}

// Write is a change that must precede the move. It harms no old gateway.
type Write struct {
	// Before is nil for a new object.
	Before, After client.Object
	// Done is a sentence for the user.
	Done string
}

// Result is the outcome of the comparison.
type Result struct {
	Obstacles []Obstacle
	// Notes name the effects of the move that lose nothing.
	Notes  []string
	Writes []Write
}

// Move is a service before its move.
type Move struct {
	// service has the effective spec.
	service *v1beta3.DataPowerService
	old     foreign.Gateways
	cluster client.Reader
	// claims are the PVCs of the namespace.
	claims []corev1.PersistentVolumeClaim
	// secretObstacles and secretNotes are about the generated Secrets.
	secretObstacles []Obstacle
	secretNotes     []string
	writes          []Write
}

// Prepare reads the Secrets and the PVCs that the other operator has left. service has the effective spec.
func Prepare(
	ctx context.Context, cluster client.Reader, service *v1beta3.DataPowerService, old foreign.Gateways,
) (*Move, error) {
	m := &Move{service: service, old: old, cluster: cluster}
	if err := m.keepVolumes(ctx); err != nil {
		return nil, err
	}
	return m, m.keepSecrets(ctx)
}

// samples returns the old pods. Without any, it returns the first pod that the old StatefulSet would create.
func (m *Move) samples() []corev1.Pod {
	if len(m.old.Pods) > 0 || m.old.Set == nil {
		return m.old.Pods
	}
	return []corev1.Pod{*successor.PodOf(m.old.Set, 0)}
}
