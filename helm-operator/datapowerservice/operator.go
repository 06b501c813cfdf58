// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/crds"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/lanes"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/rollouts"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
)

// operatorRun is a [run] in the operator. It implements [kind.Run].
type operatorRun struct {
	*run
	kind  *serviceKind
	store *store.Store
	// ticket has the lane that the assembly occupies.
	ticket lanes.Ticket
	// versions identifies the usable inputs for the status. appliedVersions is set once these inputs are applied.
	versions, appliedVersions observed.Versions
}

func (k *serviceKind) newOperatorRun(cr *unstructured.Unstructured, cluster kind.Cluster) *operatorRun {
	cache := k.caches.Get(cr)
	r := &operatorRun{run: newRun(k.source, k.stager, cache, cr, cluster), kind: k}
	r.store = &store.Store{
		Cached: k.cached, Live: k.live, Writer: k.writer, AddMetadata: r.AddMetadata, Cache: &cache.store,
	}
	return r
}

func (r *operatorRun) Load(ctx context.Context, in kind.Staging) error {
	if err := r.stager.Load(ctx, in); err != nil {
		return err
	}
	return r.restoreDropped(ctx)
}

// Values reads and assembles the inputs.
func (r *operatorRun) Values(ctx context.Context) (map[string]any, error) {
	if err := r.readSpec(ctx); err != nil {
		return nil, err
	}
	if r.key == "" {
		message := fmt.Sprintf("Secret %q is being generated", assembly.HashKeyOf(r.service.Name).Name)
		return nil, &kind.BlockedError{Reason: datapower.ReasonReferenceNotFound, Message: message, Waits: true}
	}
	var err error
	if r.versions, err = r.readVersions(ctx); err != nil {
		return nil, err
	}
	assembled, err := r.assembleInLane(ctx)
	if err != nil {
		return nil, err
	}
	found, err := r.readFacts(ctx)
	if err != nil {
		return nil, err
	}
	return r.accept(ctx, assembled, found)
}

// assembleInLane lets a large service wait for its turn. A new process begins with the checkpoint in the record.
func (r *operatorRun) assembleInLane(ctx context.Context) (assembly.Revision, error) {
	in := r.inputs()
	in.Enter = func(class lanes.Class) (lanes.Class, error) {
		err := r.kind.lanes.Enter(&r.ticket, r.service.Namespace, class)
		return r.ticket.Class(), err
	}
	versions, err := in.VersionsDigest(ctx, r.kind.cached)
	if err != nil {
		return assembly.Revision{}, err
	}
	if r.cache.assembly.IsEmpty() {
		r.cache.assembly.Last = r.store.Resume(r.service, r.stager.Record().Checkpoint, versions)
	}
	return r.assemble(ctx, in, versions)
}

// readFacts also labels the PersistentVolumeClaims that were written by user 101.
func (r *operatorRun) readFacts(ctx context.Context) (found facts, err error) {
	if found.leftovers, err = r.leftovers(ctx, r.service); err != nil {
		return found, err
	}
	if found.monitor, err = r.readMonitor(ctx); err != nil {
		return found, err
	}
	if len(r.source.config.MonitorDefaults()) > 0 {
		foreign, err := r.kind.reporter.ForeignCRDs(ctx)
		if err != nil {
			return found, err
		}
		found.monitor["foreignCRD"] = slices.Contains(foreign, crds.Monitors)
	}
	paths := claims.PersistentPaths(&r.service.Spec)
	if len(paths) == 0 {
		return found, nil
	}
	// The name of a claim template is final, and the cache may lack a PVC that was just marked or restored.
	live := func() ([]metav1.PartialObjectMetadata, error) {
		return claims.List(ctx, r.kind.live, r.service.Namespace)
	}
	if found.claimNames, err = claims.NamesOf(r.service.Name, paths, r.stager.Record(), live); err != nil {
		return found, err
	}
	users := claims.Users{Cached: r.kind.cached, Live: r.kind.live, Writer: r.kind.writer}
	found.hasLegacyVolumes, err = users.RecordLegacy(ctx, r.service, found.claimNames)
	return found, err
}

func (r *operatorRun) IsRecorded(ctx context.Context, in kind.Staging) (bool, error) {
	return r.stager.IsRecorded(ctx, in)
}

func (r *operatorRun) Stage(
	ctx context.Context, in kind.Staging, rendered kind.Objects,
) (kind.Objects, kind.Commit, error) {
	return r.stage(ctx, in, r.deployment(rendered))
}

func (r *operatorRun) stage(
	ctx context.Context, in kind.Staging, deployment rollouts.Deployment,
) (kind.Objects, kind.Commit, error) {
	staged, err := r.stager.Stage(ctx, in, deployment)
	return staged.Objects, r.commitOf(in, staged.Record), err
}

// NextStep is the first step that knows whether the inputs were applied.
func (r *operatorRun) NextStep(ctx context.Context, in kind.Staging) (kind.Step, error) {
	if in.IsCurrent && r.values != nil {
		r.appliedVersions = r.versions
		r.appliedVersions.SetDigest(in.DeployedInputs)
	}
	step, record, err := r.stager.NextStep(ctx, in)
	if record != nil {
		step.Record = r.commitOf(in, *record)
	}
	return step, err
}

// commitOf returns the function that saves a record.
func (r *operatorRun) commitOf(in kind.Staging, record rolloutrecord.Record) kind.Commit {
	record.Dropped = r.dropped
	// The checkpoint is renewed only if the record is written anyway, or another executable has written the stored
	// checkpoint. Otherwise each annotation on a shared Secret would cause a write for every service.
	checkpoint := func(recordChanges bool) json.RawMessage {
		if !recordChanges && store.IsOfThisProgram(record.Checkpoint) {
			return nil
		}
		return r.store.Checkpoint(r.cache.assembly.Last)
	}
	extras := rollouts.Extras{Checkpoint: checkpoint, AddMetadata: r.AddMetadata}
	return func(ctx context.Context) error { return r.stager.Save(ctx, in, record, extras) }
}

func (r *operatorRun) forStore(exists kind.ExistenceCheck) store.Service {
	return store.Service{
		Resource: r.cr, Desired: r.revision, Record: r.stager.Record(), AwaitsKey: r.stager.AwaitsKey(), Exists: exists,
	}
}

func (r *operatorRun) Restore(ctx context.Context, missing []string) (map[string]map[string][]byte, error) {
	return r.store.Restore(ctx, r.forStore(nil), missing)
}

func (r *operatorRun) Write(ctx context.Context, exists kind.ExistenceCheck) error {
	return r.store.Write(ctx, r.forStore(exists))
}

func (r *operatorRun) Prune(
	ctx context.Context, exists kind.ExistenceCheck, hibernating bool,
) ([]kind.Event, error) {
	err := r.store.Prune(ctx, r.forStore(exists), hibernating)
	return r.cache.store.TakeEvents(), errors.Join(err, r.adoptEvidence(ctx, exists))
}

func (r *operatorRun) Finish() []string {
	r.revision = assembly.Revision{} // The files may be large, and the write of the status may be slow.
	r.kind.lanes.Leave(&r.ticket)
	last := r.cache.assembly.Last
	var needs traffic.Needs
	if len(last.Ports.Unserved) > 0 {
		needs = r.stager.Record().Desired.Needs()
	}
	return slices.Concat(r.store.Warnings(r.cr), droppedWarnings(r.dropped), last.Warnings, needs.Warnings)
}
