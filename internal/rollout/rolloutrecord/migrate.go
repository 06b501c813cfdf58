// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// This file reads the rollout records of releases 0.0.4 to 0.8.0. A stable revision keeps its stored form until
// another revision becomes stable, so a record of any later release can contain such a revision.

// migrate completes the support of a revision that release 0.1.0 has stored. spec is the revision's effective spec.
func migrate(r Revision, spec *v1beta3.DataPowerServiceSpec) Revision {
	if r.Support != nil {
		r.Support = traffic.AsStored(r.Support.Migrate(spec))
	}
	return r
}

// migrateGaps gives a kind to the gaps that the releases up to 0.8.0 have stored.
func migrateGaps(r *Revision) {
	for i, gap := range r.Gaps {
		r.Gaps[i] = gap.Migrate(r.Checks)
	}
}

// snapshotsDiffer compares the ConfigMaps of revisions without their hashes. Release 0.1.0 has stored only the names of
// the snapshot.
func snapshotsDiffer(a, b Revision) bool { return !slices.Equal(snapshotOf(a), snapshotOf(b)) }

func snapshotOf(r Revision) []revision.Ref {
	template, err := r.PodTemplate()
	if err != nil {
		return nil
	}
	return revision.SnapshotHolders(&template.Spec)
}

// wasStoredAs reports whether old is the entry that release 0.0.4 stored for the mistake.
func wasStoredAs(m Mistake, old Mistake) bool {
	if m.LegacyText != "" {
		return old.Place == "" && strings.Contains(old.Message, m.LegacyText)
	}
	return old.ID == m.LegacyID
}
