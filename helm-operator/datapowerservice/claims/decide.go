// Package claims decides which PersistentVolumeClaims are deleted with a DataPowerService, and writes that into their
// owner references. A claim of storage with deleteClaim has the service as an owner, and the garbage collector deletes
// it with the service. No claim has the StatefulSet as an owner, because the data must outlive it.
//
// It also expands the claims when spec.storage asks for more, and records which user wrote their files.
package claims

import (
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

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
	// deletes says for each claim template whether its claims are deleted with the service.
	deletes map[string]bool
	// storage has the entry of spec.storage for each claim template.
	storage map[string]v1beta3.Storage
	// deleted says that the service is being deleted. It is then never added as an owner: `kubectl delete
	// --cascade=orphan` removes these owner references at the same time.
	deleted bool
	// taken says that another controller owns the StatefulSet with the service's name, and so the claims that it uses.
	taken bool
}

// reference returns the owner reference that deletes a claim with the service. It is not a controller reference,
// because Kubernetes ignores the retention policy of a StatefulSet for claims with a controller. It does not block the
// deletion of the service.
func (s service) reference() metav1.OwnerReference {
	return metav1.OwnerReference{
		APIVersion: serviceGVK.GroupVersion().String(), Kind: serviceGVK.Kind, Name: s.name, UID: s.uid,
	}
}

// templatesOf reads the claim templates from the chart value storage. It skips invalid entries, and their claims are
// kept: users must be able to delete a service with an old mistake.
func templatesOf(storage any) map[string]bool {
	entries, _ := storage.([]any)
	out := map[string]bool{}
	for _, entry := range entries {
		fields, _ := entry.(map[string]any)
		path, _ := fields["path"].(string)
		if fields["type"] != string(v1beta3.StorageTypePersistent) || path == "" {
			continue
		}
		deletes, _ := fields["deleteClaim"].(bool)
		out[datapower.VolumeName(path)] = deletes
	}
	return out
}

// templateOf returns the template of a claim that the service's StatefulSet uses, or would use with more replicas. The
// name is <template>-<service>-<ordinal>. Kubernetes also finds claims by name.
func (s service) templateOf(claim string) (string, bool) {
	rest, ordinal, _ := cutLast(claim, "-")
	n, err := strconv.ParseUint(ordinal, 10, 31)
	if err != nil || strconv.FormatUint(n, 10) != ordinal {
		return "", false
	}
	template, found := strings.CutSuffix(rest, "-"+s.name)
	_, known := s.deletes[template]
	return template, found && known
}

func cutLast(text, separator string) (before, after string, found bool) {
	i := strings.LastIndex(text, separator)
	if i < 0 {
		return text, "", false
	}
	return text[:i], text[i+len(separator):], true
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

// change is a change to the owner references of a claim.
type change struct {
	claim  *metav1.PartialObjectMetadata
	add    []metav1.OwnerReference
	remove []types.UID
}

// decision is the result for all claims of a service.
type decision struct {
	changes []change
	// inherited are claims of a deleted service of the same name that the garbage collector has not deleted yet.
	inherited []string
}

// decide compares the claims of a namespace with the service's spec. released says that Kubernetes no longer makes the
// StatefulSet an owner of claims. Before that, Kubernetes would restore a removed reference.
//
// Only a claim with the service's label is deleted with the service. Kubernetes copies this label from the
// StatefulSet's selector. The name is not enough: template "storage" of a StatefulSet "a-gw" has claims with the same
// names as those for the path /a of "gw".
func decide(s service, claims []metav1.PartialObjectMetadata, released bool) decision {
	var d decision
	for i := range claims {
		claim := &claims[i]
		template, ok := s.templateOf(claim.Name)
		if !ok {
			continue
		}
		o := s.ownersOf(claim)
		if o.former {
			d.inherited = append(d.inherited, claim.Name)
			continue
		}
		deletes := s.deletes[template]
		if !claim.DeletionTimestamp.IsZero() || s.deleted && deletes {
			continue
		}
		c := change{claim: claim}
		switch {
		case deletes && !o.service && !o.foreign && !s.taken && claim.Labels[datapower.ServiceLabel] == s.name:
			c.add = []metav1.OwnerReference{s.reference()}
		case !deletes && o.service:
			c.remove = []types.UID{s.uid}
		}
		if released && !s.taken {
			c.remove = append(c.remove, o.statefulSets...)
		}
		if len(c.add)+len(c.remove) > 0 {
			d.changes = append(d.changes, c)
		}
	}
	slices.Sort(d.inherited)
	return d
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
		case ref.Controller != nil && *ref.Controller:
			out.foreign = true
		}
	}
	return out
}
