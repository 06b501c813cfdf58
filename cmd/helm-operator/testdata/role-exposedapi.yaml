# All that the helm-operator may do, and has to, where it works on APIs only. The tests in test/weekly/clusters/exposedapi run it
# with nothing else.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: helm-operator-exposedapi
rules:
  # What the API server offers.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [list, watch]
  - apiGroups: [apiregistration.k8s.io]
    resources: [apiservices]
    verbs: [list, watch]
  - apiGroups: [oda.tmforum.org]
    resources: [exposedapis, apis, lowercaseapis]
    verbs: [get, list, patch, watch]
  - apiGroups: [oda.tmforum.org]
    resources: [exposedapis/status, apis/status, lowercaseapis/status]
    verbs: [patch]
  # Helm releases.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, delete, get, list, patch, update, watch]
  # What the chart renders.
  - apiGroups: [networking.istio.io]
    resources: [virtualservices]
    verbs: [create, delete, get, list, patch, watch]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors]
    verbs: [create, delete, get, list, patch, watch]
  # What the status says: the gateway and what leads to it, and the implementation.
  - apiGroups: [networking.istio.io]
    resources: [gateways]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [services]
    verbs: [list, watch]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  # What Components say of their APIs.
  - apiGroups: [oda.tmforum.org]
    resources: [components]
    verbs: [list, patch, watch]
  - apiGroups: [oda.tmforum.org]
    resources: [components/status]
    verbs: [patch]
  # The annotations of metrics APIs.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, patch, watch]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
