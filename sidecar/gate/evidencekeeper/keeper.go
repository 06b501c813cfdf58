// SPDX-License-Identifier: Apache-2.0

// Package evidencekeeper collects the log and the responses of a canary that the rollout gate rejects. The package
// internal/rollout/evidence has the format of the Secret in which they are stored.
package evidencekeeper

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/logtail"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// The limits of the evidence. The timeouts bound the delay of a rejection.
const (
	logLines     = 200
	logBytes     = 64 << 10
	logTimeout   = 3 * time.Second
	writeTimeout = 5 * time.Second
)

// OpenLog opens the log of a pod's container.
type OpenLog func(context.Context, *corev1.Pod, *corev1.PodLogOptions) (io.ReadCloser, error)

// LogsOf opens logs through the API server.
func LogsOf(core corev1client.PodsGetter) OpenLog {
	return func(ctx context.Context, pod *corev1.Pod, options *corev1.PodLogOptions) (io.ReadCloser, error) {
		return core.Pods(pod.Namespace).GetLogs(pod.Name, options).Stream(ctx)
	}
}

// Keeper has the log and the responses of canaries. The responses stay in memory until the verdict, because a
// [gate.RequestCheck] is in an annotation that the role view can read.
type Keeper struct {
	Writer client.Writer
	// Inspector has the reader that bypasses the cache.
	Inspector *inspection.Inspector
	OpenLog   OpenLog
	Log       logr.Logger

	mutex sync.Mutex
	// rounds has the last round of each service that awaits a verdict.
	rounds map[types.NamespacedName]failedRound
}

// failedRound has the requests that a canary has failed. subject is [gate.RequestCheck.Subject].
type failedRound struct {
	subject  string
	requests []gaterequest.Exchange
}

// Remember replaces the failed requests of a service.
func (k *Keeper) Remember(service types.NamespacedName, subject string, failed []gaterequest.Exchange) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	if k.rounds == nil {
		k.rounds = map[types.NamespacedName]failedRound{}
	}
	k.rounds[service] = failedRound{subject: subject, requests: failed}
}

// Forget drops the failed requests of a service.
func (k *Keeper) Forget(service types.NamespacedName) {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	delete(k.rounds, service)
}

// failedRequests returns nil if the last round was for another canary or another policy.
func (k *Keeper) failedRequests(service types.NamespacedName, subject string) []gaterequest.Exchange {
	k.mutex.Lock()
	defer k.mutex.Unlock()
	round := k.rounds[service]
	if round.subject != subject {
		return nil
	}
	return round.requests
}

// readLog returns the end of a container's log. It may return a part of the log together with an error.
func (k *Keeper) readLog(ctx context.Context, pod *corev1.Pod, name string, previous bool) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	options := &corev1.PodLogOptions{Container: name, Previous: previous, TailLines: new(int64(logLines))}
	stream, err := k.OpenLog(ctx, pod, options)
	if err != nil {
		return "", err
	}
	defer stream.Close()
	return logtail.Bytes(stream, logBytes)
}

// failingContainer returns the container whose log explains a rejection best: one that has crashed, else the last one
// that runs without being ready, else the gateway. previous is true if the crash has ended an earlier run.
func failingContainer(pod *corev1.Pod) (name string, previous bool) {
	all := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	unready := slices.DeleteFunc(all, func(c corev1.ContainerStatus) bool { return c.Ready })
	for _, c := range unready {
		if c.State.Terminated != nil {
			return c.Name, false
		}
		if c.LastTerminationState.Terminated != nil {
			return c.Name, true
		}
	}
	for _, c := range slices.Backward(unready) { // A sidecar may be unready only because the gateway is.
		if c.State.Running != nil {
			return c.Name, false
		}
	}
	return datapower.ContainerName, false
}

// Keep stores the log and the responses of a canary that is about to be rejected. It returns no error, because the
// verdict must not depend on the evidence. A nil Keeper stores nothing.
func (k *Keeper) Keep(ctx context.Context, o gate.Observation, rejection gate.Decision) {
	if k == nil {
		return
	}
	pod := rejection.Canary
	found := evidence.Evidence{
		Time: metav1.NewTime(o.Now), Revision: o.Rollout.Name, Verdict: rejection.Verdict,
		Pod: pod.Name, PodUID: pod.UID,
		Requests: k.failedRequests(client.ObjectKeyFromObject(o.Service), o.RequestCheckOf(pod).Subject),
	}
	found.Container, found.Previous = failingContainer(pod)
	log := k.Log.WithValues("Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace)
	var err error
	found.Log, err = k.readLog(ctx, pod, found.Container, found.Previous)
	if found.Previous && found.Log == "" { // The kubelet may have removed the log of the earlier run.
		found.Previous = false
		found.Log, err = k.readLog(ctx, pod, found.Container, false)
	}
	if err != nil {
		found.LogError = text.OneLine(err.Error(), text.MaxNote)
		log.Info("Failed to read the log of a rejected canary", "error", found.LogError)
	}
	if found.Log == "" && len(found.Requests) == 0 {
		return
	}
	if err := k.write(ctx, o, found); err != nil {
		log.Info("Failed to store the evidence of a rejection",
			"Secret.Name", evidence.SecretName(o.Service.Name), "error", withoutServerText(err))
	}
}

// write makes the rollout the owner of the Secret, so the evidence lasts as long as its entry in the history.
func (k *Keeper) write(ctx context.Context, o gate.Observation, found evidence.Evidence) error {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	metadata := metav1.ObjectMeta{
		Namespace: o.Service.Namespace, Name: evidence.SecretName(o.Service.Name),
		Labels: map[string]string{datapower.ServiceLabel: o.Service.Name},
		// On OpenShift, blockOwnerDeletion would need a further permission.
		OwnerReferences: []metav1.OwnerReference{{
			APIVersion: v1beta1.GroupVersion.String(), Kind: "DataPowerRollout",
			Name: o.Rollout.Name, UID: o.Rollout.UID, Controller: new(true),
		}},
	}
	if err := owned.AddCommonMetadata(ctx, k.Inspector, o.Set, &metadata); err != nil {
		return err
	}
	return found.Write(ctx, k.Inspector.Live, k.Writer, metadata)
}

// withoutServerText describes an error without the API server's message, because a policy can quote a refused Secret.
func withoutServerText(err error) string {
	refusal, isRefusal := errors.AsType[*apierrors.StatusError](err)
	if !isRefusal {
		return err.Error()
	}
	return fmt.Sprintf("the API server responded with status %d: check the namespace's quota and policies for Secrets",
		refusal.Status().Code)
}
