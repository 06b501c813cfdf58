---
apiVersion: v1
data:
  shop.cfg: |
    top; configure terminal;
    # MOVED to passwordMap of the DataPowerService: password-alias "db"

    http x
    # VALUE REMOVED: client-secret
      client-secret ""
      password-alias db
    exit
kind: ConfigMap
metadata:
  annotations:
    argocd.argoproj.io/sync-options: ServerSideApply=true
    kustomize.toolkit.fluxcd.io/substitute: disabled
  name: shop-config
