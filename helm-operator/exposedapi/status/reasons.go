package status

import "github.com/datapower-operator/datapower-operator/api/oda"

// Reasons of the conditions and events. Package oda declares and describes them.
const (
	ReasonRouted               = oda.ReasonRouted
	ReasonExternal             = oda.ReasonExternal
	ReasonInternal             = oda.ReasonInternal
	ReasonIstioMissing         = oda.ReasonIstioMissing
	ReasonPathConflict         = oda.ReasonPathConflict
	ReasonNotDeployed          = oda.ReasonNotDeployed
	ReasonRouteMissing         = oda.ReasonRouteMissing
	ReasonGatewayMissing       = oda.ReasonGatewayMissing
	ReasonFrontMissing         = oda.ReasonFrontMissing
	ReasonPortMissing          = oda.ReasonPortMissing
	ReasonAddressPending       = oda.ReasonAddressPending
	ReasonGatewayPortMissing   = oda.ReasonGatewayPortMissing
	ReasonNamespaceNotAdmitted = oda.ReasonNamespaceNotAdmitted
	ReasonHostNotServed        = oda.ReasonHostNotServed
	ReasonHostTaken            = oda.ReasonHostTaken
	ReasonMonitored            = oda.ReasonMonitored
	ReasonPodsAnnotated        = oda.ReasonPodsAnnotated
	ReasonPrometheusMissing    = oda.ReasonPrometheusMissing
	ReasonMonitorMissing       = oda.ReasonMonitorMissing
	ReasonLabelMissing         = oda.ReasonLabelMissing
	ReasonNoSelector           = oda.ReasonNoSelector
	ReasonAnnotationsTaken     = oda.ReasonAnnotationsTaken
	ReasonReady                = oda.ReasonReady
	ReasonNotReady             = oda.ReasonNotReady
	ReasonServiceMissing       = oda.ReasonServiceMissing
	ReasonNotEnforced          = oda.ReasonNotEnforced
)
