# Permissions in the watched namespaces: bound cluster-wide if the operator watches all, else in each of them.
# `operator-sdk create api` adds those for a new kind, so the file has its name and its layout.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: datapower-system.datapower-operator-watched
rules:
# Custom resources. helm-operator writes the status of services and removes finalizers of its first version; the
# sidecar writes rollouts, and the status of monitors and of what makes archives for support. A DataPowerMustGatherManager
# makes DataPowerMustGathers, and deletes those whose archives are gone.
- apiGroups: [datapower.ibm.com]
  resources: [datapowerservices]
  verbs: [get, list, patch, watch]
- apiGroups: [datapower.ibm.com]
  resources: [datapowermonitors, datapowerrollouts]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [datapower.ibm.com]
  resources: [datapowermustgathers]
  verbs: [create, delete, get, list, watch]
- apiGroups: [datapower.ibm.com]
  resources: [datapowermustgathermanagers]
  verbs: [get, list, watch]
- apiGroups: [datapower.ibm.com]
  resources:
  - datapowermonitors/status
  - datapowermustgathermanagers/status
  - datapowermustgathers/status
  - datapowerrollouts/status
  - datapowerservices/status
  verbs: [patch]
# Needed to set blockOwnerDeletion in owner references, where the API server checks it (OpenShift).
- apiGroups: [datapower.ibm.com]
  resources: [datapowerservices/finalizers]
  verbs: [update]
# Helm releases, generated passphrases, the evidence of rejections, and objects that services refer to.
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete, get, list, patch, update, watch]
# Objects that the charts render.
- apiGroups: [""]
  resources: [configmaps, serviceaccounts, services]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [autoscaling.k8s.io]
  resources: [verticalpodautoscalers]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes, tlsroutes]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses, networkpolicies]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [create, delete, get, list, patch, watch]
# For gateways that run as root on OpenShift. The API server only allows bindings to roles that an administrator
# granted to the operator: docs/guides/on-openshift.md.
- apiGroups: [rbac.authorization.k8s.io]
  resources: [rolebindings]
  verbs: [create, delete, get, list, patch, watch]
# Volume claims: owner references mark those to delete with their service. OpenShift requires the delete permission to
# change owner references; the operator itself deletes none.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [delete, get, list, patch, watch]
# Pods: monitors watch them, and rollouts delete them one by one; annotations hold metrics settings of APIs and the
# state of a gateway. The pods of another operator are read by name.
- apiGroups: [""]
  resources: [pods]
  verbs: [delete, get, list, patch, watch]
# Optional, and only for dry runs: no gateway is deleted for a successor that admission would refuse.
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
# The readiness gate of spec.rolloutGate.
- apiGroups: [""]
  resources: [pods/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# Archives for support: logs of the gateways, and the former revisions of their pods.
# The log of a rejected canary is kept too.
- apiGroups: [""]
  resources: [pods/log]
  verbs: [get]
- apiGroups: [apps]
  resources: [controllerrevisions]
  verbs: [list]
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, patch]
# Exposed APIs.
- apiGroups: [oda.tmforum.org]
  resources: [apis, exposedapis, lowercaseapis]
  verbs: [get, list, patch, watch]
- apiGroups: [oda.tmforum.org]
  resources: [components]
  verbs: [list, patch, watch]
- apiGroups: [oda.tmforum.org]
  resources: [apis/status, components/status, exposedapis/status, lowercaseapis/status]
  verbs: [patch]
- apiGroups: [oda.tmforum.org]
  resources: [apis/finalizers, exposedapis/finalizers, lowercaseapis/finalizers]
  verbs: [update]
- apiGroups: [networking.istio.io]
  resources: [virtualservices]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [networking.istio.io]
  resources: [gateways]
  verbs: [list, watch]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors]
  verbs: [create, delete, get, list, patch, watch]
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
#+kubebuilder:scaffold:rules
