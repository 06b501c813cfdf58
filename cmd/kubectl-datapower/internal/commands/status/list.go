// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

// List is the output of status without a name, as JSON.
type List struct {
	Services []ListItem `json:"services"`
}

// ListItem has the first fields of a [Screen].
type ListItem struct {
	Service  ServiceView   `json:"service"`
	Serving  bool          `json:"serving"`
	Problems []ProblemView `json:"problems"`
	Rollout  string        `json:"rollout,omitempty"`
}

// urgency orders the services of a list.
type urgency int

const (
	hasOutage urgency = iota
	hasProblem
	hasWarning
	isChanging
	isAtRest
)

func urgencyOf(s Screen) urgency {
	switch {
	case s.isHealthy():
		return isAtRest
	case len(s.Problems) == 0:
		return isChanging
	case s.Problems[0].Reason == datapower.ConditionWarning: // Warnings follow all other problems.
		return hasWarning
	case s.isDown() && s.condition(datapower.ConditionAvailable).Reason == datapower.ReasonOutage:
		return hasOutage
	}
	return hasProblem
}

func runList(ctx context.Context, o cli.Options, c cli.Clients, flags statusFlags) error {
	if flags.allNamespaces {
		c.Namespace = metav1.NamespaceAll
	}
	screens, err := readAll(ctx, c)
	if err != nil {
		return err
	}
	slices.SortFunc(screens, func(a, b Screen) int {
		return cmp.Or(cmp.Compare(urgencyOf(a), urgencyOf(b)),
			cmp.Compare(a.Service.Namespace, b.Service.Namespace), cmp.Compare(a.Service.Name, b.Service.Name))
	})
	switch {
	case flags.output == "json":
		items := make([]ListItem, len(screens))
		for i, s := range screens {
			items[i] = ListItem{s.Service, s.isServing(), s.Problems, s.Rollout}
		}
		return cli.WriteJSON(o.Out, List{items})
	case len(screens) > 0:
		writeList(o.Out, screens, flags.allNamespaces)
		if first := screens[0]; len(first.Problems) > 0 {
			fmt.Fprintf(o.ErrOut, "\nFor the next step, run: kubectl datapower status %s -n %s\n",
				first.Service.Name, first.Service.Namespace)
		} else if first.looksFine() && first.canBeTested() {
			fmt.Fprintf(o.ErrOut, "\nResponses are not checked. For one service, run: %s\n", testCommand(first))
		}
	case flags.allNamespaces:
		fmt.Fprintln(o.ErrOut, "The cluster has no DataPowerService.")
	default:
		fmt.Fprintf(o.ErrOut, "The namespace %s has no DataPowerService. Add -A for all namespaces.\n", c.Namespace)
	}
	return nil
}

// readAll returns the screens of all services, without events. It needs five requests for any number of services.
func readAll(ctx context.Context, c cli.Clients) ([]Screen, error) {
	var (
		services v1beta3.DataPowerServiceList
		monitors v1beta2.DataPowerMonitorList
		pods     corev1.PodList
		sets     appsv1.StatefulSetList
		fronts   corev1.ServiceList
	)
	scope := client.InNamespace(c.Namespace)
	ofServices := client.HasLabels{datapower.ServiceLabel}
	err := c.Objects.List(ctx, &services, scope)
	if meta.IsNoMatchError(err) {
		return nil, cli.NotInstalled(err)
	}
	if err != nil {
		return nil, fmt.Errorf("list DataPowerServices: %w", err)
	}
	if err := c.Objects.List(ctx, &monitors, scope); err != nil {
		return nil, fmt.Errorf("list DataPowerMonitors: %w", err)
	}
	if err := c.Objects.List(ctx, &pods, scope, ofServices); err != nil {
		return nil, fmt.Errorf("list the pods of the gateways: %w", err)
	}
	// As for a single service, these two kinds are optional.
	_ = c.Objects.List(ctx, &sets, scope, ofServices)
	_ = c.Objects.List(ctx, &fronts, scope, ofServices)

	podsOf := map[client.ObjectKey][]corev1.Pod{}
	for _, pod := range pods.Items {
		key := client.ObjectKey{Namespace: pod.Namespace, Name: pod.Labels[datapower.ServiceLabel]}
		podsOf[key] = append(podsOf[key], pod)
	}
	monitorOf := byKey(monitors.Items)
	setOf := byKey(sets.Items)
	frontOf := byKey(fronts.Items)
	var screens []Screen
	for key, service := range byKey(services.Items) {
		set := cmp.Or(setOf[key], &appsv1.StatefulSet{})
		front := cmp.Or(frontOf[key], &corev1.Service{})
		screens = append(screens, newScreen(service, monitorOf[key], podsOf[key], set, front, 0))
	}
	return screens, nil
}

// objectPointer is the pointer type of a kind.
type objectPointer[T any] interface {
	*T
	client.Object
}

func byKey[T any, P objectPointer[T]](items []T) map[client.ObjectKey]P {
	found := make(map[client.ObjectKey]P, len(items))
	for i := range items {
		found[client.ObjectKeyFromObject(P(&items[i]))] = &items[i]
	}
	return found
}

func writeList(w io.Writer, screens []Screen, withNamespace bool) {
	header := []string{"NAMESPACE", "NAME", "SERVING", "GATEWAYS", "ROLLOUT", "VERSION", "PROBLEM"}
	first := 1
	if withNamespace {
		first = 0
	}
	cli.Columns(w, strings.Join(header[first:], "\t"), func(row func(...any)) {
		for _, s := range screens {
			row(cellsOf(s)[first:]...)
		}
	})
}

func cellsOf(s Screen) []any {
	serving := "no"
	switch {
	case s.deafPod() != nil:
		serving = "partly"
	case s.isServing():
		serving = "yes"
	}
	problem := "-"
	if len(s.Problems) > 0 {
		problem = cmp.Or(s.Problems[0].Kind, s.Problems[0].Reason)
	}
	if len(s.Problems) > 1 {
		problem += fmt.Sprintf(" (+%d)", len(s.Problems)-1)
	}
	gateways := fmt.Sprintf("%d/%d", s.Service.Ready, s.Service.Desired)
	version := cmp.Or(s.Service.Reconciled, s.Service.Version)
	return []any{
		s.Service.Namespace, s.Service.Name, serving, gateways, cli.Dash(cli.OneLine(s.Rollout)),
		cli.Dash(cli.OneLine(version)), cli.OneLine(problem),
	}
}
