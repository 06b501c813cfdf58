# kubectl apply -k config/samples applies every sample. kustomize sorts by kind, so that the DataPowerMonitor exists
# before its service. First create the passwords, as the head of each service's file shows.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - monitor.yaml
  - service-minimal.yaml
  - service-domains.yaml
  - service-peering.yaml
  - service-persistent.yaml
  - service-autoscaled.yaml
