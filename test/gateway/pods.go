package gateway

import (
	"context"
	"crypto/tls"
	"fmt"
	"path"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/tools/cache"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// followPods calls follow and remove for the pods of gateways until the fleet ends. It returns when it has followed all pods that
// there are.
func (f *Fleet) followPods(ctx context.Context) error {
	f.informer = informers.NewSharedInformerFactoryWithOptions(f.options.Client, 0,
		informers.WithTweakListOptions(func(options *metav1.ListOptions) { options.LabelSelector = datapower.ServiceLabel }))
	followed, err := f.informer.Core().V1().Pods().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(object any) { f.follow(object.(*corev1.Pod)) },
		UpdateFunc: func(before, object any) {
			f.follow(object.(*corev1.Pod))
			if signOf(before.(*corev1.Pod)) != signOf(object.(*corev1.Pod)) {
				f.wake()
			}
		},
		DeleteFunc: func(object any) {
			if name, err := cache.DeletionHandlingObjectToName(object); err == nil {
				f.remove(types.NamespacedName{Namespace: name.Namespace, Name: name.Name}, f.options.StopTime)
			}
		},
	})
	if err != nil {
		return fmt.Errorf("following pods: %w", err)
	}
	f.informer.Start(f.ended.Done())
	if !cache.WaitForCacheSync(ctx.Done(), followed.HasSynced) {
		return fmt.Errorf("reading all pods: %w", context.Cause(ctx))
	}
	return nil
}

func signOf(pod *corev1.Pod) string { return pod.Annotations[datapower.PeeringStartAnnotation] }

// latest returns the newest state of a pod that has no gateway yet, as the downward API shows it. It returns nil if the
// pod's container has ended.
func (f *Fleet) latest(p *pod) *corev1.Pod {
	object, err := f.informer.Core().V1().Pods().Lister().Pods(p.name.Namespace).Get(p.name.Name)
	if err != nil {
		return nil
	}
	if identity, _ := identityOf(object); identity != p.identity {
		return nil
	}
	return object
}

// input collects what a pod mounts as input of the init script.
func (f *Fleet) input(pod *corev1.Pod) (config.Files, error) {
	volumes := map[string]*corev1.Volume{}
	for i := range pod.Spec.Volumes {
		volumes[pod.Spec.Volumes[i].Name] = &pod.Spec.Volumes[i]
	}
	input := config.Files{}
	for _, container := range pod.Spec.Containers {
		if container.Name != datapower.ContainerName {
			continue
		}
		for _, mount := range container.VolumeMounts {
			folder, isInput := strings.CutPrefix(mount.MountPath, config.InputRoot)
			if volume := volumes[mount.Name]; isInput && volume != nil {
				if err := f.mount(input, strings.TrimPrefix(folder, "/"), pod.Namespace, volume); err != nil {
					return nil, err
				}
			}
		}
	}
	return input, nil
}

// mount adds the files of a ConfigMap, a Secret, or a projection of them.
func (f *Fleet) mount(input config.Files, folder, namespace string, volume *corev1.Volume) error {
	switch {
	case volume.Projected != nil:
		for _, source := range volume.Projected.Sources {
			var part corev1.Volume
			if source.ConfigMap != nil {
				part.ConfigMap = &corev1.ConfigMapVolumeSource{LocalObjectReference: source.ConfigMap.LocalObjectReference}
			}
			if source.Secret != nil {
				part.Secret = &corev1.SecretVolumeSource{SecretName: source.Secret.Name}
			}
			if err := f.mount(input, folder, namespace, &part); err != nil {
				return err
			}
		}
	case volume.ConfigMap != nil:
		object, err := f.options.Client.CoreV1().ConfigMaps(namespace).Get(f.ended, volume.ConfigMap.Name, metav1.GetOptions{})
		if err != nil {
			return fmt.Errorf("reading what the pod mounts: %w", err)
		}
		for key, value := range object.Data {
			input[path.Join(folder, key)] = []byte(value)
		}
		for key, value := range object.BinaryData {
			input[path.Join(folder, key)] = value
		}
	case volume.Secret != nil:
		object, err := f.options.Client.CoreV1().Secrets(namespace).Get(f.ended, volume.Secret.SecretName, metav1.GetOptions{})
		if err != nil {
			return fmt.Errorf("reading what the pod mounts: %w", err)
		}
		for key, value := range object.Data {
			input[path.Join(folder, key)] = value
		}
	}
	return nil
}

// identityOf tells a gateway from the one before it in the same pod, and whether the pod has one at all.
func identityOf(pod *corev1.Pod) (string, bool) {
	restarts := int32(0)
	for _, status := range pod.Status.ContainerStatuses {
		if status.Name == datapower.ContainerName {
			restarts = status.RestartCount
		}
	}
	live := pod.Status.Phase == corev1.PodRunning && pod.Status.PodIP != "" && pod.Labels[datapower.ServiceLabel] != ""
	return fmt.Sprintf("%s/%s/%d", pod.UID, pod.Status.PodIP, restarts), live
}

// issuer makes the certificate of a pod's gateway.
func (f *Fleet) issuer(p *pod) func() (tls.Certificate, error) {
	name := p.name.Name + "." + p.service.Name + "-headless." + p.name.Namespace + ".svc"
	return func() (tls.Certificate, error) {
		return f.options.Authority.Issue(name, name+".cluster.local", p.address)
	}
}
