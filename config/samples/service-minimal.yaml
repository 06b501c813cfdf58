# The smallest useful DataPowerService: one gateway, an administrator, and the REST management interface enabled in the
# default domain.
# First create the password:
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic admin-credentials --from-file=password=/dev/stdin
apiVersion: v1
kind: ConfigMap
metadata:
  name: management-interfaces
data:
  management.cfg: |
    top; configure terminal;
    web-mgmt
      admin-state enabled
      local-address 0.0.0.0 9090
    exit
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: gateway
spec:
  license:
    accept: true
    use: nonproduction
    license: L-EYGU-PVGRBC
  version: 10.6-lts
  replicas: 1
  users:
    - name: admin
      passwordSecret: admin-credentials
      accessLevel: privileged
  domains:
    - name: default
      dpApp:
        config:
          - management-interfaces
