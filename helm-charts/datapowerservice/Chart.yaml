apiVersion: v2
name: datapowerservice
description: What a DataPowerService becomes - a set of IBM DataPower Gateway pods with their configuration.
type: application
# The version of this chart. Increase it when the rendered objects change.
version: 0.9.0
# The newest DataPower version in the catalogue of values.yaml. The value `version` selects the one that runs.
appVersion: "11.0.0.3"
# persistentVolumeClaimRetentionPolicy of StatefulSets is on by default since 1.27, autoscaling/v2 is older.
kubeVersion: ">=1.27.0-0"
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
annotations:
  datapower.ibm.com/kind: DataPowerService
