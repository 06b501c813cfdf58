# The demo's chart values make monitors react sooner, and shorten the list of versions in each service's status.
apiVersion: v1
kind: ConfigMap
metadata: {name: datapower-operator-chart-values, namespace: datapower-system}
data:
  datapowerservice.yaml: |
    defaults: {monitor: {lifecycleDebounceMs: 2000}}
    catalogue: {listOlderVersions: false}
