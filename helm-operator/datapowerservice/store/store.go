// SPDX-License-Identifier: Apache-2.0

// Package store writes, verifies and prunes the immutable objects of revisions. It also restores generated Secrets from
// their copies in those objects.
package store

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Store keeps the objects of the revisions of one service during one reconcile.
type Store struct {
	// Cached reads from the manager's cache, and Live from the API server.
	Cached, Live client.Reader
	Writer       client.Writer
	// AddMetadata gives a new object the common metadata of its service.
	AddMetadata func(object metav1.Object) error
	// FormerPassphrases returns a PVC for each passphrase that a new service must not get anew.
	FormerPassphrases func(ctx context.Context, cr *unstructured.Unstructured) (claims map[string]string, err error)
	Cache             *Cache

	// isWritten is true once this reconcile has made sure that all objects of the desired revision exist.
	isWritten bool
	// lacksRoom is true if a quota has refused a ConfigMap of the desired revision in this reconcile.
	lacksRoom bool
}

// Service is what one reconcile knows about a service.
type Service struct {
	Resource *unstructured.Unstructured
	// Desired is the zero value while the inputs are unusable.
	Desired assembly.Revision
	// Record names the revisions to keep. AwaitsKey is true if it could not be read, because the hash key was missing.
	Record    rolloutrecord.Record
	AwaitsKey bool
	Exists    kind.ExistenceCheck
}

// Cache is what the store remembers about a service between reconciles. The zero value is ready.
type Cache struct {
	// verified has the UIDs of the objects whose content is known to be ours. They are immutable.
	verified map[revision.Ref]types.UID
	// pruned is a digest of what the last pruning saw.
	pruned [sha256.Size]byte
	// lost are the needed objects that the last pruning did not find.
	lost []revision.Ref
	// events have not been recorded yet.
	events []kind.Event
}

func (s *Store) cache() *Cache {
	if s.Cache.verified == nil {
		s.Cache.verified = map[revision.Ref]types.UID{}
	}
	return s.Cache
}

// Warnings returns the warnings about the stored objects.
func (s *Store) Warnings(cr metav1.Object) []string {
	return append(lossWarnings(s.Cache.lost), regenerationWarnings(cr)...)
}

func lossWarnings(lost []revision.Ref) []string {
	if len(lost) == 0 {
		return nil
	}
	var names []string
	for _, ref := range lost {
		names = append(names, ref.String())
	}
	slices.Sort(names)
	return []string{fmt.Sprintf("a revision in use has lost %s, which was deleted or replaced, so its gateways may "+
		"not start again, or rollout undo may not work: restore the inputs that the gateways started from, or let "+
		"the update replace the gateways",
		strings.Join(text.First(names, assembly.MaxFindings), ", "))}
}

// Keeps reports whether an object of a service has the kind and the name of a stored object.
func Keeps(service string, ref revision.Ref) bool {
	isOfKind := ref.Kind == revision.Secret || ref.Kind == revision.ConfigMap
	isOfRevision := isOfKind && revision.IsName(service, ref.Name)
	return isOfRevision || isLegacy(service, ref)
}

// isLegacy reports whether pods without a revision start from the object. It stays as it is until they are replaced.
func isLegacy(service string, ref revision.Ref) bool {
	return ref.Kind == revision.ConfigMap && (ref.Name == service+"-init" || ref.Name == service+"-user-commands")
}
