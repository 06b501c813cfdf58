// Package claims decides which PersistentVolumeClaims are deleted with a DataPowerService, and writes that into their
// owner references. A claim of storage with deleteClaim has the service as an owner, and the garbage collector deletes
// it with the service. No claim has the StatefulSet as an owner, because the data must outlive it.
//
// Data on a claim can be read only with the generated Secrets that encrypted them. So these Secrets are deleted with
// the service only if all its claims are.
//
// The package also names the claim templates, expands the claims when spec.storage asks for more, and records which
// user wrote their files.
package claims

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

var (
	serviceGVK     = v1beta3.GroupVersion.WithKind("DataPowerService")
	statefulSetGVK = schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "StatefulSet"}
)

// service has the facts that determine the owners of its claims.
type service struct {
	name string
	uid  types.UID
	// paths are those of the persistent entries of spec.storage, in sorted order.
	paths []string
	// deletes says for each claim template whether its claims are deleted with the service.
	deletes map[string]bool
	// storage has the entry of spec.storage for each claim template.
	storage map[string]v1beta3.Storage
	// names has the claim templates that another operator has named.
	names Names
	// deleted says that the service is being deleted. It is then never added as an owner: `kubectl delete
	// --cascade=orphan` removes these owner references at the same time.
	deleted bool
	// taken says that another controller owns the StatefulSet with the service's name, and so the claims that it uses.
	taken bool
	// inactive says that the operator deploys no spec, as during a pause. The service is then not added as an owner.
	inactive bool
}

// reference returns the owner reference that deletes a claim with the service. It is not a controller reference,
// because Kubernetes ignores the retention policy of a StatefulSet for claims with a controller. It does not block the
// deletion of the service.
func (s service) reference() metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion: serviceGVK.GroupVersion().String(), Kind: serviceGVK.Kind, Name: s.name, UID: s.uid,
	}
}

// deletionsOf reads the chart value storage, and says for each persistent path whether it has deleteClaim. It skips
// invalid entries, and their claims are kept: users must be able to delete a service with an old mistake.
func deletionsOf(storage any) map[string]bool {
	entries, _ := storage.([]any)
	out := map[string]bool{}
	for _, entry := range entries {
		fields, _ := entry.(map[string]any)
		path, _ := fields["path"].(string)
		if fields["type"] != string(v1beta3.StorageTypePersistent) || path == "" {
			continue
		}
		out[path], _ = fields["deleteClaim"].(bool)
	}
	return out
}

// templateOf returns the template of a claim that the service's StatefulSet uses, or would use with more replicas.
func (s service) templateOf(claim string) (string, bool) {
	template := TemplateOf(claim, s.name)
	_, known := s.deletes[template]
	return template, known
}

// missingMark returns the label that a claim needs so that its name outlasts the service, or nil.
func (s service) missingMark(claim metav1.Object) map[string]string {
	_, isMarked := claim.GetLabels()[datapower.StorageLabel]
	if isMarked || s.otherService(claim) != "" {
		return nil
	}
	for path, template := range s.names {
		if TemplateOf(claim.GetName(), s.name) == template {
			return map[string]string{datapower.StorageLabel: datapower.StorageMark(s.name, path)}
		}
	}
	return nil
}

// keepsAny reports whether a claim of the service may have to outlive the StatefulSet.
func (s service) keepsAny() bool {
	for _, deletes := range s.deletes {
		if !deletes || !s.deleted {
			return true
		}
	}
	return false
}

// otherService returns the service that the label of a claim names, or "" if that is no other service.
func (s service) otherService(claim metav1.Object) string {
	if name := claim.GetLabels()[datapower.ServiceLabel]; name != s.name {
		return name
	}
	return ""
}

// asksToDelete reports whether the spec asks to delete a claim with the service.
func (s service) asksToDelete(claim metav1.Object) bool {
	template, isUsed := s.templateOf(claim.GetName())
	return isUsed && s.deletes[template] && s.otherService(claim) == ""
}

