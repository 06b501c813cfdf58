// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package writes_test lets each write of the helm-operator fail. Afterwards, the pods must run the current spec.
// By default a sample of the cases runs, and FAULTS=full runs all cases.
package writes_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/test/lib/faultcases"
)

// serviceKind says who replaces the pods of a service: Kubernetes, or the operator.
type serviceKind struct{ name, spec string }

var serviceKinds = []serviceKind{{"plain", "replicas: 1"}, {"gated", "{replicas: 2, rolloutGate: {}}"}}

// rolloutWrites begin a rollout. Between these two writes, the record and the StatefulSet disagree.
var rolloutWrites = []write{
	{"write configmaps/" + revision.RecordName(serviceName), 1}, {"write statefulsets/" + serviceName, 1},
}

// operation is an install or an update of one kind of service. Both lead to the changed spec.
type operation struct {
	kind     serviceKind
	isUpdate bool
	// writes are the writes of an undisturbed run.
	writes []write
}

func (o operation) String() string {
	if o.isUpdate {
		return o.kind.name + " update"
	}
	return o.kind.name + " install"
}

// faultCase is an operation in which one write fails.
type faultCase struct {
	*service
	operation operation
	fault     fault
	// reverts is true if the user changes to the original spec while the write fails.
	reverts bool
	// restarts is true if the helm-operator is killed while the write fails.
	restarts bool
	// hasFailed is true once the write has failed. failuresBefore counts the failures before the user's decision.
	hasFailed      bool
	failuresBefore int
}

// waveSize limits the cases that run at the same time. The operator retries failures before it installs new services,
// so on two cores, hundreds of failing services would delay the installs beyond [progressTimeout].
const waveSize = 100

// Each case is a service of its own.
func TestThePodsRunTheCurrentSpecAfterAnyFailedWrite(t *testing.T) {
	b := newTestbed(t)
	operations, outdated := discoverWrites(b)
	cases := casesOf(b, operations, faultcases.Seeded(t))
	for wave := range slices.Chunk(cases, waveSize) {
		runWave(b, wave, outdated)
	}
	requireFailedWrites(t, cases)
	for _, s := range b.services {
		t.Run(s.name, func(t *testing.T) { assert.NoError(t, s.failure) })
	}
}

// runWave runs cases side by side. They share one restart of the helm-operator, during which the outdated records are
// put back.
func runWave(b *testbed, cases []*faultCase, outdated []outdatedRecord) {
	var continuing, restarting []*faultCase
	for _, c := range cases {
		if c.operation.isUpdate {
			c.deploy(original)
		}
		if c.restarts {
			restarting = append(restarting, c)
		} else {
			continuing = append(continuing, c)
		}
	}
	b.run("before the updates")

	for _, c := range continuing {
		c.begin(c.recoverWithoutRestart)
	}
	b.run("without a restart")

	for _, c := range restarting {
		c.begin(c.awaitFailure)
	}
	b.run("before the restart")
	b.Program(b.helmOperator.Program).Stop(syscall.SIGKILL)
	for _, c := range restarting {
		c.decide()
		c.endFault()
	}
	for _, record := range outdated {
		record.putBack()
	}
	b.Start(b.helmOperator)
	b.run("after the restart")
}

// discoverWrites installs and updates one service of each kind without a fault. It returns these operations, and the
// records that the services had before the update.
func discoverWrites(b *testbed) (operations []operation, outdated []outdatedRecord) {
	var services []*service
	for _, kind := range serviceKinds {
		services = append(services, b.add(kind.name+"/an older record is put back", kind.spec))
	}
	for _, v := range []variant{original, changed} {
		for _, s := range services {
			b.injector.arm(s.Namespace, fault{})
			s.deploy(v)
		}
		b.run("without a fault")
		for i, s := range services {
			require.NoError(b, s.failure)
			o := operation{kind: serviceKinds[i], isUpdate: v == changed}
			o.writes = slices.DeleteFunc(b.injector.trafficOf(s.Namespace).writes, isRepeatedStatus)
			require.Subset(b, o.writes, rolloutWrites, o.String())
			b.Logf("%s: %q", o, o.writes)
			operations = append(operations, o)
			if v == original {
				outdated = append(outdated, recordOf(s))
			}
		}
	}
	return operations, outdated
}

// isRepeatedStatus selects all writes of the status but the first. Their number depends on the timing of the pods.
func isRepeatedStatus(w write) bool { return strings.HasSuffix(w.target, "/status") && w.number > 1 }

// variations is the number of cases for one write: with and without a revert, with and without a restart, and with a
// refusal or a server error.
const variations = 8

