# The operator for all namespaces, without the CRDs (config/crd): kubectl apply -k config/default
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
labels:
  - pairs:
      app.kubernetes.io/part-of: datapower-operator
      app.kubernetes.io/managed-by: kustomize
resources:
  - ../manager
  - ../rbac
  - ../webhook
  - ../network-policy
# To change the image: kustomize edit set image datapower-operator=registry/name@sha256:...
images:
  - name: datapower-operator
    newName: datapower-operator
    newTag: 0.9.0
