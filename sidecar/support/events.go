// SPDX-License-Identifier: Apache-2.0

package support

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// eventSearchTime limits the search through all events of a namespace.
const eventSearchTime = 20 * time.Second

// events adds the events of the service and of what belongs to it.
func (c *Collector) events(
	ctx context.Context, archive *Archive, service *v1beta3.DataPowerService, pods []corev1.Pod,
) {
	found, err := c.findEvents(ctx, service, pods)
	archive.problem(err)
	slices.SortStableFunc(found, func(a, b map[string]any) int { return cmp.Compare(timeOf(a), timeOf(b)) })
	data, err := yaml.Marshal(found)
	archive.problem(err)
	archive.add("events.yaml", string(data))
}

// findEvents first asks for the events of the service and its pods by name, so that no other events can crowd them
// out. Then it searches for the events of other objects whose names begin with the service's name. After an error, it
// also returns the events that it has found.
func (c *Collector) findEvents(
	ctx context.Context, service *v1beta3.DataPowerService, pods []corev1.Pod,
) (found []map[string]any, err error) {
	kind := corev1.SchemeGroupVersion.WithKind("Event")
	here := client.InNamespace(service.Namespace)
	keep := func(event *unstructured.Unstructured) error {
		if len(found) == maxObjects {
			return tooMany(kind)
		}
		c.Redactor.Object(event)
		found = append(found, event.Object)
		return nil
	}
	names := []string{service.Name}
	for i := range pods {
		names = append(names, pods[i].Name)
	}
	for _, name := range names {
		if err := c.list(ctx, kind, keep, here, client.MatchingFields{"involvedObject.name": name}); err != nil {
			return found, err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, eventSearchTime)
	defer cancel()
	err = c.list(ctx, kind, func(event *unstructured.Unstructured) error {
		about, _, _ := unstructured.NestedString(event.Object, "involvedObject", "name")
		if strings.HasPrefix(about, service.Name+"-") && !slices.Contains(names, about) {
			return keep(event)
		}
		return nil
	}, here)
	return found, err
}

// timeOf returns when an event happened last, as text that can be sorted.
func timeOf(event map[string]any) string {
	for _, field := range []string{"lastTimestamp", "eventTime"} {
		if text, _ := event[field].(string); text != "" {
			return text
		}
	}
	created, _, _ := unstructured.NestedString(event, "metadata", "creationTimestamp")
	return created
}
