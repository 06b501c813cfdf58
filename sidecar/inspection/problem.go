package inspection

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Reasons why a gateway is not inspected.
const (
	// ReasonCredentialsMissing: no user of the service has a usable password Secret.
	ReasonCredentialsMissing peering.Reason = datapower.ReasonCredentialsMissing
	// ReasonPasswordHashed: the password Secrets have only password-hashed, which does not allow a login.
	ReasonPasswordHashed peering.Reason = datapower.ReasonPasswordHashedOnly
	// ReasonCredentialsRefused: the gateway refused the user name or the password.
	ReasonCredentialsRefused peering.Reason = datapower.ReasonCredentialsRefused
	// ReasonNotAuthorized: the user may not see the peerings of a domain.
	ReasonNotAuthorized peering.Reason = datapower.ReasonNotAuthorized
	// ReasonCertificateNotTrusted: the certificate does not match the settings.
	ReasonCertificateNotTrusted peering.Reason = datapower.ReasonCertificateNotTrusted
	// ReasonCertificateChanged: the certificate is another one than at first contact, and the container did not restart.
	ReasonCertificateChanged peering.Reason = datapower.ReasonCertificateChanged
	// ReasonPinFailed: the certificate could not be recorded, so the password was not sent.
	ReasonPinFailed peering.Reason = datapower.ReasonPinFailed
	// ReasonTLSSettings: the monitor's TLS settings cannot be used.
	ReasonTLSSettings peering.Reason = datapower.ReasonTLSSettingsInvalid
	// ReasonInterfaceOff: nothing listens on the port of the REST management interface.
	ReasonInterfaceOff peering.Reason = datapower.ReasonRestManagementOff
	// ReasonUnreachable: there was no complete answer.
	ReasonUnreachable peering.Reason = datapower.ReasonGatewayUnreachable
	// ReasonGatewayError: the gateway answered with an error of its own, such as 500.
	ReasonGatewayError peering.Reason = datapower.ReasonGatewayError
	// ReasonPodNotReady: the pod starts or ends.
	ReasonPodNotReady peering.Reason = datapower.ReasonPodNotReady
)

// ErrNotRecorded is returned when the operator could not annotate the pod. That says nothing about the gateway.
var ErrNotRecorded = errors.New("the gateway's certificate is not recorded")

// MayRespond reports whether another attempt may succeed.
// Wrong credentials are not tried again: that could lock the user.
func MayRespond(reason peering.Reason) bool {
	return slices.Contains([]peering.Reason{
		ReasonUnreachable, ReasonGatewayError, ReasonInterfaceOff, ReasonPinFailed, peering.ReasonBadAnswer, ReasonPodNotReady,
	}, reason)
}

const checkRoute = "check that the port and the proxy settings lead to the gateway's REST management interface"

// explanations have the reason and the remedy of each error, the special ones first.
var explanations = []struct {
	err    error
	reason peering.Reason
	remedy string
}{
	{ErrNotRecorded, ReasonPinFailed, "if the error persists, check the operator's permission to patch pods"},
	{ErrFirstContact, ReasonPinFailed, "no password was sent; enable rest-mgmt in the configuration of the domain default, " +
		"and wait a few seconds until the operator has reached the gateway"},
	{gateway.ErrUnauthorized, ReasonCredentialsRefused, "the password Secret of a privileged user in spec.users of the DataPowerService must have " +
		"the password that the gateways were started with; after a correction on the gateway itself, run kubectl datapower reset-peering"},
	{gateway.ErrCertificateChanged, ReasonCertificateChanged, "if you replaced the certificate, restart the pod, " +
		"or name the CA in spec.restManagement.tls of the DataPowerMonitor; " +
		"otherwise find out which server responds at the pod's address"},
	{gateway.ErrCertificate, ReasonCertificateNotTrusted, "name a Secret with the gateways' CAs (ca.crt) or certificates (tls.crt) in " +
		"spec.restManagement.tls.secretName of the DataPowerMonitor, or remove tls there for self-signed gateways"},
	{gateway.ErrRefused, ReasonInterfaceOff, "enable rest-mgmt in the configuration of the domain default, on the port in spec.restManagement.port of " +
		fmt.Sprintf("the DataPowerMonitor (default %d) ", v1beta2.DefaultRestManagementPort) +
		"and on an address that the operator can reach"},
	{gateway.ErrNotFound, ReasonNotAuthorized, "give the operator a user with accessLevel privileged in spec.users of the DataPowerService"},
	{gateway.ErrUnsupported, ReasonNotAuthorized, "give the operator a user with accessLevel privileged in spec.users of the DataPowerService"},
	{gateway.ErrMalformed, peering.ReasonBadAnswer, checkRoute},
	{errTooManyPeerings, peering.ReasonBadAnswer, "this exceeds the operator's limit: split the service"},
	{gateway.ErrAnswerTooLarge, peering.ReasonBadAnswer, checkRoute},
}

// ProblemOf explains an error of a call to a gateway, whose pod is ready or not.
func ProblemOf(ready bool, err error) peering.Problem {
	var answered *gateway.APIError
	problem := peering.Problem{Reason: ReasonUnreachable}
	remedy := "check that the gateway is alive, and that network policies and proxy settings let the operator reach its REST management port"
	if errors.As(err, &answered) {
		problem.Reason, remedy = ReasonGatewayError, "read the gateway's log, and restart the pod if the error persists"
	}
	for _, known := range explanations {
		if errors.Is(err, known.err) {
			problem.Reason, remedy = known.reason, known.remedy
			break
		}
	}
	isCacheBehind := apierrors.IsConflict(err) || apierrors.IsNotFound(err)
	if errors.Is(err, context.Canceled) || isCacheBehind {
		problem.Passing = true
	}
	if !ready && slices.Contains([]peering.Reason{ReasonInterfaceOff, ReasonUnreachable, ReasonGatewayError}, problem.Reason) {
		return peering.Problem{Reason: ReasonPodNotReady, Message: "the pod is not ready", Passing: true}
	}
	if !ready && problem.Reason != ReasonCertificateChanged {
		problem.Passing = true // A starting gateway may not have loaded its users, domains or certificates yet.
	}
	cause := err.Error()
	if problem.Reason == ReasonInterfaceOff { // The chain of errors adds nothing to this.
		cause = "nothing listens on the port of REST management"
	}
	if apierrors.IsConflict(err) {
		cause, remedy = "the pod has changed during the inspection", "the operator tries again"
	}
	problem.IsClusterError = errors.Is(err, ErrNotRecorded) && !isCacheBehind
	problem.Message = cause + ": " + remedy
	return problem
}

// notRunning returns why a gateway cannot be inspected yet or any more.
func notRunning(gw *peering.Gateway) peering.Problem {
	problem := peering.Problem{Reason: ReasonPodNotReady, Passing: true}
	switch {
	case gw.Terminating && !gw.Alive:
		problem.Message = "the pod is terminating"
	case !gw.Address.IsValid():
		problem.Message = "the pod has no address yet"
	case !gw.Running:
		problem.Message = "the pod is not running"
	default:
		return peering.Problem{}
	}
	return problem
}
