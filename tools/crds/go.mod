module github.com/datapower-operator/datapower-operator/tools/crds

go 1.27.0

require (
	github.com/openshift/api v0.0.0-20260317165824-54a3998d81eb
	github.com/prometheus-operator/prometheus-operator v0.96.0
	istio.io/api v1.32.2
	sigs.k8s.io/gateway-api v1.7.1
)

require (
	github.com/alecthomas/kingpin/v2 v2.4.0 // indirect
	github.com/alecthomas/units v0.0.0-20240927000941-0f3dac36c52b // indirect
	github.com/prometheus/common v0.74.0 // indirect
	github.com/xhit/go-str2duration/v2 v2.1.0 // indirect
)
