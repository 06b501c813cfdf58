// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

// This file lets a command that waits for a rollout notice that its edit was taken back. The names of the revisions do
// not show that, because a renewal or a site change gives the earlier spec and ConfigMaps a new name.

// HasUnstableEdit reports whether the candidate has an edit of the spec or of a ConfigMap.
func (r Record) HasUnstableEdit() bool { return r.HasBegunChange() && !r.IsBackAt(*r.Stable) }

// IsBackAt reports whether the desired revision has the pod fields and the ConfigMaps of an earlier revision.
func (r Record) IsBackAt(earlier Revision) bool {
	return !hasUserEdit(earlier, r.Desired) || restores(earlier, r.Desired)
}
