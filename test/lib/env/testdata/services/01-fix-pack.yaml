# An exact version, a CPU count as a number, and a label for backups.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: fix-pack
  namespace: shop
  labels: {backup.datapower.ibm.com/component: datapowerservice}
spec:
  version: 10.6.0.1
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: fix-pack-admin}]
  resources: {requests: {cpu: 2, memory: 6Gi}, limits: {memory: 6Gi}}
