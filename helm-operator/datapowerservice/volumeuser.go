package datapowerservice

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// hasLegacyVolumes reports whether the gateways must keep user 101.
func (v Values) hasLegacyVolumes(ctx context.Context, svc *v1beta3.DataPowerService, cluster values.Cluster) (bool, error) {
	if !slices.ContainsFunc(svc.Spec.Storage, func(s v1beta3.Storage) bool { return s.Type == "persistent" }) {
		return false, nil
	}
	if s := v.store; s != nil {
		return claims.Users{Cached: s.cached, Live: s.live, Writer: s.writer}.RecordLegacy(ctx, svc)
	}
	all, err := cluster.List(ctx, corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"), svc.Namespace)
	if apierrors.IsForbidden(err) {
		return false, nil // a preview needs no permission for PVCs
	}
	return claims.HasLegacyLabel(svc, all), err
}
