// SPDX-License-Identifier: Apache-2.0

// Package tracking has the keys by which deployment tools mark the objects that they apply.
package tracking

const (
	// ArgoCD is the annotation that names the Application of an object.
	ArgoCD = "argocd.argoproj.io/tracking-id"
	// Flux is the label that names the Kustomization of an object.
	Flux = "kustomize.toolkit.fluxcd.io/name"
	// Helm is the annotation that names the release of an object.
	Helm = "meta.helm.sh/release-name"
)
