package mustgather

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// collect makes the archive of the present spec, or reports why there is none.
func (r *Reconciler) collect(ctx context.Context, m *v1beta1.DataPowerMustGather) error {
	if !r.Store.Ready() {
		return r.condition(ctx, m, metav1.ConditionFalse, datapower.ReasonNoVolume,
			"the operator has no folder "+r.Store.Folder+" for archives: install the current manifests of the operator")
	}
	if late(m, r.Clock.Now()) {
		return r.condition(ctx, m, metav1.ConditionFalse, datapower.ReasonTooLate,
			"no archive was collected within an hour of the event: change spec.context to collect one now")
	}
	service := &v1beta3.DataPowerService{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: m.Spec.ServiceName}, service)
	if apierrors.IsNotFound(err) {
		return r.condition(ctx, m, metav1.ConditionFalse, datapower.ReasonServiceNotFound,
			serviceNotFound(m.Spec.ServiceName))
	}
	if err != nil {
		return fmt.Errorf("read the service: %w", err)
	}
	if full, err := r.full(ctx, m.Namespace); err != nil {
		return err
	} else if full != "" {
		return r.condition(ctx, m, metav1.ConditionFalse, datapower.ReasonNoSpace,
			full+": delete DataPowerMustGathers, or wait until archives expire")
	}
	reason, may := start(m)
	if !may {
		return r.condition(ctx, m, metav1.ConditionFalse, reason,
			"the operator stopped twice during the collection: change spec.context to try again")
	}
	started := "the collection started at " + r.Clock.Now().UTC().Format("15:04:05") + " UTC"
	if err := r.condition(ctx, m, metav1.ConditionUnknown, reason, started); err != nil {
		return err
	}
	archive, incomplete, err := r.archive(ctx, m, service)
	if err != nil {
		// Also when the operator ends in order. Else that would count as an interruption.
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), statusTime)
		defer cancel()
		return errors.Join(err,
			r.condition(last, m, metav1.ConditionFalse, datapower.ReasonCollectionFailed, err.Error()))
	}
	log.FromContext(ctx).Info("Collected a must-gather archive",
		"File", archive.FileName, "Size", archive.Size, "Context", m.Spec.Context)
	severity, where := outcome(r.Store.Shared, incomplete)
	err = r.write(ctx, m, func(status *v1beta1.DataPowerMustGatherStatus) {
		status.Available = append(status.Available, archive)
		status.AvailableCount = int32(len(status.Available))
		status.UploadStatus = nil
		status.Path = r.Store.Folder + "/" + string(m.UID)
		status.CopyCmd = fmt.Sprintf("kubectl datapower must-gather download %s --namespace %s", m.Name, m.Namespace)
		if r.Namespace != datapower.DefaultOperatorNamespace {
			status.CopyCmd += " --operator-namespace " + r.Namespace
		}
		set(status, m.Generation, metav1.ConditionTrue, datapower.ReasonCollected, where)
	})
	if err == nil {
		r.Recorder.Eventf(m, nil, severity, datapower.ReasonCollected, "Collect", "%s", where)
	}
	return err
}

// outcome returns the type of the event about an archive, and what users should know about it.
func outcome(shared, incomplete bool) (severity, note string) {
	severity, note = corev1.EventTypeNormal, "the archive is on the operator's PVC"
	if !shared {
		severity = corev1.EventTypeWarning
		note = "the archive will be lost when the operator's pod terminates: download it soon"
	}
	if incomplete {
		note += "; errors.txt in the archive lists what could not be collected"
	}
	return severity, note
}

// full returns why there is no room for another archive, "" if there is.
func (r *Reconciler) full(ctx context.Context, namespace string) (string, error) {
	all := &v1beta1.DataPowerMustGatherList{}
	if err := r.Client.List(ctx, all, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return "", fmt.Errorf("list DataPowerMustGathers: %w", err)
	}
	used, err := r.Store.used()
	return space(namespace, all.Items, used, r.Store.Size), err
}

