// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"maps"
	"strconv"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/internal/histories"
)

// act carries out an event, and tells the checker what the user wants from now on.
func (r *run) act(event histories.Event) {
	r.events++
	number := strconv.Itoa(r.events)
	r.note("EVENT %s", event)
	edit, command := r.edits(number)[event.Kind], r.commands(event.Number)[event.Kind]
	switch {
	case edit != nil:
		edit()
	case command != nil:
		command()
	default:
		r.Fatalf("the test cannot carry out the event %s: add it to edits or commands", event)
	}
	r.readWishes()
}

// edits returns the events that change the inputs. Each change carries a number.
func (r *run) edits(number string) map[histories.Kind]func() {
	spec := func(fields string) func() { return func() { r.Patch("dp/gw", `{"spec":`+fields+`}`) } }
	return map[histories.Kind]func(){
		histories.GoodSpec:   spec(toJSON(map[string]any{"env": []corev1.EnvVar{{Name: specVariable, Value: number}}})),
		histories.BadNode:    spec(`{"nodeSelector": {"missing": "` + number + `"}}`),
		histories.FixNode:    spec(`{"nodeSelector": null}`),
		histories.Invalid:    spec(domains("shop", "absent")),
		histories.FixInvalid: spec(domains("shop")),
		histories.Expose:     spec(`{"expose": {"ports": [{"name": "web", "port": 8080}]}}`),
		histories.GoodFile:   func() { r.writeFile(goodFile, "logging category change-"+number+"\n") },
		histories.BadFile: func() {
			r.guardExpose()
			r.writeFile(badFile, "crypto\n certificate partner-"+number+" cert:///missing.pem\nexit\n")
		},
		histories.FixFile:      func() { r.writeFile(badFile, "") },
		histories.DeleteInput:  func() { r.remove(&corev1.ConfigMap{}, "shop") },
		histories.RestoreInput: func() { r.createConfigMap("shop", r.files) },
		histories.Values:       func() { r.writeChartValues(number, r.gateValue) },
		histories.GateValueOn:  func() { r.writeChartValues(r.valuesChange, true) },
		histories.GateValueOff: func() { r.writeChartValues(r.valuesChange, false) },
	}
}

// commands returns the user's commands and the losses. The number is that of [histories.Event].
func (r *run) commands(number int) map[histories.Kind]func() {
	annotate := func(name string, value any) func() {
		return func() { r.Patch("dp/gw", `{"metadata":{"annotations":`+toJSON(map[string]any{name: value})+`}}`) }
	}
	orphan := client.PropagationPolicy(metav1.DeletePropagationOrphan)
	return map[histories.Kind]func(){
		histories.Pause:             annotate(datapower.PauseRolloutAnnotation, "true"),
		histories.Resume:            annotate(datapower.PauseRolloutAnnotation, nil),
		histories.Stop:              annotate(datapower.StopAnnotation, "true"),
		histories.Start:             annotate(datapower.StopAnnotation, nil),
		histories.Hibernate:         annotate(datapower.HibernateAnnotation, "true"),
		histories.Wake:              annotate(datapower.HibernateAnnotation, nil),
		histories.Accept:            r.accept,
		histories.Undo:              r.undo,
		histories.Scale:             func() { r.Patch("dp/gw", fmt.Sprintf(`{"spec":{"replicas":%d}}`, number)) },
		histories.DeletePod:         func() { r.remove(&corev1.Pod{}, fmt.Sprint("gw-", number)) },
		histories.DeleteStatefulSet: func() { r.remove(&appsv1.StatefulSet{}, "gw") },
		histories.OrphanStatefulSet: func() { r.remove(&appsv1.StatefulSet{}, "gw", orphan) },
		histories.Restore:           r.restoreElsewhere,
		histories.KillHelmOperator:  func() { r.kill(helmOperator) },
		histories.KillSidecar:       func() { r.kill(sidecar) },
	}
}

// readWishes tells the checker what the service and its inputs ask for.
func (r *run) readWishes() {
	service := r.service()
	replicas, set := int(*service.Spec.Replicas), func(name string) bool { return service.Annotations[name] == "true" }
	if set(datapower.StopAnnotation) || set(datapower.HibernateAnnotation) {
		replicas = 0
	}
	version := r.desiredVersion(service)
	if len(r.unsettled) == 0 || version != r.unsettled[len(r.unsettled)-1] {
		r.unsettled = append(r.unsettled, version)
		r.note("the desired version is %s", version.Name)
	}
	r.lastActivity = r.world.now()
	r.checker.Advance(r.lastActivity)
	r.checker.Desire(version)
	r.checker.Scale(replicas)
	r.checker.Pause(set(datapower.PauseRolloutAnnotation))
}

func (r *run) remove(object client.Object, name string, options ...client.DeleteOption) {
	object.SetNamespace(r.Namespace)
	object.SetName(name)
	require.NoError(r, client.IgnoreNotFound(r.Kube.Delete(r.Context(), object, options...)))
}

// writeFile changes a file of the ConfigMap shop, or without commands removes it. If the ConfigMap was deleted, the
// change is in the copy from which the ConfigMap will be restored.
func (r *run) writeFile(key, commands string) {
	r.files = maps.Clone(r.files)
	var value any
	if delete(r.files, key); commands != "" {
		r.files[key], value = commands, commands
	}
	if r.Get("configmap/shop") != nil {
		r.Patch("configmap/shop", toJSON(map[string]any{"data": map[string]any{key: value}}))
	}
}

func (r *run) writeChartValues(change string, gated bool) {
	r.valuesChange, r.gateValue = change, gated
	values := map[string]any{}
	if change != "" {
		values["defaults"] = map[string]any{"annotations": map[string]string{valuesAnnotation: change}}
	}
	if gated {
		values["rolloutGate"] = gate
	}
	r.Patch("configmap/"+config.ChartValuesConfigMap,
		toJSON(map[string]any{"data": map[string]string{config.ServiceValuesKey: toJSON(values)}}))
	r.disturbOperator()
}

// accept accepts what the operator has stopped. That can be any version which the operator may have seen last.
func (r *run) accept() {
	if r.rollout("accept") {
		for _, version := range r.unsettled {
			r.checker.Accept(version)
		}
	}
}

// guardExpose notes whether the Service is part of a finished, earlier edit. An undo of the next edit must keep it.
func (r *run) guardExpose() {
	finished := r.checker.Converged() && r.world.now()-r.lastPodChange >= grace && !r.history.Shape.Manual()
	if finished && r.Get("service/gw") != nil {
		r.exposeGuarded = true
	}
}

func (r *run) undo() {
	const setting = "spec.expose, which an earlier edit added,"
	guarded := r.exposeGuarded && r.files[badFile] != ""
	before := r.service()
	if !r.rollout("undo") {
		return
	}
	// The plugin restores the ConfigMaps before the spec, and the operator may deploy the state in between.
	r.checker.Desire(r.desiredVersion(before))
	r.exposeGuarded = false
	if guarded {
		r.checker.Keep(setting, "set")
		if r.service().Spec.Expose == nil {
			r.checker.Keep(setting, "")
		}
	}
}
