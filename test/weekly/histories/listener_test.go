// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	gatewayconfig "github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const (
	// listenerFile defines the gateways' listeners. It is the only key of the second ConfigMap of the domain shop.
	listenerFile = "web.cfg"
	// listenerCategory and the number of an event name a log category in a listenerFile that the event has changed.
	listenerCategory = "logging category listeners-"
	// exposeWeb is the field of the spec that sends clients to the listener.
	exposeWeb = `{"expose": {"ports": [{"name": "web", "port": 8080}]}}`
)

// management is the listener that the example of the field expose leads to. It never changes.
var management = histories.Listener{Port: 5554, Protocol: histories.HTTPS}

var handler = regexp.MustCompile(`source-(https?) "(.+)"\s+port (\d+)`)

// listenerData returns the data of the listeners' ConfigMap after an event. The installation has the number 0.
func listenerData(listeners []histories.Listener, event int) map[string]string {
	const service = "mpgw %[1]q\n  front-protocol %[1]q\n  type dynamic-backend\nexit\n"
	var file strings.Builder
	for _, l := range listeners {
		if l.Protocol == histories.HTTPS {
			file.WriteString(gatewayconfig.HTTPSHandler(l.Name, l.Port))
			fmt.Fprintf(&file, service, l.Name)
		} else {
			file.WriteString(gatewayconfig.WebService(l.Name, l.Port))
		}
	}
	if event > 0 {
		fmt.Fprintf(&file, "%s%d\n", listenerCategory, event)
	}
	return map[string]string{listenerFile: file.String()}
}

func listenersIn(file string) (listeners []histories.Listener) {
	for _, found := range handler.FindAllStringSubmatch(file, -1) {
		port, _ := strconv.Atoi(found[3])
		listeners = append(listeners, histories.Listener{Name: found[2], Port: port, Protocol: found[1]})
	}
	return listeners
}

// listenerChangeIn returns the number of the event that wrote a listenerFile, or "".
func listenerChangeIn(file string) string {
	_, rest, _ := strings.Cut(file, listenerCategory)
	return digits.FindString(rest)
}

// shopConfigMaps returns the ConfigMaps of the domain shop: shop, that of the listener, and perhaps a missing one.
func shopConfigMaps(service *v1beta3.DataPowerService) *[]string {
	return &service.Spec.Domains[1].DPApp.Config
}

func listenerConfigMap(service *v1beta3.DataPowerService) string {
	return "configmap/" + (*shopConfigMaps(service))[1]
}

// desiredListeners returns the listenerFile that the spec names.
func (r *run) desiredListeners(service *v1beta3.DataPowerService) string {
	configMap := r.Get(listenerConfigMap(service))
	require.NotNil(r, configMap, "the ConfigMap of the listeners is gone")
	return env.Field(configMap, `{.data.web\.cfg}`)
}

// desiredDoor reads the front door back from the inputs, because an undo may change it.
func (r *run) desiredDoor() histories.Door {
	service := r.service()
	return histories.Door{Entries: r.entriesIn(service), Listeners: listenersIn(r.desiredListeners(service))}
}

// editDoor changes ports, hosts and listeners in one write. For that, changed listeners get a new ConfigMap.
func (r *run) editDoor(edits string, bad bool) {
	if !r.history.Shape.Exposed {
		return
	}
	r.awaitMove()
	before := r.desiredDoor()
	door := before.Edit(edits, r.events)
	r.note("the desired front door is %v", door)
	r.editService(func(service *v1beta3.DataPowerService) {
		service.Spec.Expose = r.exposeOf(door.Entries)
		if !slices.Equal(before.Listeners, door.Listeners) {
			name := fmt.Sprint("web-", r.events)
			r.createConfigMap(name, listenerData(door.Listeners, r.events))
			(*shopConfigMaps(service))[1] = name
		}
		if bad {
			r.selectMissingNode(service)
		}
	})
}

// move moves the listener of the first entry, and its target port, to a port that the history has not used yet.
func (r *run) move(kind histories.Kind) {
	if !r.history.Shape.Exposed {
		return
	}
	r.awaitMove()
	door := r.desiredDoor().Edit("move", r.events)
	target := func(service *v1beta3.DataPowerService) { service.Spec.Expose = r.exposeOf(door.Entries) }
	file := toJSON(map[string]any{"data": listenerData(door.Listeners, r.events)})
	switch kind {
	case histories.MoveFileFirst:
		r.Patch(listenerConfigMap(r.service()), file)
		r.readWishes()
		r.pass(betweenEdits)
		r.editService(target)
		r.generationOfMove = r.service().Generation
	case histories.MoveSpecFirst:
		r.editService(target)
		r.pass(betweenEdits)
		r.Patch(listenerConfigMap(r.service()), file)
	default:
		r.editDoor("move", kind == histories.BadMove)
	}
}

// awaitMove lets the operator read the spec that belongs to the last [histories.MoveFileFirst]. The gateways may
// already run the moved listener, and no other spec tells the operator which entry leads to that listener.
func (r *run) awaitMove() {
	if r.service().Status.ObservedGeneration < r.generationOfMove {
		r.waitFor(func() bool { return r.service().Status.ObservedGeneration >= r.generationOfMove || r.quiet() })
	}
	r.generationOfMove = 0
}

// removeAbandonedEntries corrects the edit close. The gate rightly rejects a change that closes an exposed port.
func (r *run) removeAbandonedEntries() {
	if !r.history.Shape.Exposed {
		return
	}
	door := r.desiredDoor()
	door.Listeners = append(door.Listeners, management)
	if served := door.Served(); len(served) > 0 && len(served) < len(door.Entries) {
		r.checker.Expect(histories.Ports)
		r.editService(func(service *v1beta3.DataPowerService) { service.Spec.Expose = r.exposeOf(served) })
		r.readWishes()
	}
}
