// SPDX-License-Identifier: Apache-2.0

package operator

import _ "embed" // for go:embed

// NameReferences is the configuration with which Kustomize writes the names of generated objects into a service.
//
//go:embed config/gitops/name-references.yaml
var NameReferences string