// adopts reports whether the service becomes an owner of a claim.
//
// Only a claim with the service's label is deleted with the service. Kubernetes copies this label from the
// StatefulSet's selector. The name is not enough: template "storage" of a StatefulSet "a-gw" has claims with the same
// names as those for the path /a of "gw".
func (s service) adopts(claim metav1.Object, o owners) bool {
	mayAdd := !s.deleted && !s.taken && !s.inactive
	isFree := !o.service && !o.former && !o.foreign
	isRequested := claim.GetLabels()[datapower.ServiceLabel] == s.name && s.asksToDelete(claim)
	return mayAdd && isFree && isRequested
}

// change is a change to the owner references and the labels of a claim or a Secret.
type change struct {
	object *metav1.PartialObjectMetadata
	add    []metav1.OwnerReference
	remove []types.UID
	labels map[string]string
}

func (c change) changesOwners() bool { return len(c.add)+len(c.remove) > 0 }

func (c change) removesOwner() bool { return len(c.remove) > 0 }

// decision is the result for all claims of a service.
type decision struct {
	changes []change
	// inherited are claims of a deleted service of the same name that the garbage collector has not deleted yet.
	inherited []string
	// shared are claims that the service's StatefulSet would use, and that have the label of another service.
	shared []*metav1.PartialObjectMetadata
	// labelled has the template of each claim that the StatefulSet would use, and that has the service's own label.
	labelled []string
}

// decide compares the claims of a namespace with the service's spec. released says that Kubernetes no longer makes the
// StatefulSet an owner of claims. Before that, Kubernetes would restore a removed reference.
func decide(s service, claims []metav1.PartialObjectMetadata, released bool) decision {
	var d decision
	for i := range claims {
		claim := &claims[i]
		template, isUsed := s.templateOf(claim.Name)
		o := s.ownersOf(claim)
		if isUsed && o.former {
			d.inherited = append(d.inherited, claim.Name)
			continue
		}
		if isUsed && s.otherService(claim) != "" {
			d.shared = append(d.shared, claim)
		}
		if isUsed && claim.Labels[datapower.ServiceLabel] == s.name {
			d.labelled = append(d.labelled, template)
		}
		if c := s.changeOf(claim, o, isUsed && released); c.changesOwners() || c.labels != nil {
			d.changes = append(d.changes, c)
		}
	}
	slices.Sort(d.inherited)
	slices.SortFunc(d.shared, func(a, b *metav1.PartialObjectMetadata) int { return strings.Compare(a.Name, b.Name) })
	return d
}

// changeOf returns the change of one claim, which may be empty.
func (s service) changeOf(claim *metav1.PartialObjectMetadata, o owners, released bool) change {
	c := change{object: claim}
	deletes := s.asksToDelete(claim)
	if !claim.DeletionTimestamp.IsZero() || s.deleted && deletes {
		return c
	}
	c.labels = s.missingMark(claim)
	switch {
	case s.adopts(claim, o):
		c.add = []metav1.OwnerReference{s.reference()}
	case !deletes && o.service:
		c.remove = []types.UID{s.uid}
	}
	if released && !s.taken {
		c.remove = append(c.remove, o.statefulSets...)
	}
	return c
}

// owners classifies the owner references of a claim.
type owners struct {
	// service is the DataPowerService itself.
	service bool
	// former is a deleted DataPowerService of the same name.
	former bool
	// statefulSets are the existing StatefulSet with the service's name and its predecessors.
	statefulSets []types.UID
	// foreign is another controller. It alone decides when the claim is deleted; another owner would delay that.
	foreign bool
	// others says that the claim has further owners, with or without control. The claim stays as long as they do.
	others bool
}

func (s service) ownersOf(claim *metav1.PartialObjectMetadata) owners {
	var out owners
	for _, ref := range claim.OwnerReferences {
		group, _, _ := strings.Cut(ref.APIVersion, "/")
		kind := schema.GroupKind{Group: group, Kind: ref.Kind}
		switch {
		case ref.UID == s.uid:
			out.service = true
		case kind == serviceGVK.GroupKind() && ref.Name == s.name:
			out.former = true
		case kind == statefulSetGVK.GroupKind() && ref.Name == s.name:
			out.statefulSets = append(out.statefulSets, ref.UID)
		default:
			out.others = true
			out.foreign = out.foreign || ptr.Deref(ref.Controller, false)
		}
	}
	return out
}
