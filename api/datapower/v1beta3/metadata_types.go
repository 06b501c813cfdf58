// SPDX-License-Identifier: Apache-2.0

package v1beta3

// CommonMetadata has labels and annotations for all objects that the operator creates for a service.
// It cannot replace the operator's own keys.
type CommonMetadata struct {
	// Labels of the objects.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	Labels map[string]string `json:"labels,omitempty"`

	// Annotations of the objects.
	// +optional
	// +kubebuilder:validation:MaxProperties=64
	Annotations map[string]string `json:"annotations,omitempty"`
}
