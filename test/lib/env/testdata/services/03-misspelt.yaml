# The mistake: limit instead of limits. There is no default domain.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: misspelt
spec:
  version: 10.5.1.0
  license: {accept: true, use: nonproduction, license: L-NWQG-8KNQE4}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: misspelt-admin}]
  resources: {requests: {cpu: 2, memory: 5Gi}, limit: {memory: 6G}}
  domains: [{name: billing, dpApp: {config: [billing]}}]
