# One example of each kind, for catalogues (alm-examples).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - monitor.yaml
  - must-gather.yaml
  - rollout.yaml
  - service.yaml
