package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// editsInARow is the number of edits in each situation. They must end before the work in the background does.
	editsInARow = 5
	editTimeout = 30 * time.Minute
	// editStride is a prime number that spreads the edits over the resources.
	editStride = 397
)

// editLatencies measures the time from an edit until the StatefulSet has it: while the operator is idle, after a
// restart, and while the operator installs n further resources. It must be the last phase, because it does not wait
// for those resources.
func (m *measurement) editLatencies() ([]figure, error) {
	if !isOurs(m.program) {
		return nil, nil
	}
	idle, err := m.editSeveral("idle")
	if err != nil {
		return nil, err
	}
	var restarted []figure
	_, err = m.measure(func() (err error) { restarted, err = m.editAfterRestart(); return err })
	if err != nil {
		return nil, err
	}
	installing, err := m.editDuringInstall()
	return slices.Concat(idle, restarted, installing), err
}

// editAfterRestart sends the first edit at the moment of the start, so its time includes the filling of the caches.
func (m *measurement) editAfterRestart() ([]figure, error) {
	m.stop()
	if err := m.start(); err != nil {
		return nil, err
	}
	first, err := m.edit()
	if err != nil {
		return nil, err
	}
	following, err := m.editSeveral("after a restart")
	return append([]figure{{"at the moment of a restart, ms", first}}, following...), err
}

// editDuringInstall begins its edits when all further resources are created, because the backlog is longest then.
func (m *measurement) editDuringInstall() ([]figure, error) {
	first := m.n * perNamespace // This number is beyond the existing namespaces.
	if err := errors.Join(m.createNamespaces(first), m.each(first, m.create)); err != nil {
		return nil, err
	}
	return m.editSeveral("during an install")
}

// editSeveral edits different resources, one after another.
func (m *measurement) editSeveral(situation string) ([]figure, error) {
	var times []float64
	for range editsInARow {
		took, err := m.edit()
		if err != nil {
			return nil, err
		}
		times = append(times, took)
	}
	slices.Sort(times)
	return []figure{
		{situation + ", median, ms", times[len(times)/2]}, {situation + ", longest, ms", slices.Max(times)},
	}, nil
}

// edit changes one resource, and returns the milliseconds until its StatefulSet has the change.
func (m *measurement) edit() (float64, error) {
	m.edits++
	resource, value := m.resource(m.edits*editStride%m.n), fmt.Sprint("edit-", m.edits)
	ctx, cancel := context.WithTimeout(m, editTimeout)
	defer cancel()
	watcher, err := m.client.Watch(ctx, &appsv1.StatefulSetList{}, client.InNamespace(resource.GetNamespace()),
		client.MatchingFields{"metadata.name": resource.GetName()},
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	if err != nil {
		return 0, fmt.Errorf("watch StatefulSet %s: %w", resource.GetName(), err)
	}
	defer watcher.Stop()
	begin := time.Now()
	if err := m.setVariable(resource, value); err != nil {
		return 0, err
	}
	for event := range watcher.ResultChan() {
		if set, ok := event.Object.(*appsv1.StatefulSet); ok && hasVariable(set, value) {
			return time.Since(begin).Seconds() * 1000, nil
		}
	}
	return 0, fmt.Errorf("the edit did not reach StatefulSet %s; the log ends with:\n%s",
		resource.GetName(), m.processes[0].Log(10))
}
