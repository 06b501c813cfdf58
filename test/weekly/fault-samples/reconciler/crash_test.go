//go:build slow

package reconciler_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/faultcases"
)

var errOther = errors.New("it is another one")

// scenario is one change of a custom resource during which the operator is killed.
type scenario struct {
	// before is the spec that is deployed when the scenario begins; empty means that there is no resource.
	before string
	// change is made with the former spec in place.
	change func(*env.Env)
	// end is how a condition begins in the end.
	condition, end string
	// records is how many records of releases there are in the end.
	records int
}

func demo(spec string) string { return env.Manifest("faults.test/v1", "Demo", "app", spec) }

var scenarios = map[string]scenario{
	"install": {change: func(s *env.Env) { s.Apply(demo("{}")) }, condition: "Deployed", end: "True UpToDate", records: 1},
	"upgrade": {before: "{extra: true}", change: func(s *env.Env) { s.Apply(demo("{greeting: changed, second: true}")) },
		condition: "Deployed", end: "True UpToDate", records: 1},
	"upgrade that fails half-way": {before: "{extra: true}", change: func(s *env.Env) { s.Apply(demo("{greeting: changed, second: true, broken: true}")) },
		condition: "ReleaseFailed", end: "True UpgradeError", records: 1},
	"hibernation": {before: "{extra: true}", change: func(s *env.Env) { s.Kubectl("annotate", "demo/app", "datapower.ibm.com/hibernate=true") },
		condition: "Deployed", end: "False Hibernated"},
}

// begin starts a process in a namespace of its own and deploys what the scenario starts from.
func (c scenario) begin(t *testing.T, namespace string) (*env.Env, *process) {
	t.Helper()
	s := shared.In(t, namespace)
	p := start(s, 0)
	if c.before != "" {
		s.Apply(demo(c.before))
		s.Says("demo/app", "Deployed", "True")
		s.Idle(user(s))
	}
	return s, p
}

// A process that repairs what another one left may die as well. Its successor finds the traces of both.
func TestACrashAtAnyWriteEndsInTheStateOfAnUndisturbedRun(t *testing.T) {
	for title, c := range scenarios {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			random := faultcases.Seeded(t)
			name := strings.ReplaceAll(title, " ", "-")
			s, p := c.begin(t, name)
			p.dieAt(0)
			c.change(s)
			s.Says("demo/app", c.condition, c.end)
			s.Idle(user(s))
			writes, want := p.written(), state(s)
			p.stop()
			require.Equal(t, c.records, strings.Count(fmt.Sprint(want), "Secret sh.helm.release.v1.app"), "the reference itself must be right")
			for k := range writes {
				again := []int{0}
				for second := 1; faultcases.Full() && second <= len(writes); second++ {
					again = append(again, second)
				}
				if !faultcases.Full() && k%2 == 1 {
					again[0] = 1 + random.IntN(len(writes)/2)
				}
				for _, second := range again {
					t.Run(fmt.Sprintf("at %d and %d", k+1, second), func(t *testing.T) {
						t.Parallel()
						s, p := c.begin(t, fmt.Sprintf("%s-%d-%d", name, k+1, second))
						p.dieAt(k + 1)
						c.change(s)
						s.Eventually("the process dies", p.isDead)
						p.stop()
						require.Len(t, p.written(), k+1, "the process must die")
						if second > 0 {
							runUntilDeadOrDone(s, second, want)
						}
						start(s, 0)
						s.Until("the state is as after "+writes[k], func() error {
							if now := state(s); !assert.ObjectsAreEqual(want, now) {
								return fmt.Errorf("%w", errOther)
							}
							return nil
						})
						s.Idle(user(s))
						assert.Equal(t, want, state(s))
					})
				}
			}
		})
	}
}

// runUntilDeadOrDone runs a process that dies at a write, unless it reaches the desired state with fewer writes.
func runUntilDeadOrDone(s *env.Env, last int, want map[string]any) {
	s.Helper()
	p := start(s, last)
	s.Eventually("the process dies or is done", func() bool {
		return p.isDead() || assert.ObjectsAreEqual(want, state(s))
	})
	p.stop()
}

// state is what a namespace has of the chart and the operator, by kind and name, without what differs between two runs that went the same way.
func state(s *env.Env) map[string]any {
	out := map[string]any{}
	owner := ""
	for _, kind := range []schema.GroupVersionKind{
		{Group: "faults.test", Version: "v1", Kind: "Demo"}, {Version: "v1", Kind: "ConfigMap"}, {Version: "v1", Kind: "Secret"},
		{Version: "v1", Kind: "Service"}, {Version: "v1", Kind: "ServiceAccount"}, {Group: "apps", Version: "v1", Kind: "Deployment"},
	} {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		require.NoError(s, s.Kube.List(s.Context(), list, client.InNamespace(s.Namespace)))
		for _, object := range list.Items {
			fields := object.GetManagedFields()
			for i := range fields {
				fields[i].Time = nil
			}
			object.SetManagedFields(fields)
			switch kind.Kind {
			case "Demo": // its fields were changed by the test, and its conditions have times
				owner = string(object.GetUID())
				object.SetManagedFields(nil)
				object.Object["status"] = env.Field(&object, "{.status.conditions[*]['type','status','reason']} {.status.deployedRelease.revision}")
			case "Secret": // a release has times, too
				delete(object.Object, "data")
			default:
				delete(object.Object, "status")
			}
			for _, field := range []string{"uid", "resourceVersion", "creationTimestamp", "generation"} {
				unstructured.RemoveNestedField(object.Object, "metadata", field)
			}
			text := fmt.Sprint(object.Object)
			if owner != "" {
				text = strings.ReplaceAll(text, owner, "OWNER")
			}
			out[kind.Kind+" "+object.GetName()] = strings.ReplaceAll(text, s.Namespace, "NAMESPACE")
		}
	}
	return out
}
