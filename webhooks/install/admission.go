package install

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
)

const (
	// servingSecret and servingCASecret hold the certificates of the admission webhooks and of the metrics endpoints.
	servingSecret   = "datapower-operator"
	servingCASecret = "datapower-operator-ca"
	// admissionUse is the metric label of these certificates.
	admissionUse = "webhooks"
)

// retryInterval is the time between attempts while a server does not respond yet.
const retryInterval = 2 * time.Second

// Readiness errors.
var (
	errNotRegistered = errors.New("the webhooks are not registered")
	errNotOwner      = errors.New("the webhook configurations do not belong to this version of the operator yet")
)

// Admission manages the certificates and the configurations of the defaulting and validating webhooks.
type Admission struct {
	// Scope holds the settings of the configurations.
	Scope Scope
	// Certificates rotates the certificate. AddToManager sets its namespace, names and client.
	Certificates certs.Rotator
	// Serving holds the certificate that this replica serves.
	Serving *certs.Serving
	// Owner owns the configurations and the Secrets.
	Owner Owner
	// Recorder records events about the certificate's Secret.
	Recorder events.EventRecorder

	client *manager.NamedClient
	owners []metav1.OwnerReference // of the current reconcile
	// owned and registered are for readiness: whether this version has been added as an owner, and whether the API
	// server has had all configurations.
	owned, registered atomic.Bool
}

// AddToManager adds two controllers to mgr. One runs in every replica: it serves the stored certificate, and adds this
// version as an owner of the installed objects, because OLM deletes the previous version's ClusterRole once the new
// replicas are ready. The other runs in the leader: it rotates certificates and repairs configurations.
func (a *Admission) AddToManager(mgr ctrl.Manager) error {
	configurations, secrets := a.installed()
	watched := slices.Concat(configurations, secrets)
	var names []string
	for _, object := range watched {
		names = append(names, object.GetName())
	}
	var err error
	if a.client, err = manager.NewNamedClient(mgr, a.Scope.Namespace, names...); err != nil {
		return err
	}
	a.Certificates.Client, a.Certificates.Namespace, a.Certificates.Use = a.client, a.Scope.Namespace, admissionUse
	a.Certificates.CASecret, a.Certificates.LeafSecret = servingCASecret, servingSecret
	a.Certificates.Prepare = func(secret *corev1.Secret) {
		metav1.SetMetaDataLabel(&secret.ObjectMeta, datapower.ManagedByLabel, datapower.OperatorName)
		secret.OwnerReferences = withOwners(secret.OwnerReferences, a.owners)
	}
	return errors.Join(
		a.client.Reconcile(mgr, "webhook-replica", true, a.follow, watched...),
		a.client.Reconcile(mgr, "webhook-configurations", false, a.install, watched...),
	)
}

// installed returns empty objects with the names of what the operator installs for its webhooks.
func (a *Admission) installed() (configurations, secrets []client.Object) {
	for _, part := range a.Scope.configurations(nil) {
		configurations = append(configurations, part.object)
	}
	for _, name := range []string{servingSecret, servingCASecret} {
		secrets = append(secrets, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: a.Scope.Namespace, Name: name}})
	}
	return configurations, secrets
}

// follow reconciles in every replica.
func (a *Admission) follow(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	bundles, _, err := a.published(ctx)
	if err != nil {
		return ctrl.Result{}, err
	}
	secret := &corev1.Secret{}
	err = a.client.Get(ctx, client.ObjectKey{Namespace: a.Scope.Namespace, Name: servingSecret}, secret)
	// The leader repairs a missing or invalid Secret; until then this replica serves the last certificate.
	if err == nil && a.Serving.Follow(secret, bundles, a.Scope.Target.Name(), a.Certificates.Clock.Now()) == nil {
		a.Certificates.Metrics.Served(admissionUse, a.Serving)
	}
	if a.owned.Load() {
		return ctrl.Result{}, nil
	}
	if err := a.own(ctx); err != nil {
		return ctrl.Result{}, err
	}
	a.owned.Store(true)
	return ctrl.Result{}, nil
}

