apiVersion: v1
kind: ConfigMap
metadata: {name: beside}
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gw, namespace: prod}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  replicas: many
  users:
    - {name: admin, accessLevel: privileged, passwordSecret: gw-admin}
