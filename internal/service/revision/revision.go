// Package revision defines how the files that a gateway starts from are stored: in immutable Secrets and ConfigMaps
// that are named by a keyed hash of their content. A pod mounts only these, so nothing changes under it.
//
// Everything that a container reads is in Secrets, so a user who may only write ConfigMaps cannot replace it. The
// ConfigMaps hold the [Snapshot], which no container mounts. Revisions of earlier releases also mount ConfigMaps.
package revision

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// Label is "true" on every object of a revision.
	Label = "datapower.ibm.com/revision-object"
	// LoginAnnotation on a pod names the Secret with credentials that its gateway accepts.
	LoginAnnotation = "datapower.ibm.com/login"
	// PeeringsAnnotation on a pod lists the peerings of its revision as "domain/name", separated by spaces. Only pods
	// with this annotation wait for a sign of the sidecar before they start their gateway.
	PeeringsAnnotation = "datapower.ibm.com/peerings"
	// SealAnnotation on an object of a revision has the result of [Packer.Seal].
	SealAnnotation = "datapower.ibm.com/revision-seal"
	// Volume is the name of the projected volume with a pod's files.
	Volume = "revision"
	// SnapshotVolume is the name of the volume that names the ConfigMaps of the [Snapshot]. No container mounts it.
	SnapshotVolume = "revision-inputs"
	// GeneratedAnnotation on a pod names the Secret that [Packer.Generated] made.
	GeneratedAnnotation = "datapower.ibm.com/generated-secrets"
	// RoleLabel on a Secret of a revision has its role. Secrets with the secret values of a gateway have no role.
	RoleLabel = "datapower.ibm.com/revision-role"
)

// Roles of Secrets.
const (
	// RolePublic is the role of a Secret whose content comes from the spec and from ConfigMaps.
	RolePublic = "public"
	// RoleGenerated is the role of the Secret with the copies of the generated Secrets.
	RoleGenerated = "generated-secrets"
)

// Kinds of objects.
const (
	Secret    = "Secret"
	ConfigMap = "ConfigMap"
)

// Ref identifies a Secret or ConfigMap in the namespace of a service.
type Ref struct{ Kind, Name string }

// String returns kind and name.
func (r Ref) String() string { return r.Kind + " " + r.Name }

// Object is a Secret or ConfigMap of a revision.
type Object struct {
	Ref
	Data map[string][]byte
	// Role is the value of [RoleLabel]. It may be empty.
	Role string
}

// Packer makes the objects of one service.
type Packer struct {
	Service string
	// Key is secret, so that a name reveals nothing about the content, and cannot be predicted.
	Key []byte
}

const (
	nameInfix  = "-rev-"
	hashLength = 16
)

// Object names data.
func (p Packer) Object(kind string, data map[string][]byte) Object {
	return Object{Ref: Ref{Kind: kind, Name: p.Service + nameInfix + p.hash(kind, data)[:hashLength]}, Data: data}
}

// Public returns a Secret for data that are not secret.
func (p Packer) Public(data map[string][]byte) Object { return p.withRole(RolePublic, data) }

func (p Packer) withRole(role string, data map[string][]byte) Object {
	name := p.Service + nameInfix + p.hash(role, data)[:hashLength]
	return Object{Ref: Ref{Kind: Secret, Name: name}, Data: data, Role: role}
}

// Compressed names compressed data by the digest of their content. Another version of Go may compress differently, and
// that must restart no gateway.
func (p Packer) Compressed(kind string, digest [sha256.Size]byte, data map[string][]byte) Object {
	return Object{Ref: p.Object(kind, map[string][]byte{"": digest[:]}).Ref, Data: data}
}

// Seal returns proof that the operator stored these data under this name.
func (p Packer) Seal(o Object) string { return p.hash(o.String(), o.Data) }

func (p Packer) hash(purpose string, data map[string][]byte) string {
	sum := hmac.New(sha256.New, p.Key)
	fmt.Fprintf(sum, "%s\n", purpose)
	for _, key := range slices.Sorted(maps.Keys(data)) {
		fmt.Fprintf(sum, "%q %d\n", key, len(data[key]))
		sum.Write(data[key])
	}
	return hex.EncodeToString(sum.Sum(nil))
}

// HashKeyName returns the name of the Secret with the key for the hashes of a service.
func HashKeyName(service string) string { return service + "-hash-key" }

// RecordName returns the name of the ConfigMap that holds the rollout record of a service.
func RecordName(service string) string { return service + "-rollout-record" }

// IsName reports whether a name has the form that the objects of a service's revisions have.
func IsName(service, name string) bool {
	hash, found := strings.CutPrefix(name, service+nameInfix)
	return found && len(hash) == hashLength && strings.Trim(hash, "0123456789abcdef") == ""
}

// ServiceOf returns the service whose revisions can have an object of this name.
func ServiceOf(name string) (service string, found bool) {
	service = name[:max(0, len(name)-len(nameInfix)-hashLength)]
	return service, service != "" && IsName(service, name)
}

// NamedBy returns all Secrets and ConfigMaps that a pod or a pod template names in volumes, variables and annotations.
func NamedBy(annotations map[string]string, pod *corev1.PodSpec) []Ref {
	var refs []Ref
	for _, annotation := range []string{LoginAnnotation, GeneratedAnnotation} {
		if name := annotations[annotation]; name != "" {
			refs = append(refs, Ref{Secret, name})
		}
	}
	for _, volume := range pod.Volumes {
		refs = append(refs, sourcesOf(volume)...)
	}
	for _, container := range slices.Concat(pod.InitContainers, pod.Containers) {
		for _, variable := range container.Env {
			switch from := variable.ValueFrom; {
			case from == nil:
			case from.SecretKeyRef != nil:
				refs = append(refs, Ref{Secret, from.SecretKeyRef.Name})
			case from.ConfigMapKeyRef != nil:
				refs = append(refs, Ref{ConfigMap, from.ConfigMapKeyRef.Name})
			}
		}
	}
	return refs
}

func sourcesOf(volume corev1.Volume) []Ref {
	var refs []Ref
	switch {
	case volume.Secret != nil:
		refs = append(refs, Ref{Secret, volume.Secret.SecretName})
	case volume.ConfigMap != nil:
		refs = append(refs, Ref{ConfigMap, volume.ConfigMap.Name})
	case volume.Projected != nil:
		for _, source := range volume.Projected.Sources {
			if source.Secret != nil {
				refs = append(refs, Ref{Secret, source.Secret.Name})
			}
			if source.ConfigMap != nil {
				refs = append(refs, Ref{ConfigMap, source.ConfigMap.Name})
			}
		}
	}
	return refs
}

// DataOf returns the text and the binary data of a ConfigMap.
func DataOf(configMap *corev1.ConfigMap) map[string][]byte {
	data := make(map[string][]byte, len(configMap.Data)+len(configMap.BinaryData))
	maps.Copy(data, configMap.BinaryData)
	for key, text := range configMap.Data {
		data[key] = []byte(text)
	}
	return data
}
