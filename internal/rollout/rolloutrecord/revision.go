// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

// Revision is a pod template, and what the operator knows about it.
type Revision struct {
	// Name is the name that Kubernetes gave the template. Pods carry it in the label controller-revision-hash. It is
	// empty until the StatefulSet controller has observed the template.
	Name string `json:"name,omitempty"`
	// Hash identifies the content of Template.
	Hash string `json:"hash,omitempty"`
	// Template is the corev1.PodTemplateSpec. It names the Secrets and ConfigMaps that a gateway starts from.
	Template json.RawMessage `json:"template,omitempty"`
	// Spec is the newest stored spec of the service that was deployed with this template. It is empty for a revision
	// that was recovered from running pods. Its version and its licence are those that the template runs.
	Spec json.RawMessage `json:"spec,omitempty"`
	// Site identifies the chart values that the template was rendered with. It is empty in the records of 0.2.0 and
	// earlier releases.
	Site string `json:"site,omitempty"`
	// SiteFields has a hash of the chart values for each field of the spec that Template does not show under its own
	// name. It is nil in the records of earlier releases.
	SiteFields map[string]string `json:"siteFields,omitzero"`
	// Mistakes are the lint findings of the revision that take objects of a gateway down.
	Mistakes []Mistake `json:"mistakes,omitempty"`
	// Checks is the edition of the rules that found Mistakes. It is 0 in the records of release 88d292a.
	Checks int `json:"checks,omitempty"`
	// Gaps say where the revision may have further mistakes.
	Gaps []finding.Gap `json:"gaps,omitempty"`
	// CryptoHash is a keyed hash of all certificate and key files, also of those that the operator cannot read.
	CryptoHash string `json:"cryptoHash,omitempty"`
	// Certificates are the certificates in use that expire first.
	Certificates []certificate.Use `json:"certificates,omitempty"`
	// Secrets has a keyed hash of each Secret that the revision was assembled from, by name. It may be empty.
	Secrets map[string]string `json:"secrets,omitempty"`
	// ConfigMaps has the same for each ConfigMap. It is nil if the hashes are unknown.
	ConfigMaps map[string]string `json:"configMaps,omitzero"`
	// Keys has the used keys of the inputs, by [InputName]. It lacks the inputs that exceed [MaxUsedKeys], and is nil
	// in the records of earlier releases.
	Keys map[string]UsedKeys `json:"keys,omitzero"`
	// Files has a short keyed hash of each file, by ConfigMap and path. It lacks the ConfigMaps with many files.
	Files map[string]map[string]string `json:"files,omitempty"`
	// Support is what the pods need from the objects around them, such as the ports of the Service. It is nil in the
	// records of earlier versions, and for a revision that was recovered from running pods.
	Support *traffic.Needs `json:"support,omitempty"`
	// Peerings has the settings of spec.peering. It is nil until they were read, and empty if none were found.
	Peerings []membership.Settings `json:"peerings,omitzero"`
	// HasReplicatedPeering is true if the user's files define a peering outside cluster mode. It is false in the
	// records of 0.7.0 and earlier releases.
	HasReplicatedPeering bool `json:"hasReplicatedPeering,omitempty"`
}

// Mistake is a lint finding that takes an object of a gateway down.
type Mistake struct {
	// ID identifies the finding by its rule and its subject. It depends neither on the line nor on the message.
	ID string `json:"id"`
	// Place names the file and the line. It is empty in records of release 88d292a, where Message begins with it.
	Place string `json:"place,omitempty"`
	// Message says what is wrong and what to do.
	Message string `json:"message"`
	finding.MistakeScope
	// Since is the first edition of the rules that finds the mistake.
	Since int `json:"since,omitempty"`
	// Added is true if an earlier edition has found that the stable revision lacks the mistake.
	Added bool `json:"added,omitempty"`
	// Hidden is true if the objects of the canary can be up despite the mistake.
	Hidden bool `json:"hidden,omitempty"`
	// Refused is true if a change that adds the mistake is not deployed, also without a gate.
	Refused bool `json:"refused,omitempty"`
	// LegacyID is the ID that release 88d292a stored for this mistake. If that ID depended on more than the subject,
	// LegacyText has a part of the stored message instead.
	LegacyID   string `json:"legacyID,omitempty"`
	LegacyText string `json:"legacyText,omitempty"`
}

// NewRevision returns the revision of a pod template, which is given as JSON.
func NewRevision(template []byte) Revision {
	return Revision{Hash: fmt.Sprintf("%.8x", sha256.Sum256(template)), Template: template}
}

// Same reports whether two revisions give the same pods. The names decide if both are known, because Kubernetes adds
// defaults to a template, and other controllers may add fields.
func (r Revision) Same(other Revision) bool {
	if r.Name != "" && other.Name != "" {
		return r.Name == other.Name
	}
	return r.Hash == other.Hash
}

// Needs returns [Revision.Support], or the zero value if the support is unknown.
func (r Revision) Needs() traffic.Needs { return ptr.Deref(r.Support, traffic.Needs{}) }

// PodTemplate decodes the template of the revision.
func (r Revision) PodTemplate() (*corev1.PodTemplateSpec, error) {
	template := &corev1.PodTemplateSpec{}
	if err := json.Unmarshal(r.Template, template); err != nil {
		return nil, fmt.Errorf("decode the pod template of revision %q: %w", r.Name, err)
	}
	return template, nil
}

// Firmware returns the exact version of the revision's gateways. It is empty if the template is unknown.
func (r Revision) Firmware() string {
	template, err := r.PodTemplate()
	if err != nil {
		return ""
	}
	return template.Labels[datapower.VersionLabel]
}

func hasName(name string) func(Revision) bool {
	return func(revision Revision) bool { return revision.Name == name }
}
