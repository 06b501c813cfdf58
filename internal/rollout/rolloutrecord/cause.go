// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxCauses is the number of differences that a cause names at most.
const maxCauses = 4

// SiteCause is the site's part of a cause.
const SiteCause = "chart values or operator"

// explainRestart notes the cause if Kubernetes has given the stable template a new name. before has the old name.
// The sidecar can see the new name first, and then gets the same cause from [rolloutstate.Plan.CauseFor].
func explainRestart(r Record, before Record, o Observation) Record {
	wasStable := before.Stable != nil && !before.HasCandidate()
	isRenamed := before.Desired.Name != "" && before.Desired.Name != r.Desired.Name
	isOld := func(pod rolloutstate.Pod) bool { return pod.Revision == before.Desired.Name }
	// In the stage AdvanceCurrent, Kubernetes may have replaced all old pods already.
	isAdvancing := o.Set != nil && o.Set.Plan.Stage == rolloutstate.AdvanceCurrent
	replacesPods := r.HasCandidate() || isAdvancing || slices.ContainsFunc(o.Pods, isOld)
	if wasStable && isRenamed && replacesPods {
		r.Cause = rolloutstate.RestartCause
		r.HasEdit = false
	}
	return r
}

// CauseOf says why two revisions differ, for example "shop-local/hello.js, spec.env". The result has names and
// versions, but no other values.
func CauseOf(before, after Revision) string {
	if len(before.Spec) == 0 || len(after.Spec) == 0 {
		return ""
	}
	before = withoutNameHashes(before)
	after = withoutNameHashes(after)
	causes := slices.Concat(changedFields(before, after), changedFiles(before, after))
	for _, name := range changedInputs(before, after, revision.Secret) {
		causes = append(causes, "Secret "+name)
	}
	causes = text.First(causes, maxCauses)
	if before.Site != after.Site || len(causes) == 0 {
		causes = append(causes, SiteCause)
	}
	return rolloutstate.CleanCause(strings.Join(causes, ", "))
}

// EditOf names the fields of the spec and the files in which two revisions differ. It is empty if they are unknown.
func EditOf(before, after Revision) string {
	if !haveSpecs(before, after) {
		return ""
	}
	before = withoutNameHashes(before)
	after = withoutNameHashes(after)
	edits := slices.Concat(changedFields(before, after), changedFiles(before, after))
	return rolloutstate.CleanCause(strings.Join(text.First(edits, maxCauses), ", "))
}

// nameHash matches the suffix that Kustomize derives from the content of a generated object, also within JSON.
var nameHash = regexp.MustCompile(`-[245-9bcdfghkmt]{10}("|$)`)

// withoutNameHashes lets an object that Kustomize renames at each edit count as one object.
func withoutNameHashes(r Revision) Revision {
	r.Spec = nameHash.ReplaceAll(r.Spec, []byte("$1"))
	r.Secrets = byPlainName(r.Secrets)
	r.ConfigMaps = byPlainName(r.ConfigMaps)
	r.Files = byPlainName(r.Files)
	return r
}

func byPlainName[V any](objects map[string]V) map[string]V {
	plain := map[string]V{}
	for _, name := range slices.Sorted(maps.Keys(objects)) {
		plain[nameHash.ReplaceAllString(name, "")] = objects[name]
	}
	return plain
}

// changedFields begins with the version, which also changes when a channel moves.
func changedFields(before, after Revision) (causes []string) {
	a := podFieldsOf(before)
	b := podFieldsOf(after)
	if from, to := before.Firmware(), after.Firmware(); from != to {
		causes = append(causes, "spec.version "+from+" to "+to)
		delete(a, "license") // Another version may need another licence.
		delete(b, "license")
	}
	for _, field := range sets.List(sets.KeySet(a).Union(sets.KeySet(b)).Delete("version")) {
		if !reflect.DeepEqual(a[field], b[field]) {
			causes = append(causes, "spec."+field)
		}
	}
	return causes
}

// changedFiles names the changed files of each ConfigMap, or the ConfigMap itself if its files are unknown.
func changedFiles(before, after Revision) (causes []string) {
	for _, name := range changedInputs(before, after, revision.ConfigMap) {
		a := before.Files[name]
		b := after.Files[name]
		files := slices.DeleteFunc(sets.List(sets.KeySet(a).Union(sets.KeySet(b))), func(file string) bool {
			return a == nil || b == nil || a[file] == b[file]
		})
		for _, file := range files {
			causes = append(causes, name+"/"+file)
		}
		if len(files) == 0 {
			causes = append(causes, "ConfigMap "+name)
		}
	}
	return causes
}

// noteCause records the cause of a new desired revision. After a revert, the cause is what the revert takes back.
func noteCause(r Record, before Record) Record {
	editsCandidate := r.HasCandidate() && r.Desired.Hash != r.Stable.Hash && editsSpec(before.Desired, r.Desired)
	switch {
	case r.Desired.Hash == before.Desired.Hash && !editsCandidate:
	case isReturning(r):
		r.Cause = "return: " + CauseOf(*r.Stable, r.Desired)
		r.HasEdit = true
	case r.HasCandidate():
		r.Cause = CauseOf(*r.Stable, r.Desired)
		r.HasEdit = hasUserEdit(*r.Stable, r.Desired)
	default:
		r.Cause = CauseOf(before.Desired, r.Desired)
		if r.Stable != nil && r.Cause != "" {
			r.Cause = "revert of " + r.Cause
		}
	}
	return r
}
