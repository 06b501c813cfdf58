// Modules whose files tests read: the CustomResourceDefinitions that Gateway API, Istio, OpenShift and
// prometheus-operator publish. No Go code imports them, so `go mod tidy` is not for this file.
module github.com/datapower-operator/datapower-operator/tools/crds

go 1.26.0

require (
	github.com/openshift/api v0.0.0-20260317165824-54a3998d81eb
	github.com/prometheus-operator/prometheus-operator v0.85.0
	istio.io/api v1.31.1
	sigs.k8s.io/gateway-api v1.5.1
)
