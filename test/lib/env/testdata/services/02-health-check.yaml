# Probes of its own, the watchdog, and defaults that are spelled out.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: health-check
spec:
  version: 10.6-lts
  license: {accept: true, use: nonproduction, license: L-LQQV-WT4TTD}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: health-check-admin}]
  createServiceBinding: automatic
  imagePullPolicy: IfNotPresent
  podManagementPolicy: Parallel
  terminationGracePeriodSeconds: 45
  resources: {requests: {cpu: "2", memory: 6Gi}, limits: {cpu: "3", memory: 6Gi}}
  healthCheck: {logLevel: info, probe: {port: 7879}, watchdog: {enabled: true, softTimeoutSeconds: 50, hardTimeoutSeconds: 90}}
  livenessProbe: {httpGet: {port: 7879, path: /healthz, scheme: HTTP}, initialDelaySeconds: 20, failureThreshold: 6}
  readinessProbe: {httpGet: {port: 7879, path: /healthz, scheme: HTTP}, periodSeconds: 4, successThreshold: 1}
