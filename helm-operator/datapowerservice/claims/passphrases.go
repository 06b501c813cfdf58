// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/filetree"
)

// FormerPassphrases returns the generated passphrases that a new service must not get anew, each with a PVC on which
// its domain may have saved passwords. It sends a request only if the spec has such a passphrase and such a volume.
func (r *Reconciler) FormerPassphrases(ctx context.Context, cr *unstructured.Unstructured) (map[string]string, error) {
	svc, err := r.config.Decode(cr)
	if err != nil {
		return nil, fmt.Errorf("read the spec: %w", err)
	}
	passphrases := slices.DeleteFunc(v1beta3.GeneratedSecrets(svc), func(g v1beta3.GeneratedSecret) bool {
		return g.Key != v1beta3.PassphraseKey
	})
	isOnVolume := func(g v1beta3.GeneratedSecret) bool { return configPath(svc, g.Domain) != "" }
	if !slices.ContainsFunc(passphrases, isOnVolume) {
		return nil, nil
	}
	claims, err := List(ctx, r.live, svc.Namespace) // The cache may lack a claim that is applied with the service.
	if err != nil {
		return nil, err
	}
	s, err := r.serviceWith(cr, r.recordOf(cr), func() ([]metav1.PartialObjectMetadata, error) { return claims, nil })
	if err != nil {
		return nil, err
	}
	existing := map[string]string{} // This map has the first claim of each template.
	for _, claim := range slices.Backward(claims) {
		if template, isUsed := s.templateOf(claim.Name); isUsed && claim.DeletionTimestamp == nil {
			existing[template] = claim.Name
		}
	}
	former := map[string]string{}
	for _, passphrase := range passphrases {
		if claim := existing[s.names.Of(configPath(svc, passphrase.Domain))]; isOnVolume(passphrase) && claim != "" {
			former[passphrase.Name] = claim
		}
	}
	return former, nil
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
