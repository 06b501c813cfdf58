# v1beta2 with labels and annotations for the pods, and shared certificates.
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerService
metadata:
  name: pod-metadata
spec:
  version: 10.0-lts
  license: {accept: true, use: nonproduction}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: pod-metadata-admin}]
  labels: {example.com/team: payments}
  annotations: {example.com/cost-centre: "4711"}
  domains:
    - {name: default, dpApp: {config: [base]}, certs: [{certType: sharedcerts, secret: partners}]}
    - {name: payments, dpApp: {config: [payments], local: [payments-files]}}
