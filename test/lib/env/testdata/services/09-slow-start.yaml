# The channel of continuous delivery, with patient probes.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: slow-start
spec:
  version: 10.6-cd
  license: {accept: true, use: nonproduction, license: L-LQQV-WT4TTD}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: slow-start-admin}]
  livenessProbe: {httpGet: {port: 7879, path: /healthz}, initialDelaySeconds: 90, failureThreshold: 10}
  readinessProbe: {httpGet: {port: 7879, path: /healthz}, initialDelaySeconds: 45, failureThreshold: 30}
