//go:build slow

package reconciler_test

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/faultcases"
)

func TestAProgramThatEndsAtAnyMomentLosesNothing(t *testing.T) {
	e := env.New(t, cluster.Options{Nodes: 3})
	random := faultcases.Seeded(t)
	// Each round installs, upgrades and deletes that many DataPowerServices at once.
	rounds, services := 2, 12
	if faultcases.Full() {
		rounds, services = 20, 50
	}
	for round := range rounds {
		s := e.In(t, fmt.Sprintf("round-%d", round))
		run := func() *env.Program {
			return s.Start(env.Command{Program: "helm-operator", Env: []string{"WATCH_NAMESPACE=" + s.Namespace}})
		}
		var all []string
		for i := range services {
			all = append(all, env.Service(fmt.Sprintf("gw%d", i)))
		}
		for _, phase := range []struct {
			name, colour string
			left         int
			act          func()
		}{
			{"install", "", services, func() { s.Apply(strings.Join(all, "---\n")) }},
			{"upgrade", "blue", services, func() {
				for i := range services {
					s.Patch(fmt.Sprintf("dp/gw%d", i), `{"spec":{"env":[{"name":"COLOUR","value":"blue"}]}}`)
				}
			}},
			{"deletion", "blue", 0, func() {
				require.NoError(t, s.Kube.DeleteAllOf(t.Context(), &v1beta3.DataPowerService{}, client.InNamespace(s.Namespace)))
			}},
		} {
			p, moment := run(), random.IntN(services)
			acted := make(chan struct{})
			go func() { defer close(acted); phase.act() }()
			s.Eventually("the program is at work", func() bool { return len(unfinished(s, phase.colour, phase.left)) <= services-moment })
			signal := []syscall.Signal{syscall.SIGKILL, syscall.SIGTERM}[random.IntN(2)]
			code := p.Stop(signal)
			assert.True(t, signal == syscall.SIGKILL || code == 0, "exit code %d", code)
			<-acted
			t.Logf("%s: %s after %d services", phase.name, signal, moment)
			p = run()
			s.Until(phase.name, func() error {
				if wrong := unfinished(s, phase.colour, phase.left); len(wrong) > 0 {
					return fmt.Errorf("%w: %v", errOther, wrong)
				}
				return nil
			})
			p.Stop(syscall.SIGKILL)
		}
	}
}

// unfinished lists what is not as it is to be in the end, when there are so many services: each is deployed with its colour, and has one
// record of its release and the same objects as the others. No object is of a service that is gone.
func unfinished(s *env.Env, colour string, want int) []string {
	found := &v1beta3.DataPowerServiceList{}
	require.NoError(s, s.Kube.List(s.Context(), found, client.InNamespace(s.Namespace)))
	objects := map[string][]string{}
	for _, kind := range []string{"StatefulSet.v1.apps", "Service.v1.", "ConfigMap.v1.", "ServiceAccount.v1.", "DataPowerMonitor.v1beta2.datapower.ibm.com", "Secret.v1."} {
		list := &metav1.PartialObjectMetadataList{}
		gvk, _ := schema.ParseKindArg(kind)
		list.SetGroupVersionKind(*gvk)
		require.NoError(s, s.Kube.List(s.Context(), list, client.InNamespace(s.Namespace), client.HasLabels{apply.OwnerUIDLabel}))
		for _, object := range list.Items {
			owner := object.Labels[apply.OwnerUIDLabel]
			objects[owner] = append(objects[owner], kind+" "+object.Labels["status"])
		}
	}
	var wrong, same []string
	for i, service := range found.Items {
		name, uid := service.Name, string(service.UID)
		set := s.Get("statefulset/" + name)
		if i == 0 {
			same = objects[uid]
		}
		done := slices.ContainsFunc(service.Status.Conditions, func(c metav1.Condition) bool {
			return c.Type == "Deployed" && c.Status == "True" && c.ObservedGeneration == service.Generation
		})
		if want == 0 || !done || set == nil || env.Field(set, "{.status.readyReplicas} {.status.updatedReplicas} {.spec.template.spec.containers[0].env[?(@.name==\"COLOUR\")].value}") != "1 1 "+colour ||
			!slices.Equal(objects[uid], same) {
			wrong = append(wrong, name)
		}
		delete(objects, uid)
	}
	for owner := range objects {
		wrong = append(wrong, "objects of "+owner)
	}
	for missing := len(found.Items); missing < want; missing++ {
		wrong = append(wrong, "a service to come")
	}
	return wrong
}
