package inspection

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Limits of the calls to a gateway. They are smaller than the client's, because the inspection waits for all gateways.
const (
	callTime   = 4 * time.Second
	actionTime = 10 * time.Second
)

// Limits of large files and long actions.
const (
	fileTime = time.Minute
	maxFile  = 32 << 20
)

// Access is how all gateways of a service are reached.
type Access struct {
	// Port is that of the REST management interface.
	Port int
	// options have the credentials and the TLS settings.
	options gateway.Options
	// firstContact means that there are no TLS settings: the first certificate of each gateway is trusted.
	firstContact bool
	service      *v1beta3.DataPowerService
	// version identifies the credentials without revealing them. ofPod means that they were chosen for one pod.
	version string
	ofPod   bool
	// request is the user's latest request for an inspection, which allows one more attempt with refused credentials.
	request string
}

// Access reads the settings of a service and its monitor.
func (i *Inspector) Access(
	ctx context.Context, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor,
) (to Access, problem peering.Problem) {
	if to, problem = i.settings(ctx, service, monitor); problem.Reason != "" {
		return to, problem
	}
	current, problem := i.login(ctx, service)
	return to.as(current), problem
}

// settings returns an Access without credentials.
func (i *Inspector) settings(
	ctx context.Context, service *v1beta3.DataPowerService, monitor *v1beta2.DataPowerMonitor,
) (to Access, problem peering.Problem) {
	rest := ptr.Deref(monitor.Spec.RestManagement, v1beta2.RestManagement{})
	port := ptr.Deref(rest.Port, v1beta2.DefaultRestManagementPort)
	to = Access{Port: int(port), options: i.Options, firstContact: rest.TLS == nil}
	to.service, to.request = service, monitor.Annotations[datapower.InspectAnnotation]
	to.options.Timeout, to.options.Retries = cmp.Or(i.Options.Timeout, callTime), 1
	to.options.ActionTimeout = cmp.Or(i.Options.ActionTimeout, actionTime)
	to.options.MaxAnswerBytes = cmp.Or(i.Options.MaxAnswerBytes, maxAnswer)
	if rest.TLS != nil {
		trust, err := i.trust(ctx, service.Namespace, *rest.TLS)
		if err != nil {
			_, isUnread := errors.AsType[unreadError](err)
			return to, peering.Problem{
				Reason: ReasonTLSSettings, IsClusterError: isUnread && !apierrors.IsNotFound(err),
				Message: err.Error() + ": correct spec.restManagement.tls of the DataPowerMonitor",
			}
		}
		to.options.TLS = trust
	}
	return to, problem
}

// ForFiles returns the access for large files and long actions. Its failures are no sign of an unhealthy gateway, and are not counted.
func (a Access) ForFiles() Access {
	a.options.Timeout, a.options.ActionTimeout, a.options.MaxAnswerBytes, a.options.Observe = fileTime, fileTime, maxFile, nil
	return a
}

// Connect returns a client for the gateway of a pod. Without TLS settings it trusts the certificate that the gateway shows
// first, and records it before it sends the password. So no other process can show another one later.
// It uses the credentials of the pod's revision, and none that the gateway has refused.
func (i *Inspector) Connect(ctx context.Context, pod *corev1.Pod, to Access) (*gateway.Client, error) {
	to, err := i.ForPod(ctx, pod, to)
	if err != nil {
		return nil, err
	}
	if FactsOf(pod).Refused == to.attempt(pod) {
		return nil, errRefusedBefore
	}
	address := to.address(pod)
	if facts := FactsOf(pod); to.firstContact && facts.Certificate == "" {
		options := to.options
		options.Address = address
		certificate, err := gateway.Certificate(ctx, options)
		if err != nil {
			return nil, err
		}
		facts.Certificate = gateway.Fingerprint(certificate)
		if err := i.Record(ctx, pod, facts); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrNotRecorded, err)
		}
		options.Log.Info("Pinned the certificate of a gateway on first use",
			"Pod.Name", pod.Name, "Pod.Namespace", pod.Namespace,
			"Pod.UID", pod.UID, "Container", facts.Container, "SHA256", facts.Certificate)
	}
	return to.Client(pod, address)
}

func (a Access) address(pod *corev1.Pod) string {
	return net.JoinHostPort(pod.Status.PodIP, strconv.Itoa(a.Port))
}

// ErrFirstContact is returned when nothing says which certificate of a gateway to trust.
var ErrFirstContact = errors.New("the operator has not recorded the certificate of this gateway")

// Client returns a client for the gateway of a pod, at an address that leads to it. Without TLS settings it trusts only the
// certificate that [Inspector.Connect] recorded.
func (to Access) Client(pod *corev1.Pod, address string) (*gateway.Client, error) {
	options := to.options
	options.Address = address
	options.TLS.ServerName = cmp.Or(options.TLS.ServerName, pod.Status.PodIP)
	if to.firstContact {
		if options.TLS.Fingerprint = FactsOf(pod).Certificate; options.TLS.Fingerprint == "" {
			return nil, ErrFirstContact
		}
	}
	return gateway.New(options)
}

// unreadError is the error of a request for a Secret, as opposed to a fault in the Secret's content.
type unreadError struct{ error }

func (e unreadError) Unwrap() error { return e.error }

// trust reads the TLS settings of a monitor.
func (i *Inspector) trust(ctx context.Context, namespace string, settings v1beta2.GatewayTLS) (gateway.TLSOptions, error) {
	trust := gateway.TLSOptions{ServerName: settings.ServerName, InsecureSkipVerify: ptr.Deref(settings.InsecureSkipVerify, false)}
	if settings.SecretName == "" {
		return trust, nil
	}
	secret := &corev1.Secret{}
	if err := i.Live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: settings.SecretName}, secret); err != nil {
		return trust, fmt.Errorf("read Secret %q: %w", settings.SecretName, unreadError{err})
	}
	authorities, err := certificates(secret.Data["ca.crt"])
	if err != nil {
		return trust, fmt.Errorf("read Secret %q: ca.crt: %w", settings.SecretName, err)
	}
	if len(authorities) > 0 {
		trust.CAs = x509.NewCertPool()
		for _, authority := range authorities {
			trust.CAs.AddCert(authority)
		}
	}
	if trust.Pinned, err = certificates(secret.Data["tls.crt"]); err != nil {
		return trust, fmt.Errorf("read Secret %q: tls.crt: %w", settings.SecretName, err)
	}
	if trust.CAs == nil && len(trust.Pinned) == 0 {
		return trust, fmt.Errorf("the Secret %q has neither ca.crt nor tls.crt", settings.SecretName)
	}
	return trust, nil
}

// certificates reads all certificates of a PEM file. An empty file has none.
func certificates(file []byte) ([]*x509.Certificate, error) {
	if len(file) == 0 {
		return nil, nil
	}
	return cert.ParseCertsPEM(file)
}
