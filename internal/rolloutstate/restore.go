package rolloutstate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// isRestoring reports whether a restored pod still waits for its data. Until then no rollout may run, because
// Kubernetes' rolling update cannot leave out single pods.
func isRestoring(pods []Pod) bool {
	return slices.ContainsFunc(pods, func(pod Pod) bool { return pod.AwaitsData })
}

// MoveTo returns the record of a service that was restored into another namespace. The namespace appears in a label of
// the pods and in the DNS name of their peers, so the templates change and get new names.
func (r Record) MoveTo(namespace, service string) Record {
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

	r, _ = r.Edit(func(moved *Revision) error {
		renewed := NewRevision([]byte(inTemplate.Replace(string(moved.Template))))
		moved.Name, moved.Hash, moved.Template = "", renewed.Hash, renewed.Template
		return nil
	})
	r.Superseded, r.Selected, r.Arranged = nil, "", nil
	r.Namespace, r.StatefulSet = namespace, []byte(inSet.Replace(string(r.StatefulSet)))
	return r
}
