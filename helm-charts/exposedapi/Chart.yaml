apiVersion: v2
name: exposedapi
description: What an ExposedAPI becomes - an Istio VirtualService, and a ServiceMonitor for its metrics.
type: application
# The version of this chart. Increase it when the rendered objects change.
version: 0.9.0
# The API version of oda.tmforum.org whose spec matches the values.
appVersion: v1
kubeVersion: ">=1.27.0-0"
home: https://github.com/datapower-operator/datapower-operator
sources:
  - https://github.com/datapower-operator/datapower-operator
keywords:
  - oda
  - istio
  - prometheus
  - operator
maintainers:
  - name: datapower-operator
    url: https://github.com/datapower-operator
annotations:
  datapower.ibm.com/kind: ExposedAPI
