# v1beta1 has no licence ID, and versions of three numbers.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata:
  name: oldest-api
spec:
  version: 10.0.0
  license: {accept: true, use: production}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: oldest-api-admin}]
  env: [{name: DATAPOWER_LOG_LEVEL, value: "6"}]
  domains: [{name: default, dpApp: {config: [base]}}]
