// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"sync"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// outages collects the names of the ports of a Service that have lost their last ready endpoint, however briefly.
type outages struct {
	mutex sync.Mutex
	ports []string
}

func watchOutages(e *env.Env, service string) *outages {
	events, err := e.Kube.Watch(e.Context(), &discoveryv1.EndpointSliceList{}, client.InNamespace(e.Namespace),
		client.MatchingLabels{discoveryv1.LabelServiceName: service})
	require.NoError(e, err)
	found := &outages{}
	var running sync.WaitGroup
	running.Go(func() {
		defer events.Stop()
		found.record(events)
		assert.Error(e, e.Context().Err(), "The watch has ended before the test, so an outage may be missed.")
	})
	e.Cleanup(running.Wait)
	return found
}

func (o *outages) record(events watch.Interface) {
	byName := map[string]*discoveryv1.EndpointSlice{}
	for event := range events.ResultChan() {
		slice, isSlice := event.Object.(*discoveryv1.EndpointSlice)
		if !isSlice {
			return
		}
		before := servedPorts(byName)
		byName[slice.Name] = slice
		if event.Type == watch.Deleted {
			delete(byName, slice.Name)
		}
		lost := before.Difference(servedPorts(byName))
		o.mutex.Lock()
		o.ports = append(o.ports, sets.List(lost)...)
		o.mutex.Unlock()
	}
}

// take returns the ports that were lost since the last call.
func (o *outages) take() []string {
	o.mutex.Lock()
	defer o.mutex.Unlock()
	ports := o.ports
	o.ports = nil
	return ports
}

func servedPorts(byName map[string]*discoveryv1.EndpointSlice) sets.Set[string] {
	served := sets.New[string]()
	for _, slice := range byName {
		for _, endpoint := range slice.Endpoints {
			if !ptr.Deref(endpoint.Conditions.Ready, false) {
				continue
			}
			for _, port := range slice.Ports {
				served.Insert(ptr.Deref(port.Name, ""))
			}
		}
	}
	return served
}
