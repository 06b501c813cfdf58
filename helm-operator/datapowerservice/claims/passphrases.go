// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

// restoreTime is how long the other passphrases may take after a restore has created one.
const restoreTime = time.Minute

// passphraseSuffix matches what follows "<service>-" in the name of a generated passphrase. Its group is the domain.
var passphraseSuffix = regexp.MustCompile(`^(.+)-passphrase(?:-[0-9a-f]{8})?$`)

// FormerPassphrases returns the generated passphrases that a new service must not get anew, each with a PVC on which
// its domain may have saved passwords. It sends a request only if the spec has such a passphrase and such a volume.
//
// The result is empty if a passphrase has survived. The Secrets have then not been lost, and a missing one belongs to
// a new domain. isRestoring is true if a passphrase is about to count as a survivor. The Secrets in regenerated get new
// content at the user's request, and so show no restore.
func (r *Reconciler) FormerPassphrases(
	ctx context.Context, cr *unstructured.Unstructured, regenerated []string,
) (former map[string]string, isRestoring bool, _ error) {
	svc, err := r.config.Decode(cr)
	if err != nil {
		return nil, false, fmt.Errorf("read the spec: %w", err)
	}
	passphrases := slices.DeleteFunc(v1beta3.GeneratedSecrets(svc), func(g v1beta3.GeneratedSecret) bool {
		return g.Key != v1beta3.PassphraseKey
	})
	isOnVolume := func(g v1beta3.GeneratedSecret) bool { return configPath(svc, g.Domain) != "" }
	if !slices.ContainsFunc(passphrases, isOnVolume) {
		return nil, false, nil
	}
	created, err := r.creationOfPassphrases(ctx, svc, passphrases)
	if err != nil {
		return nil, false, err
	}
	survives, isRestoring := survival(created, svc.CreationTimestamp.Time, regenerated)
	if survives {
		return nil, false, nil
	}
	claims, err := List(ctx, r.live, svc.Namespace) // The cache may lack a claim that is applied with the service.
	if err != nil {
		return nil, false, err
	}
	s, err := r.serviceWith(cr, r.recordOf(cr), func() ([]metav1.PartialObjectMetadata, error) { return claims, nil })
	if err != nil {
		return nil, false, err
	}
	existing := map[string]string{} // This map has the first claim of each template.
	for _, claim := range slices.Backward(claims) {
		if template, isUsed := s.templateOf(claim.Name); isUsed && claim.DeletionTimestamp == nil {
			existing[template] = claim.Name
		}
	}
	former = map[string]string{}
	for _, passphrase := range passphrases {
		if claim := existing[s.names.Of(configPath(svc, passphrase.Domain))]; isOnVolume(passphrase) && claim != "" {
			former[passphrase.Name] = claim
		}
	}
	return former, isRestoring, nil
}

// configPath returns the path of the innermost persistent volume that has config: of a domain, or "".
func configPath(svc *v1beta3.DataPowerService, domain string) (found string) {
	folder := path.Join(filetree.Config.Parent, filetree.Config.Path(domain, "")) + "/"
	innermost := ""
	for _, volume := range svc.Spec.Storage {
		mount := path.Clean(volume.Path) + "/"
		hasFolder := volume.Type == v1beta3.StorageTypePersistent && strings.HasPrefix(folder, mount)
		if hasFolder && len(mount) > len(innermost) {
			innermost = mount
			found = volume.Path
		}
	}
	return found
}

// survival reports whether one of the existing passphrases has survived. A passphrase that is younger than the service
// is a part of a restore, and counts only when no further passphrase has followed for restoreTime.
func survival(created map[string]time.Time, service time.Time, regenerated []string) (survives, isRestoring bool) {
	isRestored := false
	for name, at := range created {
		if !at.After(service) {
			return true, false
		}
		if !slices.Contains(regenerated, name) {
			isRestored = true
			isRestoring = isRestoring || time.Since(at) < restoreTime
		}
	}
	return isRestored && !isRestoring, isRestoring
}

// creationOfPassphrases returns when each existing generated passphrase of a service was created.
func (r *Reconciler) creationOfPassphrases(
	ctx context.Context, svc *v1beta3.DataPowerService, passphrases []v1beta3.GeneratedSecret,
) (map[string]time.Time, error) {
	secrets := &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "SecretList"}}
	if err := r.cache.List(ctx, secrets, client.InNamespace(svc.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list Secrets: %w", err)
	}
	created := map[string]time.Time{}
	for _, secret := range secrets.Items {
		isNamed := slices.ContainsFunc(passphrases,
			func(g v1beta3.GeneratedSecret) bool { return g.Name == secret.Name })
		isPassphrase := isNamed || isPassphraseOf(svc.Name, secret.Name)
		if isPassphrase && secret.DeletionTimestamp == nil {
			created[secret.Name] = secret.CreationTimestamp.Time
		}
	}
	return created, nil
}

// isPassphraseOf reports whether a name is known to be that of a service's passphrase, also for a domain that has left
// the spec.
func isPassphraseOf(service, secret string) bool {
	match := passphraseSuffix.FindStringSubmatch(strings.TrimPrefix(secret, service+"-"))
	return match != nil && v1beta3.GeneratedSecretName(service, match[1], "") == secret
}
