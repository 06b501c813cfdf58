# A gateway that keeps changes from its web interface: its configuration and keys are on persistent volumes of the
# cluster's default storage class.
# First create the password:
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic editor-credentials --from-file=password=/dev/stdin
apiVersion: v1
kind: ConfigMap
metadata:
  name: editor-management
data:
  management.cfg: |
    top; configure terminal;
    web-mgmt
      admin-state enabled
      local-address 0.0.0.0 9090
    exit
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: editor
spec:
  license:
    accept: true
    use: developers
    license: L-EYGU-PVGRBC
  version: 10.6-lts
  replicas: 1
  users:
    - name: admin
      passwordSecret: editor-credentials
      accessLevel: privileged
  domains:
    - name: default
      dpApp:
        config:
          - editor-management
  storage:
    - type: persistent
      path: /opt/ibm/datapower/drouter/config
      size: 1Gi
    - type: persistent
      path: /opt/ibm/datapower/drouter/local
      size: 1Gi
    - type: persistent
      path: /opt/ibm/datapower/root/secure/usrcerts
      size: 1Gi
    - type: persistent
      path: /opt/ibm/datapower/root/secure/sharedcerts
      size: 1Gi
    - type: ephemeral
      path: /opt/ibm/datapower/drouter/temporary
      size: 1Gi
