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
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

// act carries out an event, and tells the checker what the user wants from now on.
func (r *run) act(event histories.Event) {
	r.events++
	number := strconv.Itoa(r.events)
	r.note("EVENT %s", event)
	edit, command := r.edits(number)[event.Kind], r.commands(event)[event.Kind]
	// Only a rejection at rest certainly belongs to the desired version.
	retries := r.repeatsCheck(event) && r.idleFor(grace) && !r.invalid() &&
		r.service().Status.RolloutState == "Rejected"
	r.checker.Advance(r.world.now())
	r.checker.Expect(event.Kind)
	site, isSiteEvent := r.site.After(event.Kind, r.events)
	switch {
	case isSiteEvent:
		r.writeChartValues(site)
	case edit != nil:
		edit()
	case command != nil:
		command()
	default:
		r.Fatalf("the test cannot carry out the event %s: add it to edits or commands", event)
	}
	r.readWishes()
	r.fitQuota()
	if event.Kind == histories.Ports || event.Kind == histories.BadPorts {
		r.checker.Abandon()
	}
	if retries {
		r.checker.Retry()
	}
	if event.Kind == histories.Undo && r.history.Shape.Exposed {
		r.checker.Undone()
	}
	r.observe()
}

// edits returns the events that change the inputs. Each change carries a number.
func (r *run) edits(number string) map[histories.Kind]func() {
	spec := func(fields string) func() { return func() { r.Patch("dp/gw", `{"spec":`+fields+`}`) } }
	move := func(kind histories.Kind) func() { return func() { r.move(kind) } }
	return map[histories.Kind]func(){
		histories.GoodSpec:   spec(toJSON(map[string]any{"env": []corev1.EnvVar{{Name: specVariable, Value: number}}})),
		histories.BadNode:    func() { r.editService(r.selectMissingNode) },
		histories.FixNode:    spec(`{"nodeSelector": {"missing": null}}`),
		histories.Invalid:    func() { r.nameMissingConfigMaps("absent") },
		histories.FixInvalid: func() { r.nameMissingConfigMaps() },
		histories.Expose: func() {
			if !r.history.Shape.Exposed {
				spec(exposeWeb)()
			}
		},
		histories.GoodFile: func() { r.writeFile(goodFile, "logging category change-"+number+"\n") },
		histories.BadFile: func() {
			r.guardExpose()
			r.writeFile(badFile, "crypto\n certificate partner-"+number+" cert:///missing.pem\nexit\n")
		},
		histories.FixFile:      func() { r.writeFile(badFile, "") },
		histories.DeleteInput:  func() { r.remove(&corev1.ConfigMap{}, "shop") },
		histories.RestoreInput: func() { r.createConfigMap("shop", r.files) },
		histories.NewVersion:   spec(`{"version": "` + newVersion + `"}`),
		histories.License: func() {
			if r.service().Spec.Version == newVersion {
				spec(`{"license": {"license": "` + newLicense + `"}}`)()
			}
		},

		histories.Pin:   r.pin,
		histories.Prune: r.prune,
		histories.Label: r.label,

		histories.BadResponse: func() { r.writeFile(greeterFile, greeter(number)) },
		histories.FixResponse: func() { r.writeFile(greeterFile, greeter("")) },

		histories.Move:          move(histories.Move),
		histories.BadMove:       move(histories.BadMove),
		histories.MoveFileFirst: move(histories.MoveFileFirst),
		histories.MoveSpecFirst: move(histories.MoveSpecFirst),
	}
}

func (r *run) selectMissingNode(service *v1beta3.DataPowerService) {
	if service.Spec.NodeSelector == nil {
		service.Spec.NodeSelector = map[string]string{}
	}
	service.Spec.NodeSelector["missing"] = strconv.Itoa(r.events)
}

func (r *run) nameMissingConfigMaps(names ...string) {
	r.editService(func(service *v1beta3.DataPowerService) {
		configMaps := shopConfigMaps(service)
		*configMaps = append((*configMaps)[:2], names...)
	})
}

func (r *run) annotate(name string, value any) {
	r.Patch("dp/gw", `{"metadata":{"annotations":`+toJSON(map[string]any{name: value})+`}}`)
}