// own adds the owner of this version to the installed objects.
func (a *Admission) own(ctx context.Context) error {
	owners, err := a.Owner.References(ctx)
	if err != nil {
		return err
	}
	installed, secrets := a.installed()
	if !a.Certificates.External { // else another controller owns the Secret
		installed = append(installed, secrets...)
	}
	for _, object := range installed {
		err := a.client.Get(ctx, client.ObjectKeyFromObject(object), object)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return fmt.Errorf("reading %s: %w", describe(object), err)
		}
		next := withOwners(object.GetOwnerReferences(), owners)
		if equality.Semantic.DeepEqual(next, object.GetOwnerReferences()) {
			continue
		}
		object.SetOwnerReferences(next)
		if err := a.client.Update(ctx, object); err != nil {
			return fmt.Errorf("adding an owner to %s: %w", describe(object), err)
		}
	}
	return nil
}

// install reconciles in the leader.
func (a *Admission) install(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	bundles, complete, err := a.published(ctx)
	if err != nil {
		return ctrl.Result{}, err
	}
	if a.owners, err = a.Owner.References(ctx); err != nil {
		return ctrl.Result{}, err
	}
	var published []byte
	if complete && len(slices.CompactFunc(slices.Clone(bundles), bytes.Equal)) == 1 {
		published = bundles[0]
	}
	trusted, requeueAfter, err := a.Certificates.Rotate(ctx, published)
	if err != nil {
		secret := &corev1.ObjectReference{APIVersion: "v1", Kind: "Secret", Namespace: a.Scope.Namespace, Name: servingSecret}
		a.Recorder.Eventf(secret, nil, corev1.EventTypeWarning, datapower.ReasonCertificateProblem,
			"RotateCertificates", "The certificate of the webhooks cannot be renewed: %s", err)
		return ctrl.Result{}, err
	}
	if trusted == nil {
		return ctrl.Result{}, nil
	}
	if a.Serving.AcceptedBy([][]byte{trusted}, a.Scope.Target.Name(), a.Certificates.Clock.Now()) != nil {
		return ctrl.Result{RequeueAfter: retryInterval / 10}, nil // the other controller loads it soon
	}
	labels := map[string]string{datapower.ManagedByLabel: datapower.OperatorName}
	for _, part := range a.Scope.configurations(trusted) {
		if err := part.ensure(ctx, a.client, labels, a.owners); err != nil {
			return ctrl.Result{}, err
		}
	}
	return ctrl.Result{RequeueAfter: requeueAfter}, nil
}

// published returns the CA bundles of configurations for this operator, and whether all exist.
func (a *Admission) published(ctx context.Context) (bundles [][]byte, complete bool, err error) {
	complete = true
	for _, part := range a.Scope.configurations(nil) {
		if err := a.client.Get(ctx, client.ObjectKeyFromObject(part.object), part.object); client.IgnoreNotFound(err) != nil {
			return nil, false, fmt.Errorf("reading %s: %w", describe(part.object), err)
		}
		if address := addressOf(part.object); address != nil && len(address.CABundle) > 0 && a.Scope.Target.reachedBy(*address) {
			bundles = append(bundles, address.CABundle)
		} else {
			complete = false
		}
	}
	return bundles, complete, nil
}

// addressOf returns the client config of a webhook configuration, nil unless it has exactly one webhook.
func addressOf(configuration client.Object) *admissionv1.WebhookClientConfig {
	switch c := configuration.(type) {
	case *admissionv1.MutatingWebhookConfiguration:
		if len(c.Webhooks) == 1 {
			return &c.Webhooks[0].ClientConfig
		}
	case *admissionv1.ValidatingWebhookConfiguration:
		if len(c.Webhooks) == 1 {
			return &c.Webhooks[0].ClientConfig
		}
	}
	return nil
}

// Ready implements controller-runtime's healthz.Checker: the API server can call this replica. All configurations must
// exist once. If one is missing later, the replica stays ready, because it is needed to restore it.
func (a *Admission) Ready(request *http.Request) error {
	if !a.owned.Load() {
		return errNotOwner
	}
	bundles, complete, err := a.published(request.Context())
	if err != nil {
		return err
	}
	if !complete && !a.registered.Load() {
		return errNotRegistered
	}
	if err := a.Serving.AcceptedBy(bundles, a.Scope.Target.Name(), a.Certificates.Clock.Now()); err != nil {
		return fmt.Errorf("the API server does not accept the certificate of the webhooks: %w", err)
	}
	a.registered.Store(true)
	return nil
}
