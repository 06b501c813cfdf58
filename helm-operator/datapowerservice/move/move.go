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
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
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
	// secrets has the obstacles that the generated Secrets have.
	secrets []Obstacle
	writes  []Write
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

// target returns the name and the namespace flag for a command.
func (m *Move) target() string { return m.service.Name + " -n " + m.service.Namespace }

// patchCommand returns the command that merges fields into the spec.
func (m *Move) patchCommand(fields any) string {
	return fmt.Sprintf(`kubectl patch dp %s --type=merge -p '{"spec":%s}'`, m.target(), pasteableJSON(fields))
}

// samples returns the old pods. Without any, it returns the first pod that the old StatefulSet would create.
func (m *Move) samples() []corev1.Pod {
	if len(m.old.Pods) > 0 || m.old.Set == nil {
		return m.old.Pods
	}
	return []corev1.Pod{*successor.PodOf(m.old.Set, 0)}
}

// gatewayOf returns the gateway's container. It is empty for a pod without one.
func gatewayOf(pod corev1.PodSpec) corev1.Container {
	isGateway := func(c corev1.Container) bool { return c.Name == datapower.ContainerName }
	if at := slices.IndexFunc(pod.Containers, isGateway); at >= 0 {
		return pod.Containers[at]
	}
	return corev1.Container{}
}

// After returns a reader that shows the cluster with the new Secrets and the marks of the PVCs.
func (m *Move) After() client.Reader { return afterWrites{m.cluster, m.writes} }

type afterWrites struct {
	client.Reader
	writes []Write
}

// Get implements [client.Reader].
func (a afterWrites) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	written := a.written(into.GetObjectKind().GroupVersionKind().Kind, key.Name)
	if written == nil {
		return a.Reader.Get(ctx, key, into, opts...)
	}
	encoded, err := json.Marshal(written)
	if err != nil {
		return fmt.Errorf("encode %s: %w", key, err)
	}
	return json.Unmarshal(encoded, into)
}

// List implements [client.Reader]. Only labels differ from the live list.
func (a afterWrites) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	_, isTyped := into.(*corev1.PersistentVolumeClaimList)
	hasClaims := isTyped || into.GetObjectKind().GroupVersionKind().Kind == claimKind+"List"
	isUnstructured := into.GetObjectKind().GroupVersionKind().Kind == claimKind
	if err := a.Reader.List(ctx, into, opts...); err != nil || (!hasClaims && !isUnstructured) {
		return err
	}
	items, err := meta.ExtractList(into.DeepCopyObject()) // The live items may be shared.
	if err != nil {
		return fmt.Errorf("list the PVCs: %w", err)
	}
	for _, item := range items {
		a.relabel(item)
	}
	return meta.SetList(into, items)
}

func (a afterWrites) relabel(item runtime.Object) {
	if claim, isObject := item.(metav1.Object); isObject {
		if written := a.written(claimKind, claim.GetName()); written != nil {
			claim.SetLabels(written.GetLabels())
		}
	}
}

func (a afterWrites) written(kind, name string) client.Object {
	for _, write := range a.writes {
		if write.After.GetObjectKind().GroupVersionKind().Kind == kind && write.After.GetName() == name {
			return write.After
		}
	}
	return nil
}
