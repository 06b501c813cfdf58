// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// These keys say from where the service was deployed. The deploy.sh of 0.7.0 reads and writes the first three too.
const (
	// keyFolder is the deployed folder, relative to the script. keyScript is the script's path in its repository.
	keyFolder = "folder"
	keyScript = "script"
	// keyCommit is the commit of the last success.
	keyCommit = "commit"

	keyFirstCommit = "firstCommit"
	keyOrigin      = "origin"
)

// These keys describe the newest commit whose apply has begun, whether or not its rollout has succeeded.
const (
	keyAppliedCommit = "appliedCommit"
	keyAppliedTime   = "appliedTime"
	// keyAppliedBeside is the value of keyCommit that the command has last seen or written. Another value shows that a
	// script has deployed since, which knows none of these keys.
	keyAppliedBeside = "appliedBeside"
)

// record is the ConfigMap SERVICE-deploy-record. A tenant can edit it, so its values are input.
type record struct {
	data map[string]string
	// version is empty if the ConfigMap does not exist.
	version string
}

// lastSuccess returns the commit of the last success, without the mark of edits.
func (r record) lastSuccess() string { return strings.TrimSuffix(r.data[keyCommit], dirtySuffix) }

func (r record) repository() repository { return repository{r.data[keyFirstCommit], r.data[keyOrigin]} }

// entriesAtStart returns what to record before the apply.
func (r record) entriesAtStart(p project, c checkout, now time.Time) map[string]string {
	entries := map[string]string{keyFolder: p.folder}
	if c.commit == "" {
		return entries
	}
	entries[keyAppliedBeside] = r.lastSuccess()
	if newest := r.newest(); newest.commit == c.commit && !newest.time.IsZero() {
		return entries // A time from the future would otherwise advance with each repetition.
	}
	committed := c.time
	if committed.After(now) {
		committed = now
	}
	entries[keyAppliedCommit] = c.commit
	entries[keyAppliedTime] = committed.UTC().Format(time.RFC3339)
	return entries
}

// entriesAtSuccess returns what to record after the rollout. The repository's values are only filled in.
func (r record) entriesAtSuccess(p project, c checkout) map[string]string {
	entries := map[string]string{
		keyCommit:      c.describe(),
		keyScript:      p.scriptInGit,
		keyFirstCommit: cmp.Or(r.data[keyFirstCommit], c.firstCommit),
		keyOrigin:      cmp.Or(r.data[keyOrigin], c.origin),
	}
	if r.hasAppliedCommit() {
		entries[keyAppliedBeside] = cmp.Or(c.commit, unknownCommit)
	}
	maps.DeleteFunc(entries, func(_, value string) bool { return value == "" })
	return entries
}

func (t target) recordName() string { return t.key.Name + "-deploy-record" }

func (t target) recordObject() *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: t.Namespace, Name: t.recordName()}
}

func (t target) readRecord(ctx context.Context) (record, error) {
	stored := t.recordObject()
	if err := t.Objects.Get(ctx, client.ObjectKeyFromObject(stored), stored); client.IgnoreNotFound(err) != nil {
		return record{}, fmt.Errorf("read ConfigMap %s: %w", stored.Name, err)
	}
	return record{stored.Data, stored.ResourceVersion}, nil
}

func (d *deployment) recordStart(ctx context.Context) error {
	return d.writeRecord(ctx, d.record.entriesAtStart(d.project, d.checkout, d.Clock.Now()))
}

// recordSuccess leaves the record alone if a later deployment or a person has changed it during the rollout.
func (d *deployment) recordSuccess(ctx context.Context) error {
	current, err := d.target.readRecord(ctx)
	if err != nil {
		return err
	}
	if !d.onlyWatches && maps.Equal(current.data, d.record.data) {
		d.record = current
		return d.writeRecord(ctx, current.entriesAtSuccess(d.project, d.checkout))
	}
	if err := d.checkNotReplaced(ctx); err != nil {
		return err
	}
	fmt.Fprintln(d.Out, "The record stays as it is, because it describes a newer deployment.")
	return nil
}

// writeRecord adds entries to the record, unless the record has changed since the command has read it. The field
// managers are those of the kubectl commands with which people write the record.
func (d *deployment) writeRecord(ctx context.Context, entries map[string]string) (err error) {
	stored := d.target.recordObject()
	if d.record.version == "" {
		stored.Data = entries
		err = d.target.Objects.Create(ctx, stored, client.FieldOwner("kubectl-create"))
	} else {
		change := corev1.ConfigMap{ResourceVersion: d.record.version, Data: entries}
		patch, _ := json.Marshal(change) // Strings can always be encoded.
		err = d.target.Objects.Patch(ctx, stored, client.RawPatch(types.MergePatchType, patch),
			client.FieldOwner("kubectl-patch"))
	}
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("another deployment of %s has begun: deploy again when it has ended", d.target.key)
	}
	if err != nil {
		return fmt.Errorf("write ConfigMap %s: %w", stored.Name, err)
	}
	d.record = record{stored.Data, stored.ResourceVersion}
	return nil
}
