// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"context"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
)

// Secrets reads the Secrets of one namespace from files.
type Secrets struct {
	Files     []Object
	Namespace string
	// Otherwise has the Secrets that the files lack. It may be nil if the caller asks [Secrets.Has] first.
	Otherwise gaterequest.Secrets
}

// Has reports whether the files have a Secret that SOPS has not encrypted.
func (s Secrets) Has(name string) bool {
	secret, found := Find(s.Files, v1beta3.KindSecret, s.Namespace, name)
	return found && secret.Object["sops"] == nil
}

// Data implements [gaterequest.Secrets].
func (s Secrets) Data(ctx context.Context, name string) (map[string][]byte, error) {
	if !s.Has(name) {
		return s.Otherwise.Data(ctx, name)
	}
	secret, _ := Find(s.Files, v1beta3.KindSecret, s.Namespace, name)
	return Data(secret.Unstructured)
}
