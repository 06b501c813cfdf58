// SPDX-License-Identifier: Apache-2.0

// Package plantruth checks that kubectl datapower plan predicts what the operator does. The package draws random edits
// of a service, asks the plugin for a plan, applies the edits, and observes the outcome in the cluster.
package plantruth

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	operatorconfig "github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// A service must be at rest for restTime before its outcome counts. A wrong outcome gets lateTime to become right,
// because the status does not say whether the operator has read new chart values.
const restTime, lateTime = time.Second, 20 * time.Second

// Compare applies random edits to one service for each history, and compares each outcome with its plan. Each
// history starts its own operator, so the cluster must have none.
func Compare(t *testing.T, shared *rollouttest.Cluster, histories uint64, edits int) {
	t.Helper()
	for seed := range histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			j := &judge{
				Site:    shared.NewSite(t, fmt.Sprint("plan-", seed), 0, "{}"),
				random:  rand.New(rand.NewPCG(seed, 0)),
				present: drawnService{"rolloutGate": int(seed % 3 % 2), "replicas": int(seed / 2 % 2)},
			}
			if seed%2 == 1 {
				j.applyFlags = []string{"--server-side", "--force-conflicts"}
			}
			j.restore()
			j.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
			for range edits {
				j.tryEdit()
			}
		})
	}
}

// judge plays one history.
type judge struct {
	*rollouttest.Site
	random     *rand.Rand
	present    drawnService
	applyFlags []string
	// unready is the pod that the judge has made unready, or the zero value.
	unready corev1.Pod
}

func (j *judge) tryEdit() {
	disturbance, undo := j.disturb()
	next, edits := j.present.edited(j.random)
	var flags []string
	if next["values"] != j.present["values"] {
		flags = append(flags, rollouttest.ValuesFlag(j.Env, next.choice("values")))
	}
	predicted := rollouttest.Plan(j.Env, next.manifests(), flags...)[0]
	ctx, stop := context.WithCancel(j.Context())
	defer stop()
	w := newWitness(ctx, j.Env)
	order := j.chooseOrder(next, predicted, flags)
	j.writeFirstPart(next, order, w)
	refusal := j.deploy(next)
	var seen outcome
	j.awaitRest(func(obstacle string, rested time.Duration) bool {
		seen = outcome{effect: w.effect(), obstacle: cmp.Or(refusal, obstacle)}
		return seen.faultOf(predicted) == "" || rested > lateTime
	})
	story := fmt.Sprintf("after %s, the edit %q with %s: saw %v, planned %+v",
		disturbance, edits, order, seen, predicted)
	if fault := seen.faultOf(predicted); fault != "" {
		j.Errorf("%s: %s", fault, story)
	} else {
		j.Log(story)
	}
	undo()
	if seen.obstacle == "" {
		j.present = next
	} else {
		j.restore()
	}
}

// writeOrder says in which order the operator sees the writes of an edit. The chart values count as inputs.
type writeOrder string

const (
	oneApply     writeOrder = "one apply"
	inputsFirst  writeOrder = "the inputs first"
	serviceFirst writeOrder = "the service first"
)

// chooseOrder returns the order in which a prediction must come true. An apply is not atomic, so the plan predicts an
// outage if one order has an outage, and a blocked change if the service's gate arrives in time. All other predictions
// must hold whichever write the operator sees first.
func (j *judge) chooseOrder(next drawnService, predicted rollouttest.PlanRow, flags []string) writeOrder {
	editsInput := slices.ContainsFunc(drawnInputs, func(name string) bool { return next[name] != j.present[name] })
	isOutage := func(row rollouttest.PlanRow) bool { return row.Effect == "outage" }
	switch {
	case !editsInput:
		return oneApply
	case isOutage(predicted) && slices.ContainsFunc(rollouttest.Plan(j.Env, next.inputs(), flags...), isOutage):
		return inputsFirst
	case isOutage(predicted), predicted.Effect == "blocked":
		return serviceFirst
	}
	return oneApply
}

// writeFirstPart writes the part of an edit that comes first, and waits until the operator has carried it out. If the
// API server refuses that part, it also refuses the whole edit afterwards.
func (j *judge) writeFirstPart(next drawnService, order writeOrder, w *witness) {
	switch order {
	case inputsFirst:
		j.write(next.choice("values"), next.inputs())
		j.awaitRest(func(_ string, rested time.Duration) bool { return w.effect() == "outage" || rested > lateTime })
	case serviceFirst:
		j.write(j.present.choice("values"), next.service())
		j.awaitRest(func(string, time.Duration) bool { return true })
	case oneApply:
	}
}

// outcome is what an edit has done. obstacle is blocked, refused or empty.
type outcome struct{ effect, obstacle string }

// faultOf says how a prediction differs from the outcome, or returns "".
func (o outcome) faultOf(p rollouttest.PlanRow) string {
	// While a version is blocked, the other part of an edit goes on.
	goesOnInPart := o.obstacle == "blocked" && slices.Contains(p.WaitsFor, "licence")
	switch {
	case p.Effect == cmp.Or(o.obstacle, o.effect), goesOnInPart && p.Effect == o.effect:
		return ""
	case p.Effect == "outage":
		return "false outage"
	case o.effect == "outage" && slices.Contains([]string{"nothing", "update", "restart"}, p.Effect):
		return "false pass"
	}
	return "wrong effect"
}

