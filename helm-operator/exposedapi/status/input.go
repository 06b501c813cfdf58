package status

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	odav1 "github.com/datapower-operator/datapower-operator/api/oda/v1"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

// Input has everything that [Compute] reads.
type Input struct {
	API oda.API
	// Settings of the operator.
	Settings oda.Settings
	// Conditions are the resource's current ones. Those of the release report the state of its objects.
	Conditions []metav1.Condition
	// Route and Monitor are the UIDs of the API's VirtualService and ServiceMonitor, "" when there is none.
	Route, Monitor types.UID
	// Conflict is the reason why the API does not get its path; nil when it does.
	Conflict *paths.Conflict
	// Obstacle is [paths.Place.Obstacle], and Barrier is the result of [paths.Directory.BarrierOf].
	Obstacle, Barrier *paths.Obstacle
	// Shorter is [paths.Place.Shorter].
	Shorter *paths.Shorter
	// KeptClosedBy names the API's ignore-drift rule while the API's deployed rule is a refusal. Otherwise it is empty.
	KeptClosedBy string
	// HeldBack is true if the API is paused and its VirtualService differs from the spec or has an outdated copy.
	HeldBack   bool
	Entrypoint Entrypoint
	// Rivals are the VirtualServices that may get the API's requests.
	Rivals []paths.Rival
	// AnnotatedFor is another metrics API whose port and path are in the annotations of the pods; nil for none.
	AnnotatedFor *oda.Key
	// AnnotationError is the error that keeps a pod of the Service from being annotated, or "".
	AnnotationError string
	// Service is the implementation, nil when it is missing. ReadyEndpoint is true when any of its EndpointSlices has one.
	Service       *corev1.Service
	ReadyEndpoint bool
	// AliasTarget is the Service that an ExternalName implementation names. It is nil if there is no such Service.
	AliasTarget *corev1.Service
	BasicAuth   BasicAuth
	// Unenforced are the policies of the API that the gateway does not enforce, each with the reason.
	Unenforced []string
	// Now is the present time.
	Now time.Time
}

// BasicAuth is the state of spec.basicAuth.
type BasicAuth int

// States of spec.basicAuth. A complete one names a Secret and a key for both the user name and the password.
const (
	NoBasicAuth BasicAuth = iota
	IncompleteBasicAuth
	CompleteBasicAuth
)

// Entrypoint is the way by which clients reach a gateway.
type Entrypoint struct {
	// Gateway is nil when it is missing, and when Hidden says that this program cannot read it.
	Gateway *Gateway
	Hidden  bool
	// Front is the Service that leads to the gateway, nil when there is none.
	Front *corev1.Service
	// Partial is true if the operator watches only some namespaces, and so may not see the Gateway's Service.
	Partial bool
}

// Status is the part of a status that is about the API.
type Status struct {
	// APIStatus and Ready have the fields of upstream. Nil preserves the existing ones.
	APIStatus *odav1.APIStatus
	Ready     *bool
	// Conditions have no transition times.
	Conditions []metav1.Condition
}

// failure returns the reason why the objects do not match the API, "" when they do.
func (in Input) failure() string {
	for _, c := range in.Conditions {
		isFailure := c.Type == datapower.ConditionIrreconcilable || c.Type == datapower.ConditionReleaseFailed
		if isFailure && c.Status == metav1.ConditionTrue {
			return c.Message
		}
	}
	return ""
}

// lacksKind reports whether an object is missing because the API server does not serve its kind.
func (in Input) lacksKind(object types.UID) bool {
	deployed := meta.FindStatusCondition(in.Conditions, datapower.ConditionDeployed)
	return object == "" && deployed != nil && deployed.Reason == datapower.ReasonKindNotServed
}

func (in Input) isAlias() bool {
	return in.Service != nil && in.Service.Spec.Type == corev1.ServiceTypeExternalName
}

// isForbidden reports whether the type of the API's Service rules out a route.
func (in Input) isForbidden() bool { return in.isAlias() && !in.Settings.AllowExternalName }

// destination returns the Service to which Istio sends the API's requests, or nil if that Service is unknown.
func (in Input) destination() *corev1.Service {
	if in.isAlias() {
		return in.AliasTarget
	}
	return in.Service
}
