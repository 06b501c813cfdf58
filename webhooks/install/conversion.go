package install

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// conversionUse is the metric label of the conversion webhook's certificates.
const conversionUse = "conversion"

// errNoImage is returned when the image for the Deployment is unknown.
var errNoImage = errors.New("no image for the conversion webhook: set CONVERSION_WEBHOOK_IMAGE, " +
	"or run the operator as Deployment " + datapower.OperatorName)

// Conversion manages the conversion webhook of the cluster.
type Conversion struct {
	// Namespace is the namespace of the operator and of the webhook's objects.
	Namespace string
	// Deployment enables the Deployment and its dependent objects.
	Deployment bool
	// Image replaces the operator's own image in the Deployment, if not empty. Command is its command.
	Image   string
	Command []string
	// Address, if set, is a server in this process, host:port with an IP address. The CRD then has its URL instead of
	// the Service. Serving holds its certificate.
	Address string
	Serving *certs.Serving
	// Certificates rotates the certificate. AddToManager sets its namespace, names and client.
	Certificates certs.Rotator
	// ServeOlderVersions makes the CRD serve the older versions once they can be converted.
	// See [InstalledByClassicOLM].
	ServeOlderVersions bool
	// Recorder records events that require action by an administrator.
	Recorder events.EventRecorder

	client    *manager.NamedClient
	owners    []metav1.OwnerReference // of the current reconcile: the CRD
	role      role                    // of the last reconcile
	wasHolder bool                    // whether this process has managed the webhook before
	// silentSince is when the webhook first failed to respond. It is zero while the webhook responds.
	silentSince time.Time
}

// AddToManager adds the controller, which runs in the leader.
func (c *Conversion) AddToManager(mgr ctrl.Manager) error {
	var err error
	c.client, err = manager.NewNamedClient(mgr, c.Namespace, ConversionName, datapower.OperatorName, AccountName,
		CRDName, ConversionSecret, ConversionCASecret)
	if err != nil {
		return err
	}
	c.Certificates.Client, c.Certificates.Namespace, c.Certificates.Use = c.client, c.Namespace, conversionUse
	c.Certificates.CASecret, c.Certificates.LeafSecret = ConversionCASecret, ConversionSecret
	c.Certificates.Names = certs.ServiceNames(ConversionName, c.Namespace)
	if c.Address != "" {
		host, _, err := net.SplitHostPort(c.Address)
		if err != nil {
			return fmt.Errorf("reading the address of the conversion webhook: %w", err)
		}
		c.Certificates.Names.IPs = []net.IP{net.ParseIP(host)}
	}
	c.Certificates.Prepare = func(secret *corev1.Secret) {
		secret.Labels = labels.Merge(secret.Labels, conversionLabels())
		secret.OwnerReferences = withOwners(secret.OwnerReferences, c.owners)
	}
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Name: name} }
	return c.client.Reconcile(mgr, "conversion-webhook", false, c.reconcile,
		&apiextensionsv1.CustomResourceDefinition{ObjectMeta: named(CRDName)},
		&appsv1.Deployment{ObjectMeta: named(ConversionName)},
		&appsv1.Deployment{ObjectMeta: named(datapower.OperatorName)},
		&corev1.Service{ObjectMeta: named(ConversionName)}, &corev1.ServiceAccount{ObjectMeta: named(AccountName)},
		&corev1.ServiceAccount{ObjectMeta: named(datapower.OperatorName)},
		&rbacv1.ClusterRole{ObjectMeta: named(AccountName)}, &rbacv1.ClusterRoleBinding{ObjectMeta: named(AccountName)},
		&corev1.Secret{ObjectMeta: named(ConversionSecret)}, &corev1.Secret{ObjectMeta: named(ConversionCASecret)},
	)
}

// reconcile determines which operator manages the webhook, and manages it if it is this one.
func (c *Conversion) reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	err := c.client.Get(ctx, client.ObjectKey{Name: CRDName}, crd)
	if apierrors.IsNotFound(err) || err == nil && crd.DeletionTimestamp != nil {
		return ctrl.Result{}, nil // no objects to convert
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("reading CustomResourceDefinition %s: %w", CRDName, err)
	}
	now := situation{self: operatorIn(c.Namespace), holder: holderOf(crd), wasHolder: c.wasHolder}
	var operators appsv1.DeploymentList
	if err := c.client.ListNamed(ctx, datapower.OperatorName, &operators); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing the Deployments of operators: %w", err)
	}
	uid := crd.Annotations[HolderUIDAnnotation]
	now.operators = existing(operators.Items, now.holder, uid)
	ownUID := ""
	if i := slices.IndexFunc(operators.Items, func(d appsv1.Deployment) bool { return d.Namespace == c.Namespace }); i >= 0 {
		ownUID = string(operators.Items[i].UID)
	}
	next := now.decide()
	if next != c.role && next != claim {
		message := map[role]string{standBy: "another operator manages the conversion webhook", manage: "managing the conversion webhook"}[next]
		log.FromContext(ctx).Info(message, "operator", now.holder)
	}
	c.role = next
	if next == standBy {
		c.silentSince = time.Time{}
		// The holder may be an operator that does not serve the older versions.
		return ctrl.Result{}, c.update(ctx, crd, crd.Spec.Conversion)
	}
	if next == claim || uid != ownUID {
		claimed := crd.DeepCopy()
		metav1.SetMetaDataAnnotation(&claimed.ObjectMeta, HolderAnnotation, now.self)
		metav1.SetMetaDataAnnotation(&claimed.ObjectMeta, HolderUIDAnnotation, ownUID)
		return ctrl.Result{}, c.patch(ctx, claimed, crd)
	}
	c.wasHolder = true
	return c.manage(ctx, crd)
}