// disturb may change the cluster in a way that the files do not show.
func (j *judge) disturb() (description string, undo func()) {
	kind := oneOf(j.random, []string{"patch", "quota", "unready", "unready", "patch", "", "", ""})
	patch := oneOf(j.random, drawnPatches)
	ordinal := oneOf(j.random, []int{0, 0, 1})
	pods := podsIn(j.Env)
	switch {
	case j.present.isStopped():
	case kind == "patch":
		j.Patch("dp/gw", patch)
		j.awaitHealth()
		return "the patch " + patch, func() {}
	case kind == "quota":
		const quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: full}, " +
			"spec: {hard: {services: %d, count/ingresses.networking.k8s.io: %d}}}"
		ingresses := objectsIn(j.Env, "networking.k8s.io/v1", "Ingress")
		j.Apply(fmt.Sprintf(quota, len(objectsIn(j.Env, "v1", "Service")), len(ingresses)))
		j.Changes("resourcequota/full", ".status.used.services", "")
		return "a full quota", func() { j.Delete("resourcequota/full") }
	case kind == "unready" && len(pods) > 1:
		j.unready = pods[ordinal]
		j.setReadiness(corev1.ConditionFalse)
		return fmt.Sprintf("the failure of gateway %d of %d", ordinal, len(pods)), func() {
			j.setReadiness(corev1.ConditionTrue)
			j.unready = corev1.Pod{}
			j.awaitRest(func(string, time.Duration) bool { return true })
		}
	}
	return "no disturbance", func() {}
}

func (j *judge) setReadiness(status corev1.ConditionStatus) {
	patch := fmt.Appendf(nil, `{"status":{"conditions":[{"type":"Ready","status":%q}]}}`, status)
	err := j.Kube.Status().Patch(j.Context(), &j.unready, client.RawPatch(types.StrategicMergePatchType, patch))
	require.NoError(j, client.IgnoreNotFound(err))
}

// deploy writes all parts of a drawn service.
func (j *judge) deploy(d drawnService) string { return j.write(d.choice("values"), d.manifests()) }

// write applies chart values and manifests. It then raises the generation, so that the status shows when the operator
// has read everything. It returns "refused" if the API server has refused an object.
func (j *judge) write(values, manifests string) string {
	const accepted, key = "configmap/" + operatorconfig.AcceptedValuesConfigMap, `.data.datapowerservice\.yaml`
	if env.Field(j.There(accepted), key) != values {
		j.WriteValues(values)
		j.Becomes(accepted, key, values)
	}
	_, err := j.TryApply(manifests, j.applyFlags...)
	newLimit := "1" + j.Field("dp/gw", ".metadata.generation")
	j.Patch("dp/gw", `{"spec":{"updateStrategy":{"rolloutHistoryLimit":`+newLimit+`}}}`)
	if err != nil {
		j.Log(err)
		return "refused"
	}
	return ""
}

// restore deploys the last service that has worked.
func (j *judge) restore() {
	require.Empty(j, j.deploy(j.present))
	j.awaitHealth()
}

func (j *judge) awaitHealth() {
	j.awaitRest(func(obstacle string, _ time.Duration) bool { return obstacle == "" })
}

// awaitRest waits until the service has been at rest for restTime, and isDone agrees.
func (j *judge) awaitRest(isDone func(obstacle string, rested time.Duration) bool) {
	busyAt := time.Now()
	j.Until("the service is at rest", func() error {
		time.Sleep(restTime / 2) // Each attempt costs several requests.
		obstacle, err := j.restingState()
		if err != nil {
			busyAt = time.Now()
			return err
		}
		rested := time.Since(busyAt)
		if rested < restTime || !isDone(obstacle, rested) {
			return fmt.Errorf("the service has rested for %s with the obstacle %q", rested, obstacle)
		}
		return nil
	})
}

// restingState returns the obstacle of an [outcome], or an error while the operator or Kubernetes has work left.
func (j *judge) restingState() (obstacle string, _ error) {
	service := j.There("dp/gw")
	state := env.Field(service, `{.status.conditions[?(@.status=="True")].type} {.status.rolloutState}`)
	has := func(word string) bool { return strings.Contains(state, word) }
	replicas := "0"
	isObserved := env.Field(service, ".status.observedGeneration") == fmt.Sprint(service.GetGeneration())
	if set := j.Get("statefulset/gw"); set != nil {
		replicas = env.Field(set, ".spec.replicas")
		isObserved = isObserved && env.Field(set, ".status.observedGeneration") == fmt.Sprint(set.GetGeneration())
	}
	pods := podsIn(j.Env)
	isUnready := func(pod corev1.Pod) bool { return pod.UID == j.unready.UID && pod.DeletionTimestamp == nil }
	isChanging := func(pod corev1.Pod) bool { return !servesClients(&pod) && !isUnready(pod) }
	isReconciling := has("Reconciling") && !slices.ContainsFunc(pods, isUnready)
	switch {
	case !isObserved, fmt.Sprint(len(pods)) != replicas, slices.ContainsFunc(pods, isChanging):
	case has("Irreconcilable"), has("ReleaseFailed"):
		return "refused", nil
	case has("Blocked"):
		return "blocked", nil
	case len(pods) == 0, has("Stable") && !isReconciling:
		return "", nil
	}
	return "", fmt.Errorf("%d of %s pods exist, and the status is %s", len(pods), replicas, state)
}