// commands returns the other events, with the number or the subject of one event.
func (r *run) commands(event histories.Event) map[histories.Kind]func() {
	number := event.Number
	annotate := func(name string, value any) func() { return func() { r.annotate(name, value) } }
	orphan := client.PropagationPolicy(metav1.DeletePropagationOrphan)
	return map[histories.Kind]func(){
		histories.Pause:             annotate(datapower.PauseRolloutAnnotation, "true"),
		histories.Resume:            annotate(datapower.PauseRolloutAnnotation, nil),
		histories.Stop:              annotate(datapower.StopAnnotation, "true"),
		histories.Start:             annotate(datapower.StopAnnotation, nil),
		histories.Hibernate:         annotate(datapower.HibernateAnnotation, "true"),
		histories.Wake:              annotate(datapower.HibernateAnnotation, nil),
		histories.Retry:             annotate(datapower.RetryRolloutAnnotation, strconv.Itoa(r.events)),
		histories.Field:             func() { r.changeField(event.Subject) },
		histories.Ports:             func() { r.editDoor(event.Subject, false) },
		histories.BadPorts:          func() { r.editDoor(event.Subject, true) },
		histories.EditRequests:      func() { r.editRequests(event.Subject) },
		histories.OutsideScale:      func() { r.scaleFromOutside(number) },
		histories.WebhookDown:       func() { r.failWebhook(event.Subject) },
		histories.IgnoreDrift:       func() { r.addRule(histories.DriftRules[event.Subject]) },
		histories.RepairDrift:       r.removePodRules,
		histories.WebhookUp:         r.mendWebhook,
		histories.SurgeOff:          func() { r.setMaxSurge(0) },
		histories.SurgeOn:           func() { r.setMaxSurge(1) },
		histories.Abort:             r.abort,
		histories.Promote:           r.promote,
		histories.CrashCanary:       r.meetSoak(r.crash),
		histories.ShortFault:        r.meetSoak(r.failBriefly),
		histories.LastingFault:      r.meetSoak(r.failForGood),
		histories.RecurringFault:    r.meetSoak(r.failTwice),
		histories.Accept:            r.accept,
		histories.Undo:              r.undo,
		histories.Scale:             func() { r.Patch("dp/gw", fmt.Sprintf(`{"spec":{"replicas":%d}}`, number)) },
		histories.DeletePod:         func() { r.remove(&corev1.Pod{}, fmt.Sprint("gw-", number)) },
		histories.EvictPod:          func() { r.evict(fmt.Sprint("gw-", number)) },
		histories.NoRoom:            func() { r.lacksRoom = true },
		histories.LoseNode:          r.loseNode,
		histories.ReturnNode:        r.returnNode,
		histories.MakeRoom:          r.makeRoom,
		histories.DeleteStatefulSet: func() { r.removeStatefulSet() },
		histories.OrphanStatefulSet: func() { r.removeStatefulSet(orphan) },
		histories.Restore:           r.restoreElsewhere,
		histories.KillHelmOperator:  func() { r.kill(helmOperator) },
		histories.KillSidecar:       func() { r.kill(sidecar) },
	}
}

// readWishes tells the checker what the service and its inputs ask for.
func (r *run) readWishes() {
	service := r.service()
	r.wishes.read(service, r.site)
	r.inputsInvalid = r.invalid()
	version := r.desiredVersion(service)
	if len(r.unsettled) == 0 || version != r.unsettled[len(r.unsettled)-1] {
		r.unsettled = append(r.unsettled, version)
		r.note("the desired version is %s", version.Name)
	}
	r.lastActivity = r.world.now()
	r.checker.Advance(r.lastActivity)
	r.checker.Requests(requestsIn(service))
	r.checker.HoldSiteChanges(r.site.Held)
	r.checker.Pin(service.Spec.Annotations[valuesAnnotation])
	r.checker.Desire(version)
	r.checker.Expose(r.entriesIn(service))
	r.checker.Scale(r.wishes.pods(r.setReplicas))
	if r.wishes.surges {
		r.checker.AskForSurge()
	}
	if !r.wishes.surges || (!r.inputsInvalid && r.outage == nil) { // Otherwise maxSurge: 1 may not be deployed yet.
		r.checker.Surge(r.wishes.surges)
	}
	r.checker.Pause(service.Annotations[datapower.PauseRolloutAnnotation] == "true")
}

func (r *run) remove(object client.Object, name string, options ...client.DeleteOption) {
	object.SetNamespace(r.Namespace)
	object.SetName(name)
	r.checker.Disturb()
	require.NoError(r, client.IgnoreNotFound(r.Kube.Delete(r.Context(), object, options...)))
}

func (r *run) removeStatefulSet(options ...client.DeleteOption) {
	r.checker.LoseStatefulSet()
	r.remove(&appsv1.StatefulSet{}, "gw", options...)
}

func (r *run) setMaxSurge(pods int) {
	if r.history.Shape.Surge {
		r.Patch("dp/gw", fmt.Sprintf(`{"spec":{"updateStrategy":{"maxSurge":%d}}}`, pods))
	}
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

func (r *run) writeChartValues(site histories.Site) {
	before := r.chartValues()
	r.site = site
	if maps.Equal(before, r.chartValues()) {
		return
	}
	r.readWishes() // The checker judges a site change only if the operator was running at that moment.
	r.Patch("configmap/"+config.ChartValuesConfigMap, toJSON(map[string]any{"data": r.chartValues()}))
	r.expectRestart()
}

// chartValues returns the data of the ConfigMap with the chart values.
func (r *run) chartValues() map[string]string {
	values := r.shipperValues()
	defaults := map[string]any{}
	if r.site.Change != 0 {
		defaults["annotations"] = map[string]string{valuesAnnotation: numberText(r.site.Change)}
	}
	if r.site.ShipperKey != 0 {
		defaults["livenessProbe"] = map[string]any{"terminationGracePeriodSeconds": histories.ProbeGrace}
	}
	if len(defaults) > 0 {
		values["defaults"] = defaults
	}
	if r.site.Mistake != 0 {
		values["nodeSelector"] = map[string]string{missingPool: numberText(r.site.Mistake)}
	}
	if r.site.Gate {
		values["rolloutGate"] = gate
	}
	if r.site.Surge {
		values["updateStrategy"] = map[string]any{"mode": "automatic", "maxSurge": 1}
	}
	if r.site.Held {
		values["siteChanges"] = map[string]any{"maxConcurrent": 0}
	}
	if r.history.Shape.Restricted {
		values["networkPolicy"] = map[string]any{"mode": "Restricted"}
	}
	return map[string]string{config.ServiceValuesKey: toJSON(values)}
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
	if !r.rollout("undo") && !r.rollout("undo", "--to-revision=previous") {
		r.checker.UndoRefused()
		return
	}
	// The plugin restores the ConfigMaps before the spec, and the operator may deploy the state in between.
	r.checker.Desire(r.desiredVersion(before))
	r.readWishes()
	r.checker.Undo()
	r.exposeGuarded = false
	if guarded {
		r.checker.Keep(setting, "set")
		if r.service().Spec.Expose == nil {
			r.checker.Keep(setting, "")
		}
	}
}