// patch updates the CRD, unless it has changed since it was cached.
func (c *Conversion) patch(ctx context.Context, next, observed *apiextensionsv1.CustomResourceDefinition) error {
	err := c.client.Patch(ctx, next, client.MergeFromWithOptions(observed, client.MergeFromWithOptimisticLock{}))
	if err = ignoreStale(err); err != nil {
		return fmt.Errorf("writing CustomResourceDefinition %s: %w", CRDName, err)
	}
	return nil
}

// manage reconciles certificates, objects and the CRD's spec.conversion, in this order, and deletes the webhooks of
// former operators.
func (c *Conversion) manage(ctx context.Context, crd *apiextensionsv1.CustomResourceDefinition) (ctrl.Result, error) {
	c.owners = []metav1.OwnerReference{{
		APIVersion: apiextensionsv1.SchemeGroupVersion.String(), Kind: "CustomResourceDefinition", Name: CRDName, UID: crd.UID,
	}}
	observed := crd.Spec.Conversion
	var published []byte
	if equality.Semantic.DeepEqual(observed, c.stanza(trustedBy(observed))) {
		published = trustedBy(observed)
	}
	trusted, requeueAfter, err := c.Certificates.Rotate(ctx, published)
	if err != nil || trusted == nil {
		return ctrl.Result{}, err
	}
	forbidden := false
	if c.Deployment {
		if forbidden, err = c.ensureObjects(ctx); err != nil {
			c.mustWait(ctx, false, trusted) // A refused Deployment has no pods, and an event must say so.
			return ctrl.Result{}, err
		}
	}
	if c.Address != "" {
		if err := c.serve(ctx, published); err != nil {
			return ctrl.Result{}, err
		}
	}
	desired := c.stanza(trusted)
	isOutdated := c.updated(crd, desired) != nil
	if c.mustWait(ctx, isOutdated, trusted) {
		return ctrl.Result{RequeueAfter: retryInterval}, nil
	}
	if isOutdated {
		return ctrl.Result{}, c.update(ctx, crd, desired)
	}
	if c.removeOrphans(ctx) || forbidden {
		requeueAfter = min(requeueAfter, forbiddenRetry)
	}
	return ctrl.Result{RequeueAfter: requeueAfter}, nil
}

// serve loads the current certificate into the server of this process.
func (c *Conversion) serve(ctx context.Context, published []byte) error {
	secret := &corev1.Secret{}
	if err := c.client.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: ConversionSecret}, secret); err != nil {
		return client.IgnoreNotFound(err) // its creation triggers a reconcile
	}
	var bundles [][]byte
	if published != nil {
		bundles = append(bundles, published)
	}
	if err := c.Serving.Follow(secret, bundles, c.Certificates.Names.DNS[0], c.Certificates.Clock.Now()); err != nil {
		return fmt.Errorf("serving the certificate of Secret %s: %w", ConversionSecret, err)
	}
	c.Certificates.Metrics.Served(conversionUse, c.Serving)
	return nil
}

// address returns the address of the webhook.
func (c *Conversion) address() string {
	if c.Address != "" {
		return c.Address
	}
	return net.JoinHostPort(ConversionName+"."+c.Namespace+".svc", strconv.Itoa(ConversionPort))
}

// stanza returns the CRD's spec.conversion for the webhook.
func (c *Conversion) stanza(bundle []byte) *apiextensionsv1.CustomResourceConversion {
	webhook := &apiextensionsv1.WebhookClientConfig{CABundle: bundle}
	if c.Address != "" {
		webhook.URL = ptr.To("https://" + c.Address + conversion.Path)
	} else {
		webhook.Service = &apiextensionsv1.ServiceReference{
			Namespace: c.Namespace, Name: ConversionName, Path: ptr.To(conversion.Path), Port: ptr.To[int32](ConversionPort)}
	}
	return &apiextensionsv1.CustomResourceConversion{
		Strategy: apiextensionsv1.WebhookConverter,
		Webhook: &apiextensionsv1.WebhookConversion{
			ClientConfig: webhook, ConversionReviewVersions: []string{conversion.ReviewVersion},
		},
	}
}

// trustedBy returns the CA bundle in a CRD's spec.conversion.
func trustedBy(stanza *apiextensionsv1.CustomResourceConversion) []byte {
	if stanza == nil || stanza.Webhook == nil || stanza.Webhook.ClientConfig == nil {
		return nil
	}
	return stanza.Webhook.ClientConfig.CABundle
}
