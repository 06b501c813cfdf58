// Package leader labels the pod of the leader, so that a Service can select it. The Lease decides which program leads.
//
// A leader that stops removes the label from its own pod before it releases the Lease. A new leader removes the label
// from all other pods before it labels its own. The label of a killed leader stays until the next one takes over, at
// most for the duration of the Lease and one retry.
package leader

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	runtimemanager "sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

// The labels have the value "true" on one pod, and are absent on all others. Each program of a pod has its own Lease,
// and different pods may hold the Leases, so each program needs its own label.
const (
	// Label is on the pod with the sidecar's leader.
	Label = "leader"
	// HelmOperatorLabel is on the pod with the helm-operator's leader.
	HelmOperatorLabel = "helm-operator-leader"
	labelValue        = "true"
)

// fieldManager owns the label.
const fieldManager = client.FieldOwner("datapower-leader")

// resignTimeout bounds the last write of a leader, because the Lease is released afterwards.
const resignTimeout = 5 * time.Second

// NewFailures returns the counter of failed label writes.
func NewFailures() prometheus.Counter {
	return prometheus.NewCounter(prometheus.CounterOpts{
		Name: "datapower_operator_leader_label_failures_total",
		Help: "Failed writes of the label on the leader's pod. While they fail, Services that select the leader have no endpoint or a wrong one.",
	})
}

// Add adds the controller of a label to a manager. It does nothing outside a pod or without leader election.
func Add(mgr ctrl.Manager, opts *manager.Options, label string) error {
	namespace, pod := opts.Pod()
	if !opts.LeaderElect || namespace == "" || pod == "" {
		return nil
	}
	labelled, err := cache.New(mgr.GetConfig(), cache.Options{
		HTTPClient: mgr.GetHTTPClient(), Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(),
		DefaultNamespaces:    map[string]cache.Config{namespace: {}},
		DefaultLabelSelector: labels.SelectorFromSet(labels.Set{datapower.NameLabel: datapower.OperatorName, label: labelValue}),
	})
	if err != nil {
		return fmt.Errorf("making the cache of the leader's label: %w", err)
	}
	l := &labeler{labelled: labelled, client: mgr.GetClient(), label: label, failures: NewFailures(), own: podNamed(namespace, pod, opts.PodUID())}
	if err := manager.Replace(metrics.Registry, l.failures); err != nil {
		return fmt.Errorf("registering the metrics of the leader's label: %w", err)
	}
	for _, runnable := range []runtimemanager.Runnable{labelled, runtimemanager.RunnableFunc(l.resign)} {
		if err := mgr.Add(runnable); err != nil {
			return fmt.Errorf("adding the leader's label: %w", err)
		}
	}
	return manager.AddController(mgr, "leader-label", false, l.reconcile, manager.Watched{Cache: labelled, Object: podNamed("", "", "")})
}

// labeler labels the own pod, and no other.
type labeler struct {
	// labelled has the pods of the operator with the label.
	labelled client.Reader
	client   client.Writer
	// own is the program's own pod. Without a UID, a new pod with this name is labelled, too.
	own      *metav1.PartialObjectMetadata
	label    string
	failures prometheus.Counter
}

func podNamed(namespace, name string, uid types.UID) *metav1.PartialObjectMetadata {
	pod := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, UID: uid}}
	pod.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Pod"))
	return pod
}

func (l *labeler) reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	var pods metav1.PartialObjectMetadataList
	pods.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PodList"))
	if err := l.labelled.List(ctx, &pods); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing the pods with the label %s: %w", l.label, err)
	}
	isOwn := func(pod metav1.PartialObjectMetadata) bool {
		return pod.Name == l.own.Name && (l.own.UID == "" || pod.UID == l.own.UID)
	}
	for _, pod := range pods.Items {
		if !isOwn(pod) {
			if err := l.write(ctx, podNamed(pod.Namespace, pod.Name, pod.UID), nil); err != nil {
				return ctrl.Result{}, err
			}
		}
	}
	if slices.ContainsFunc(pods.Items, isOwn) {
		return ctrl.Result{}, nil
	}
	return ctrl.Result{}, l.write(ctx, l.own.DeepCopy(), labelValue)
}

// resign removes the label on a clean stop. It runs on the leader.
func (l *labeler) resign(ctx context.Context) error {
	<-ctx.Done()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), resignTimeout)
	defer cancel()
	if err := l.write(ctx, l.own.DeepCopy(), nil); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "cannot remove the leader label of the pod; the next leader will remove it", "label", l.label)
	}
	return nil
}

// write sets the label of a pod; nil removes it. Removing it from a deleted pod is no error. The patch contains the
// UID, so that the API server rejects it for a new pod with the same name.
func (l *labeler) write(ctx context.Context, pod *metav1.PartialObjectMetadata, value any) error {
	meta := map[string]any{"labels": map[string]any{l.label: value}}
	if pod.UID != "" {
		meta["uid"] = pod.UID
	}
	patch, err := json.Marshal(map[string]any{"metadata": meta})
	if err != nil {
		return fmt.Errorf("encoding the label of pod %s: %w", pod.Name, err)
	}
	err = l.client.Patch(ctx, pod, client.RawPatch(types.MergePatchType, patch), fieldManager)
	gone := apierrors.IsNotFound(err) || apierrors.IsInvalid(err) || apierrors.IsConflict(err)
	if err == nil || value == nil && gone {
		return nil
	}
	l.failures.Inc()
	return fmt.Errorf("writing label %s of pod %s: %w", l.label, pod.Name, err)
}
