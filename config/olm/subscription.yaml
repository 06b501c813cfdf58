# Installs the operator for all namespaces from the catalogue of `make catalog-build` or `make bundle-image`.
# See docs/install.md.
apiVersion: v1
kind: Namespace
metadata:
  name: datapower-system
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: operators.coreos.com/v1alpha1
kind: CatalogSource
metadata: {name: datapower, namespace: olm} # on OpenShift: openshift-marketplace
spec:
  sourceType: grpc
  image: registry.example.com/datapower-operator-catalog:0.9.0
  grpcPodConfig:
    securityContextConfig: restricted
    extractContent: {catalogDir: /configs, cacheDir: /cache}
---
apiVersion: operators.coreos.com/v1
kind: OperatorGroup
metadata: {name: datapower, namespace: datapower-system}
spec: {} # for some namespaces: {targetNamespaces: [team-a, team-b]}
---
apiVersion: operators.coreos.com/v1alpha1
kind: Subscription
metadata: {name: datapower-operator, namespace: datapower-system}
spec: {name: datapower-operator, channel: stable-v0, source: datapower, sourceNamespace: olm}
