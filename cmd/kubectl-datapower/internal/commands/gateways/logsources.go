// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

// podReference matches kubectl's form pod/NAME.
var podReference = regexp.MustCompile(`(?i)^(?:po|pods?)/([^/]+)$`)

// podsNamed returns the pods of a service, or one pod. If both have the name, only pod/NAME means the pod.
func podsNamed(ctx context.Context, c cli.Clients, name string) ([]corev1.Pod, error) {
	if match := podReference.FindStringSubmatch(name); match != nil {
		return onePod(ctx, c, match[1])
	}
	pods, err := c.PodsOf(ctx, name)
	if err != nil || len(pods) > 0 {
		return pods, err
	}
	_, serviceErr := c.ReadService(ctx, name)
	if serviceErr == nil {
		return nil, noPods(client.ObjectKey{Namespace: c.Namespace, Name: name})
	}
	pods, err = onePod(ctx, c, name)
	if apierrors.IsNotFound(err) && !apierrors.IsNotFound(serviceErr) {
		return nil, serviceErr // The service may exist.
	}
	if apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("no DataPowerService or pod %q in namespace %q: for a canary that was deleted, "+
			"name its service and add --rejected; otherwise see kubectl datapower status -A", name, c.Namespace)
	}
	return pods, err
}

func onePod(ctx context.Context, c cli.Clients, name string) ([]corev1.Pod, error) {
	pod := corev1.Pod{}
	if err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, &pod); err != nil {
		return nil, fmt.Errorf("read pod %s/%s: %w", c.Namespace, name, err)
	}
	if pod.Labels[datapower.ServiceLabel] == "" {
		return nil, fmt.Errorf("pod %s belongs to no DataPowerService: use kubectl logs %[1]s -n %s", name, c.Namespace)
	}
	return []corev1.Pod{pod}, nil
}

// containersOf returns the sorted names of all containers. Native sidecars are among the init containers.
func containersOf(pods ...corev1.Pod) []string {
	names := sets.New[string]()
	for _, pod := range pods {
		for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			names.Insert(container.Name)
		}
		for _, container := range pod.Spec.EphemeralContainers {
			names.Insert(container.Name)
		}
	}
	return sets.List(names)
}

// withContainer returns the pods that have a container. During a rollout, only some of the pods may have it.
func withContainer(warnings io.Writer, pods []corev1.Pod, container string) ([]corev1.Pod, error) {
	known := containersOf(pods...)
	if !slices.Contains(known, container) {
		return nil, fmt.Errorf("no pod has a container %q: choose one of %s", container, strings.Join(known, ", "))
	}
	var found []corev1.Pod
	for _, pod := range pods {
		if slices.Contains(containersOf(pod), container) {
			found = append(found, pod)
		} else {
			fmt.Fprintf(warnings, "Warning: pod %s has no container %s\n", pod.Name, container)
		}
	}
	return found, nil
}

// completeLogSources completes the names of the gateways' pods and of their services.
func completeLogSources(o cli.Options) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		c, err := o.Connect()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		pods := &corev1.PodList{}
		ofServices := client.HasLabels{datapower.ServiceLabel}
		if err := c.Objects.List(cmd.Context(), pods, client.InNamespace(c.Namespace), ofServices); err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		names := sets.New[string]()
		for _, pod := range pods.Items {
			names.Insert(pod.Labels[datapower.ServiceLabel], pod.Name)
		}
		return sets.List(names), cobra.ShellCompDirectiveNoFileComp
	}
}

// completeContainers completes the containers of the service or the pod that the command line names.
func completeContainers(o cli.Options) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		c, err := o.Connect()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		pods, err := podsNamed(cmd.Context(), c, cli.NameOf(args[0]))
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		return containersOf(pods...), cobra.ShellCompDirectiveNoFileComp
	}
}
