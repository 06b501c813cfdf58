// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// changeNode carries out the loss or the return of the node of pod 0.
func (s *system) changeNode(kind histories.Kind) {
	p := s.pods[0]
	if p == nil {
		return
	}
	p.isLost = kind == histories.LoseNode
	if p.isLost {
		p.isReady = false
		p.setCondition(corev1.PodReady, false)
		s.checker.PodReady(0, false)
	}
}

func (s *system) hasLostNode() bool { return s.pods[0] != nil && s.pods[0].isLost }

// The openings end the loss of a node after one change. Here the loss lasts through all events of a history.
func TestNoEventTakesTheLastGatewayWhileANodeIsLost(t *testing.T) {
	for seed := range *count {
		h := histories.Generate(*first + seed)
		h.Shape = histories.Shape{Replicas: 2, Exposed: h.Shape.Exposed, Held: h.Shape.Held}
		h.Events = slices.Insert(h.Events, 0, histories.Event{Kind: histories.LoseNode, Wait: histories.UntilQuiet})
		require.Empty(t, run(t, h, *first+seed).report(), "-first-seed=%d -history='%s'", *first+seed, h)
	}
}
