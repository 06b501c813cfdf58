// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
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
	// keyStableAtNextApply identifies the revision that was stable at the first apply after the last success.
	keyStableAtNextApply = "stableAtNextApply"
)

// errOvertaken is returned if the record has changed between a read and a write.
var errOvertaken = errors.New("another deployment")

// record is the ConfigMap SERVICE-deploy-record. A tenant can edit it, so its values are input.
type record struct {
	data map[string]string
	// version is empty if the ConfigMap does not exist.
	version string
}

// lastSuccess returns the commit of the last success, without the mark of edits.
func (r record) lastSuccess() string { return releases.ID(r.data[keyCommit]) }

// hasUnlistedSuccess reports whether the releases lack the last success, as in format 12 or after a script. Such a
// success may be newer than [keyAppliedCommit].
func (r record) hasUnlistedSuccess() bool {
	isListed := releases.Decode(r.data[releases.Key]).HasSucceeded(r.lastSuccess())
	return releases.IsCommitID(r.lastSuccess()) && !isListed
}

// releases always includes the last success.
func (r record) releases() releases.List {
	list := releases.Decode(r.data[releases.Key])
	if r.hasUnlistedSuccess() {
		return list.With(r.data[keyCommit], "", true)
	}
	return list
}

// describesSameDeployment reports whether two records are equal, apart from the releases. Another run of the same
// commit may have extended the releases.
func (r record) describesSameDeployment(other record) bool {
	own := maps.Clone(r.data)
	others := maps.Clone(other.data)
	delete(own, releases.Key)
	delete(others, releases.Key)
	return maps.Equal(own, others)
}

func (r record) repository() repository { return repository{r.data[keyFirstCommit], r.data[keyOrigin]} }

// entriesAtStart returns what to record before the apply. stable is the result of [target.readStable].
func (r record) entriesAtStart(p project, c checkout, stable string, now time.Time) map[string]string {
	entries := map[string]string{keyFolder: p.folder}
	if c.commit == "" {
		return entries
	}
	newest := r.newest()
	followsSuccess := newest.commit == r.lastSuccess() && newest.commit != c.commit
	if followsSuccess {
		entries[keyStableAtNextApply] = stable
	}
	if newest.commit == c.commit && !newest.time.IsZero() {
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

// ending is the result of the wait for a deployment that the cluster still has.
type ending struct {
	// revision is empty if the name is unknown.
	revision     string
	hasSucceeded bool
}

// entriesAtEnd returns what to record after the wait. The repository's values are only filled in.
func (r record) entriesAtEnd(p project, c checkout, end ending) map[string]string {
	entries := map[string]string{}
	list := r.releases()
	if c.commit != "" {
		list = list.With(c.describe(), end.revision, end.hasSucceeded)
	}
	if len(list) > 0 {
		entries[releases.Key] = list.Encode()
	}
	if end.hasSucceeded {
		entries[keyCommit] = c.describe()
		entries[keyScript] = p.scriptInGit
		entries[keyFirstCommit] = cmp.Or(r.data[keyFirstCommit], c.firstCommit)
		entries[keyOrigin] = cmp.Or(r.data[keyOrigin], c.origin)
	}
	maps.DeleteFunc(entries, func(_, value string) bool { return value == "" })
	return entries
}

func (t target) recordName() string { return releases.RecordName(t.key.Name) }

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

// readStable identifies the service's stable revision by its hash, which a restart or a restore does not change.
func (t target) readStable(ctx context.Context) (string, error) {
	rollouts, err := rolloutrecord.ReadRecord(ctx, t.Objects, t.key, "")
	if err != nil || rollouts.Stable == nil {
		return "none", client.IgnoreNotFound(err)
	}
	return rollouts.Stable.Hash, nil
}

func (d *deployment) recordStart(ctx context.Context) error {
	return d.writeRecord(ctx, d.record.entriesAtStart(d.project, d.checkout, d.stable, d.Clock.Now()))
}

// recordEnd leaves the record alone if a later deployment or a person has changed it during the rollout.
func (d *deployment) recordEnd(ctx context.Context, end ending) (isRecorded bool, _ error) {
	if d.recordsNothing {
		return false, nil
	}
	isOvertaken := func(err error) bool { return errors.Is(err, errOvertaken) }
	err := retry.OnError(retry.DefaultRetry, isOvertaken, func() error {
		current, err := d.target.readRecord(ctx)
		isRecorded = err == nil && current.describesSameDeployment(d.record)
		if !isRecorded {
			return err
		}
		d.record = current
		return d.writeRecord(ctx, current.entriesAtEnd(d.project, d.checkout, end))
	})
	return isRecorded, err
}

func (d *deployment) recordSuccess(ctx context.Context) error {
	isRecorded, err := d.recordEnd(ctx, ending{d.revision, true})
	if err != nil || isRecorded {
		return err
	}
	// The other deployment may have changed an object that the service does not name.
	found, err := d.target.compare(ctx, d.target.objects)
	if err != nil {
		return err
	}
	if found.changed != "" {
		return d.replacedError(found.changed)
	}
	fmt.Fprintln(d.Out, "The record stays as it is, because it describes another deployment of the same objects.")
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
		return d.overtakenError()
	}
	if err != nil {
		return fmt.Errorf("write ConfigMap %s: %w", stored.Name, err)
	}
	d.record = record{stored.Data, stored.ResourceVersion}
	return nil
}