// casesOf returns all variations of the writes that begin a rollout, and one random variation of each other write. With
// FAULTS=full, it returns all variations of all writes.
func casesOf(b *testbed, operations []operation, random *rand.Rand) []*faultCase {
	var cases []*faultCase
	for _, o := range operations {
		for _, w := range o.writes {
			beginsRollout := o.isUpdate && slices.Contains(rolloutWrites, w)
			chosen := random.Perm(variations)
			if !faultcases.Full() && !beginsRollout {
				chosen = chosen[:1]
			}
			for _, variation := range chosen {
				cases = append(cases, newCase(b, o, w, variation))
			}
		}
	}
	return cases
}

func newCase(b *testbed, o operation, w write, variation int) *faultCase {
	c := &faultCase{operation: o, reverts: variation&1 != 0, restarts: variation&2 != 0}
	c.fault = fault{write: w, code: http.StatusServiceUnavailable}
	if variation&4 != 0 {
		c.fault.code = http.StatusForbidden
	}
	c.service = b.add(c.title(), o.kind.spec)
	return c
}

func (c *faultCase) title() string {
	return fmt.Sprintf("%s/%s/%d,revert=%t,restart=%t", c.operation,
		strings.ReplaceAll(c.fault.String(), "/", " "), c.fault.code, c.reverts, c.restarts)
}

// deploy sets the spec, and makes it the goal of the next phase.
func (s *service) deploy(v variant) {
	s.set(v)
	s.step = s.runsCurrentSpec
}

// begin arms the fault and starts the operation.
func (c *faultCase) begin(step func() error) {
	c.bed.injector.arm(c.Namespace, c.fault)
	c.set(changed)
	c.step = step
}

func (c *faultCase) failures() int { return c.bed.injector.trafficOf(c.Namespace).failures }

// awaitFailure succeeds once the write has failed, or once the operation has ended without this write.
func (c *faultCase) awaitFailure() error {
	if c.failures() > 0 {
		return nil
	}
	return c.runsCurrentSpec()
}

// decide keeps or reverts the spec.
func (c *faultCase) decide() {
	if c.reverts {
		c.set(original)
	}
	c.failuresBefore = c.failures()
	c.hasFailed = c.failuresBefore > 0
}

func (c *faultCase) endFault() {
	c.bed.injector.arm(c.Namespace, fault{})
	c.step = c.runsCurrentSpec
}

var errUndecided = errors.New("the helm-operator has not reacted to the present spec")

// recoverWithoutRestart keeps or reverts the spec after the first failure. A refusal ends together with that decision,
// because a further refusal would make the operator render again. A server error ends only when the operator has seen
// the decision, because a quick retry would simply finish the operation.
func (c *faultCase) recoverWithoutRestart() error {
	switch {
	case c.failures() == 0:
		return c.runsCurrentSpec()
	case c.fault.code == http.StatusForbidden:
		c.bed.injector.pause.Lock()
		defer c.bed.injector.pause.Unlock()
		c.decide()
		c.endFault()
		return errUndecided
	case !c.hasFailed:
		c.decide()
	}
	resource := &v1beta3.DataPowerService{}
	if err := c.read(serviceName, resource); err != nil {
		return err
	}
	// The failing write may keep the status from being written. Of two further failures, only the first can come from
	// a reconcile that began before the decision.
	if resource.Status.ObservedGeneration == c.generation || c.failures() >= c.failuresBefore+2 {
		c.endFault()
	}
	return errUndecided
}

// requireFailedWrites checks that the faults took effect. Only a repeated write may be missing, because the operator
// needs fewer steps for a rollout if it observes several changes of the pods at once.
func requireFailedWrites(t *testing.T, cases []*faultCase) {
	missed := 0
	for _, c := range cases {
		if c.hasFailed {
			continue
		}
		missed++
		if c.fault.number == 1 && c.failure == nil {
			c.failure = errors.New("the operation ended without the write that was to fail")
		}
	}
	t.Logf("%d cases, of which %d ended without the write that was to fail", len(cases), missed)
	require.Less(t, missed, len(cases)/4, "too few writes have failed")
}

// outdatedRecord is a rollout record with a valid seal, which a newer record has replaced since.
type outdatedRecord struct {
	service *service
	saved   *corev1.ConfigMap
}

func recordOf(s *service) outdatedRecord {
	saved := &corev1.ConfigMap{}
	key := client.ObjectKey{Namespace: s.Namespace, Name: revision.RecordName(serviceName)}
	require.NoError(s, s.Kube.Get(s.Context(), key, saved))
	return outdatedRecord{service: s, saved: saved}
}

// putBack restores the record, as a user or a backup tool could.
func (r outdatedRecord) putBack() {
	r.saved.ResourceVersion = ""
	require.NoError(r.service, r.service.Kube.Update(r.service.Context(), r.saved))
}