// archive collects into a file. It is incomplete if something could not be read.
func (r *Reconciler) archive(
	ctx context.Context, m *v1beta1.DataPowerMustGather, service *v1beta3.DataPowerService,
) (result v1beta1.AvailableArchive, incomplete bool, err error) {
	if service, err = r.Config.Effective(service); err != nil {
		return result, false, err
	}
	redactor, err := r.redactor(ctx, service)
	if err != nil {
		return result, false, err
	}
	now := r.Clock.Now()
	result = v1beta1.AvailableArchive{FileName: fileNameOf(m, now), Context: m.Spec.Context, Pod: r.Pod}
	if r.Store.Shared {
		result.Pod = ""
	}
	collector := &support.Collector{
		Objects: r.Live, Logs: r.Logs, Gateway: r.gateways(ctx, service), OperatorNamespace: r.Namespace, Tenant: m.Namespace, Redactor: redactor,
	}
	if m.Namespace == r.Namespace { // its users see the operator itself
		collector.Tenant = ""
	}
	stored, err := r.Store.create(m.UID, result.FileName, retention(m.Spec.RetentionPolicy), func(out io.Writer) error {
		archive := support.NewArchive(out, now)
		bounded, cancel := context.WithTimeout(ctx, collectionTime)
		defer cancel()
		collector.Collect(bounded, service, archive)
		incomplete = archive.Incomplete()
		return errors.Join(archive.Close(redactor), ctx.Err())
	})
	result.Size, result.SHA256, result.ExpiresAt = stored.size, stored.sha256, metav1.NewTime(stored.expires)
	return result, incomplete, err
}

// gateways returns a function that connects to the gateways of a service. Other pods with its label get no password.
func (r *Reconciler) gateways(ctx context.Context, service *v1beta3.DataPowerService) func(context.Context, *corev1.Pod) (*gateway.Client, error) {
	key, monitor, set := client.ObjectKeyFromObject(service), &v1beta2.DataPowerMonitor{}, &appsv1.StatefulSet{}
	err := errors.Join(client.IgnoreNotFound(r.Client.Get(ctx, key, monitor)), client.IgnoreNotFound(r.Client.Get(ctx, key, set)))
	if err != nil {
		return func(context.Context, *corev1.Pod) (*gateway.Client, error) { return nil, err }
	}
	access, problem := r.Inspector.Access(ctx, service, monitor)
	return func(ctx context.Context, pod *corev1.Pod) (*gateway.Client, error) {
		switch {
		case !metav1.IsControlledBy(set, service) || !metav1.IsControlledBy(pod, set):
			return nil, errors.New("the service's StatefulSet did not create the pod")
		case problem.Reason != "":
			return nil, errors.New(problem.Message)
		case pod.Status.Phase != corev1.PodRunning || pod.Status.PodIP == "":
			return nil, fmt.Errorf("the pod is %s", pod.Status.Phase)
		}
		return r.connect(ctx, set, pod, access.ForFiles())
	}
}

// maxContacts is how often a first contact is tried while the gateway's pod keeps changing.
const maxContacts = 3

// connect connects to the gateway of a pod. A first contact can be recorded only on the newest state of the pod. So a pod that
// has changed is read again: no later reconcile would add a gateway that an archive lacks.
func (r *Reconciler) connect(ctx context.Context, set *appsv1.StatefulSet, pod *corev1.Pod, access inspection.Access) (*gateway.Client, error) {
	for attempt := 1; ; attempt++ {
		connection, err := r.Inspector.Connect(ctx, pod, access)
		if !apierrors.IsConflict(err) || attempt == maxContacts {
			return connection, err
		}
		live, err := inspection.Pods(ctx, r.Live, set) // the operator may list pods, but not get one
		if err != nil {
			return nil, err
		}
		at := slices.IndexFunc(live, func(now *corev1.Pod) bool { return now.UID == pod.UID && now.Status.PodIP == pod.Status.PodIP })
		if at < 0 {
			return nil, errors.New("the pod was replaced during the collection")
		}
		pod = live[at]
	}
}

// redactor knows the Secrets of the service, so that their values are found in logs of any form.
func (r *Reconciler) redactor(ctx context.Context, service *v1beta3.DataPowerService) (*support.Redactor, error) {
	redactor := &support.Redactor{}
	all := service.DeepCopy()
	if len(all.Spec.Users) == 0 {
		all.Spec.Users = r.Inspector.DefaultUsers
	}
	if err := redactor.LearnService(ctx, r.Live, all); err != nil {
		return nil, err
	}
	return redactor, redactor.Err()
}
