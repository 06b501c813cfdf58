# An old channel, several domains with files and certificates, deployed by Argo CD.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: domains
  annotations: {argocd.argoproj.io/sync-wave: "2"}
spec:
  version: 10.0-cd
  license: {accept: true, use: nonproduction, license: L-RJON-CCCP46}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: domains-admin}]
  domains:
    - {name: default, dpApp: {config: [base], local: [base-files]}}
    - name: order-entry
      dpApp: {config: [orders], local: [orders-files]}
      certs: [{certType: usrcerts, secret: orders-tls}]
