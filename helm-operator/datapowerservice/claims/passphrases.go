// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

// passphraseSuffix matches what follows "<service>-" in the name of a generated passphrase. Its group is the domain.
var passphraseSuffix = regexp.MustCompile(`^(.+)-passphrase(?:-[0-9a-f]{8})?$`)

// FormerPassphrases returns the generated passphrases that a new service must not get anew, each with a PVC on which
// its domain may have saved passwords. It sends a request only if the spec has such a passphrase and such a volume.
//
// The result is empty if a passphrase has survived. The Secrets have then not been lost, and a missing one belongs to
// a new domain.
func (r *Reconciler) FormerPassphrases(ctx context.Context, cr *unstructured.Unstructured) (map[string]string, error) {
	svc, err := r.config.Decode(cr)
	if err != nil {
		return nil, fmt.Errorf("read the spec: %w", err)
	}
	passphrases := slices.DeleteFunc(v1beta3.GeneratedSecrets(svc), func(g v1beta3.GeneratedSecret) bool {
		return g.Key != v1beta3.PassphraseKey
	})
	isOnVolume := func(g v1beta3.GeneratedSecret) bool { return configTemplate(svc, g.Domain) != "" }
	if !slices.ContainsFunc(passphrases, isOnVolume) {
		return nil, nil
	}
	if survives, err := r.hasSurvivor(ctx, svc, passphrases); err != nil || survives {
		return nil, err
	}
	claims, err := list(ctx, r.live, svc.Namespace) // The cache may lack a claim that is applied with the service.
	if err != nil {
		return nil, err
	}
	s := serviceOf(svc)
	existing := map[string]string{} // This map has the first claim of each template.
	for _, claim := range slices.Backward(claims) {
		if template, isUsed := s.templateOf(claim.Name); isUsed && claim.DeletionTimestamp == nil {
			existing[template] = claim.Name
		}
	}
	former := map[string]string{}
	for _, passphrase := range passphrases {
		if claim := existing[configTemplate(svc, passphrase.Domain)]; claim != "" {
			former[passphrase.Name] = claim
		}
	}
	return former, nil
}

// configTemplate returns the claim template of the innermost persistent volume that has config: of a domain, or "".
func configTemplate(svc *v1beta3.DataPowerService, domain string) (template string) {
	folder := path.Join(filetree.Config.Parent, filetree.Config.Path(domain, "")) + "/"
	innermost := ""
	for _, volume := range svc.Spec.Storage {
		mount := path.Clean(volume.Path) + "/"
		hasFolder := volume.Type == v1beta3.StorageTypePersistent && strings.HasPrefix(folder, mount)
		if hasFolder && len(mount) > len(innermost) {
			innermost = mount
			template = datapower.VolumeName(volume.Path)
		}
	}
	return template
}

// hasSurvivor reports whether a generated passphrase is older than the service. A younger one is a part of a restore
// that is still running, so the other passphrases may follow in a moment.
func (r *Reconciler) hasSurvivor(
	ctx context.Context, svc *v1beta3.DataPowerService, passphrases []v1beta3.GeneratedSecret,
) (bool, error) {
	secrets := &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "SecretList"}}
	if err := r.cache.List(ctx, secrets, client.InNamespace(svc.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return false, fmt.Errorf("list Secrets: %w", err)
	}
	return slices.ContainsFunc(secrets.Items, func(secret metav1.PartialObjectMetadata) bool {
		isNamed := slices.ContainsFunc(passphrases, func(g v1beta3.GeneratedSecret) bool { return g.Name == secret.Name })
		isPassphrase := isNamed || isPassphraseOf(svc.Name, secret.Name)
		return isPassphrase && secret.DeletionTimestamp == nil && !svc.CreationTimestamp.Before(&secret.CreationTimestamp)
	}), nil
}

// isPassphraseOf reports whether a name is known to be that of a service's passphrase, also for a domain that has left
// the spec.
func isPassphraseOf(service, secret string) bool {
	match := passphraseSuffix.FindStringSubmatch(strings.TrimPrefix(secret, service+"-"))
	return match != nil && v1beta3.GeneratedSecretName(service, match[1], "") == secret
}
