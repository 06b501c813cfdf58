# The service that the demo breaks. The gate needs REST management. Its timeout suits only simulated gateways.
apiVersion: v1
kind: ConfigMap
metadata: {name: gated}
data:
  management.cfg: |
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
---
apiVersion: v1
kind: Secret
metadata: {name: gated-admin}
stringData: {password: change-me-please}
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gated}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  replicas: 3
  users: [{name: admin, passwordSecret: gated-admin, accessLevel: privileged}]
  domains: [{name: default, dpApp: {config: [gated]}}]
  rolloutGate: {timeoutSeconds: 8}
