// SPDX-License-Identifier: Apache-2.0

package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// CheckPassphrases stops a service that would start on an old volume with a new passphrase, because no copy of the
// former one exists. missing are its missing generated Secrets. The caller must then create none of them, because the
// restore of a backup skips the Secrets that exist.
func (s *Store) CheckPassphrases(ctx context.Context, in Service, missing []string) error {
	w := s.writerFor(in)
	claims, err := w.FormerPassphrases(ctx, w.Resource)
	if err != nil || len(claims) == 0 {
		return err
	}
	if holders, err := w.copyHolders(ctx); err != nil || len(holders) > 0 || w.hasOwnRecord(ctx) {
		return err
	}
	if missing, err = w.unintended(ctx, missing, nil); err != nil {
		return err
	}
	lost := slices.DeleteFunc(slices.Clone(missing), func(name string) bool { return claims[name] == "" })
	if len(lost) == 0 {
		return nil
	}
	named := lost[:min(len(lost), assembly.MaxFindings)] // The next message names the others.
	message := fmt.Sprintf("generated Secret %s not found, and PVC %s may have passwords that need the former "+
		"passphrase. Restore the Secret from a backup. For a new domain, or to start with a new passphrase, "+
		"which cannot read those passwords, run: kubectl annotate --overwrite -n %s dp/%s %s=%s",
		strings.Join(named, ", "), claims[named[0]],
		w.owner.Namespace, w.owner.Name, datapower.RegenerateSecretsAnnotation, strings.Join(named, ","))
	return &kind.BlockedError{Reason: datapower.ReasonGeneratedSecretLost, Message: message}
}
