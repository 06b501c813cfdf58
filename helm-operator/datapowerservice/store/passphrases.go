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

// awaitPassphrases stops a new service that would start on an old volume with a new passphrase. The error also holds
// back the other missing Secrets, because the restore of a backup skips the Secrets that exist.
func (w revisionWriter) awaitPassphrases(ctx context.Context, missing []string) error {
	claims, isRestoring, err := w.FormerPassphrases(ctx, w.Resource, toRegenerate(w.Resource))
	if err != nil || len(claims) == 0 {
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
		"passphrase. Restore the Secret from a backup. To start with a new passphrase instead, "+
		"which cannot read those passwords, run: kubectl annotate --overwrite -n %s dp/%s %s=%s",
		strings.Join(named, ", "), claims[named[0]],
		w.owner.Namespace, w.owner.Name, regenerateAnnotation, strings.Join(named, ","))
	blocked := &kind.BlockedError{Reason: datapower.ReasonGeneratedSecretLost, Message: message, Waits: isRestoring}
	return &kind.LostError{BlockedError: blocked, Names: missing}
}
