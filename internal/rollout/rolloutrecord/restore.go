package rolloutrecord

import (
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// MoveTo returns the record of a service that was restored into another namespace. The namespace appears in a label of
// the pods and in the DNS name of their peers, so the templates change and get new names.
//
// A restored StatefulSet still creates pods under the old names. The record keeps these originals as superseded
// revisions, so that the client Service fits their ports.
func MoveTo(r Record, namespace, service string) Record {
	if r.Namespace == namespace {
		return r
	}
	label := func(namespace string) string {
		instance := datapower.Labels(namespace, service)[datapower.InstanceLabel]
		return fmt.Sprintf("%q:%q", datapower.InstanceLabel, instance)
	}
	peers := func(namespace string) string { return fmt.Sprintf(`"%s-headless.%s.svc"`, service, namespace) }
	field := func(namespace string) string { return fmt.Sprintf(`"namespace":%q`, namespace) }
	inTemplate := strings.NewReplacer(label(r.Namespace), label(namespace), peers(r.Namespace), peers(namespace))
	inSet := strings.NewReplacer(label(r.Namespace), label(namespace), field(r.Namespace), field(namespace))

	superseded := slices.Clone(r.Superseded) // A backup can also have pods of these revisions.
	r.Superseded = nil
	wasReplaced := r.Replaced != nil
	r.Replaced = nil // This revision has no template that could move.
	r = editRevisions(r, func(moved *Revision) {
		renewed := NewRevision([]byte(inTemplate.Replace(string(moved.Template))))
		if moved.Name != "" && !slices.ContainsFunc(superseded, hasName(moved.Name)) {
			original := Revision{Name: moved.Name, Hash: renewed.Hash, Support: moved.Support, Peerings: moved.Peerings}
			superseded = append(superseded, original)
		}
		moved.Name = ""
		moved.Hash = renewed.Hash
		moved.Template = renewed.Template
	})
	if wasReplaced { // The advice must still know that the newest change was no edit.
		r.Replaced = &Revision{}
	}
	r.Superseded = superseded
	r.Selected = ""
	r.Arranged = nil
	r.Namespace = namespace
	r.StatefulSet = []byte(inSet.Replace(string(r.StatefulSet)))
	return r
}

// originalsInUse returns the originals of [MoveTo] that pods run, or from which Kubernetes may still create pods.
func originalsInUse(r Record, o Observation) (kept []Revision) {
	for _, revision := range r.Superseded {
		isOriginal := revision.Hash != ""
		// A restore creates the StatefulSet last, and without its status.
		mayBeCurrent := o.Set == nil || o.Set.Current == "" || o.Set.Current == revision.Name
		if isOriginal && (mayBeCurrent || o.anyHas(revision.Name)) {
			kept = append(kept, revision)
		}
	}
	return kept
}

// isOriginalOfStable reports whether the stable revision had this name before a restore into another namespace.
func isOriginalOfStable(r Record, name string) bool {
	at := slices.IndexFunc(r.Superseded, hasName(name))
	return at >= 0 && r.Superseded[at].Hash == r.Stable.Hash
}
