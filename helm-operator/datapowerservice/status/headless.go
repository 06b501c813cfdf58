// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// clientService remembers whether a Service is headless. That never changes, and the cache has only metadata.
type clientService struct {
	uid        types.UID
	isHeadless bool
}

// headlessWarning reports a client Service without an address, which an earlier release has taken over from another
// operator. The operator creates the hash key before any Service, so only a Service that is older costs a request.
func (r *Reporter) headlessWarning(ctx context.Context, svc *v1beta3.DataPowerService) (string, error) {
	if svc.Spec.Expose == nil {
		return "", nil
	}
	name := client.ObjectKeyFromObject(svc)
	cached := serviceMetadata()
	if err := r.Cached.Get(ctx, name, cached); err != nil || apply.RelationOf(cached, svc.UID) != apply.Ours {
		return "", client.IgnoreNotFound(err)
	}
	key := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: v1beta3.KindSecret}
	err := r.Cached.Get(ctx, client.ObjectKey{Namespace: svc.Namespace, Name: revision.HashKeyName(svc.Name)}, key)
	if err != nil || !cached.CreationTimestamp.Before(&key.CreationTimestamp) {
		return "", client.IgnoreNotFound(err)
	}
	known := r.clientServices.Get(svc)
	if known.uid != cached.UID {
		live := &corev1.Service{}
		if err := r.Live.Get(ctx, name, live); err != nil {
			return "", client.IgnoreNotFound(err)
		}
		*known = clientService{uid: live.UID, isHeadless: live.Spec.ClusterIP == corev1.ClusterIPNone}
	}
	if !known.isHeadless {
		return "", nil
	}
	return fmt.Sprintf("Service %[1]s has no address, and may lead clients to gateways that are not ready. "+
		"To let the operator create it again, run: kubectl delete service %[1]s -n %[2]s", svc.Name, svc.Namespace), nil
}
