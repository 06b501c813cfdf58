apiVersion: v2
name: datapower-operator
description: The operator for IBM DataPower Gateway.
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.30.0-0"
home: https://github.com/datapower-operator/datapower-operator
sources:
  - https://github.com/datapower-operator/datapower-operator
keywords:
  - datapower
  - gateway
  - operator
maintainers:
  - name: datapower-operator
    url: https://github.com/datapower-operator
