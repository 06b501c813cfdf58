// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

const (
	// frameInterval is the time between two frames, and so the shortest time between two readings.
	frameInterval = 250 * time.Millisecond
	// pollInterval is the time between two readings while a watch or a reading fails.
	pollInterval = 2 * time.Second
	// resyncInterval is the longest time between two readings. It also limits one reading.
	resyncInterval = 20 * time.Second
)

// follow shows a service until the context ends. Only the first reading and a deleted service are errors.
func follow(ctx context.Context, c cli.Clients, name string, show func(Screen, error)) error {
	screen, err := readState(ctx, c, name)
	if err != nil {
		return err
	}
	screen.offerEvidence(ctx, c)
	var watches sync.WaitGroup
	defer watches.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changed, byName := &atomic.Bool{}, client.MatchingFields{"metadata.name": name}
	watches.Go(func() { notify(ctx, c, changed, &v1beta3.DataPowerServiceList{}, byName) })
	watches.Go(func() { notify(ctx, c, changed, &v1beta2.DataPowerMonitorList{}, byName) })
	watches.Go(func() { notify(ctx, c, changed, &corev1.ServiceList{}, byName) })
	watches.Go(func() {
		notify(ctx, c, changed, &corev1.PodList{}, client.MatchingLabels{datapower.ServiceLabel: name})
	})
	for readAt := time.Now(); ctx.Err() == nil; time.Sleep(frameInterval) {
		mustRetry := err != nil && time.Since(readAt) > pollInterval
		if changed.Swap(false) || mustRetry || time.Since(readAt) > resyncInterval {
			screen, err = reread(ctx, c, screen)
			readAt = time.Now()
		}
		if apierrors.IsNotFound(err) {
			return err
		} else if ctx.Err() == nil {
			show(screen, err)
		}
	}
	return nil
}

// reread returns the previous screen together with an error.
func reread(ctx context.Context, c cli.Clients, previous Screen) (Screen, error) {
	ctx, cancel := context.WithTimeout(ctx, resyncInterval)
	defer cancel()
	screen, err := readState(ctx, c, previous.Service.Name)
	if err != nil {
		return previous, err
	}
	screen.offerEvidence(ctx, c)
	return screen, nil
}

// notify sets changed at each event of a watch. While the watch is lost or forbidden, it does so at intervals.
func notify(ctx context.Context, c cli.Clients, changed *atomic.Bool, list client.ObjectList, only client.ListOption) {
	watcher, mayWatch := c.Objects.(client.WithWatch)
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		defer changed.Store(true)
		if !mayWatch {
			return
		}
		events, err := watcher.Watch(ctx, list, client.InNamespace(c.Namespace), only)
		if err != nil {
			mayWatch = !apierrors.IsForbidden(err)
			return
		}
		defer context.AfterFunc(ctx, events.Stop)()
		for range events.ResultChan() {
			changed.Store(true)
		}
	}, pollInterval)
}
