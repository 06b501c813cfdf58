apiVersion: v1
kind: Secret
metadata:
  name: admin-credentials
stringData:
  password: choose a good one
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: management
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
