package manager

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
)

// MetricsServices are the Services for the metrics of the operator, in its namespace: all replicas, the pod with the
// sidecar's leader, and the pod with the helm-operator's leader.
var MetricsServices = []string{
	"datapower-operator-metrics", "datapower-operator-metrics-leader", "datapower-operator-metrics-helm-leader",
}

// certificateUse is the label value for the certificate of the metrics endpoint.
const certificateUse = "metrics"

// followCertificate makes each replica serve metrics with the certificate in a Secret, which the sidecar's leader
// maintains. Before the Secret exists, all connections fail: a self-signed certificate would teach clients not to
// verify.
func (o *Options) followCertificate(mgr manager.Manager, secretName string) error {
	secrets, err := NewNamedClient(mgr, o.OwnNamespace(), secretName)
	if err != nil {
		return err
	}
	load := func(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
		secret := &corev1.Secret{}
		err := secrets.Get(ctx, client.ObjectKey{Namespace: o.OwnNamespace(), Name: secretName}, secret)
		if err == nil {
			err = o.certificate.Load(secret)
		}
		if err != nil {
			// The sidecar's leader repairs the Secret, which causes an event. Until then the last certificate is served.
			log.FromContext(ctx).V(1).Info("the certificate of the metrics endpoint cannot be used", "secret", secretName, "reason", err.Error())
			return ctrl.Result{}, nil
		}
		certs.ProgramMetrics().Served(certificateUse, o.certificate)
		return ctrl.Result{}, nil
	}
	return secrets.Reconcile(mgr, "metrics-certificate", true, load, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: secretName}})
}
