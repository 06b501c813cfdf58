# A service in the oldest API version, which has no licence ID. The service sets no resources.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: legacy}
spec:
  license: {accept: true, use: production}
  version: 10.6-lts
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: admin-credentials}]
