// SPDX-License-Identifier: Apache-2.0

// Package errorlog finds the failed transactions of clients in the logs of gateways. No known status provider counts
// them without configuration. A log can have secrets, so only times leave this package.
package errorlog

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/evidencekeeper"
)

const (
	// tailLines bounds the cost of a busy log. The option sinceTime would not show that a rotation has removed lines.
	tailLines = 5000
	// readTimeout limits the time for all logs of a count.
	readTimeout = 3 * time.Second
	// clockTolerance is the largest distance between a response to the gate and the line that belongs to it.
	clockTolerance = 2 * time.Second
	// ownMemory is how long the gate's own errors are remembered. A count includes them within about a minute.
	ownMemory = 3 * gate.SoakPause
)

// Reader reads the logs of gateways. A nil Reader can read no log.
type Reader struct {
	OpenLog evidencekeeper.OpenLog
	Log     logr.Logger

	mutex sync.Mutex
	// own has the errors that the gate's requests have got lately, with the oldest first.
	own []ownError
}

type ownError struct {
	pod types.UID
	at  time.Time
}

// NoteOwnError records that a gateway has just responded to a request of the gate with an error.
func (r *Reader) NoteOwnError(pod *corev1.Pod, now time.Time) {
	if r == nil {
		return
	}
	r.mutex.Lock()
	defer r.mutex.Unlock()
	for len(r.own) > 0 && now.Sub(r.own[0].at) > ownMemory {
		r.own = r.own[1:]
	}
	r.own = append(r.own, ownError{pod.UID, now})
}

// Read returns the log of each pod, with the errors from a time on.
func (r *Reader) Read(ctx context.Context, pods []*corev1.Pod, from time.Time) []gate.Log {
	logs := make([]gate.Log, len(pods))
	if r == nil {
		return logs
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	var group sync.WaitGroup
	for i, pod := range pods {
		group.Go(func() {
			log, err := r.read(ctx, pod, from)
			if err != nil {
				r.Log.Info("Failed to read the log of a gateway during a soak", "Pod.Name", pod.Name,
					"Pod.Namespace", pod.Namespace, "error", text.OneLine(err.Error(), text.MaxNote))
			}
			logs[i] = r.withoutOwnErrors(log, pod, from)
		})
	}
	group.Wait()
	return logs
}

func (r *Reader) read(ctx context.Context, pod *corev1.Pod, from time.Time) (gate.Log, error) {
	options := &corev1.PodLogOptions{
		Container: datapower.ContainerName, TailLines: new(int64(tailLines)), Timestamps: true,
	}
	stream, err := r.OpenLog(ctx, pod, options)
	if err != nil {
		return gate.Log{}, err
	}
	defer stream.Close()
	return Parse(stream, from)
}

// withoutOwnErrors removes one transaction for each error of the gate's requests, if the log has one at that time. A
// gateway does not log each such response, and behind a mesh all clients have the same address.
func (r *Reader) withoutOwnErrors(log gate.Log, pod *corev1.Pod, from time.Time) gate.Log {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	for _, own := range r.own {
		if own.pod != pod.UID || own.at.Before(from) {
			continue
		}
		at := slices.IndexFunc(log.Errors, func(logged gate.LoggedError) bool {
			return logged.At.Sub(own.at).Abs() <= clockTolerance
		})
		if at >= 0 {
			log.Errors = slices.Delete(log.Errors, at, at+1)
		}
	}
	return log
}
