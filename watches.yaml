# Which kind is rendered by which chart, and how. Every key: docs/reference/managed-objects.md.
- group: datapower.ibm.com
  version: v1beta3
  kind: DataPowerService
  chart: helm-charts/datapowerservice
  kinds: # all that the chart renders, or rendered in a former version
    v1: [ConfigMap, Service, ServiceAccount]
    apps/v1: [StatefulSet]
    autoscaling/v2: [HorizontalPodAutoscaler]
    autoscaling.k8s.io/v1: [VerticalPodAutoscaler]
    datapower.ibm.com/v1beta2: [DataPowerMonitor]
    gateway.networking.k8s.io/v1: [HTTPRoute, TLSRoute]
    networking.k8s.io/v1: [Ingress, NetworkPolicy]
    policy/v1: [PodDisruptionBudget]
    rbac.authorization.k8s.io/v1: [RoleBinding]
  ignoreDrift:
    # Users may edit the default monitor.
    - kind: DataPowerMonitor
      paths: [/spec]
    # Claim templates are immutable: the operator expands the PVCs themselves.
    - kind: StatefulSet
      paths: [/spec/volumeClaimTemplates/*/spec/resources/requests/storage]
    # Kubernetes 1.30 and 1.31 refuse to change this limit, and earlier versions of the chart rendered other values.
    - kind: StatefulSet
      paths: [/spec/revisionHistoryLimit]
# APIs of ODA Canvas. The names of the environment variables are those of TM Forum's own operator, as far as it has them.
- group: oda.tmforum.org
  version: v1
  fallbackVersions: [v1beta4, v1beta3]
  kind: ExposedAPI
  chart: helm-charts/exposedapi
  kinds: &kinds
    monitoring.coreos.com/v1: [ServiceMonitor]
    networking.istio.io/v1: [VirtualService]
  overrideValues: &api # A variable that is not set takes the chart's value. No spec can change a setting.
    settings.gateway: '{{ env "APIOPERATORISTIO_COMPONENTGATEWAY" }}'
    settings.publicHostname: '{{ env "APIOPERATORISTIO_PUBLICHOSTNAME" }}'
    settings.publicScheme: '{{ env "APIOPERATORISTIO_PUBLICSCHEME" }}'
    settings.publicPort: '{{ env "APIOPERATORISTIO_PUBLICPORT" }}'
    settings.allowExternalName: '{{ env "APIOPERATORISTIO_ALLOWEXTERNALNAME" }}'
    settings.metrics: '{{ env "OPENMETRICS_IMPLEMENTATION" }}'
    settings.virtualServiceVersion: '{{ env "APIOPERATORISTIO_VIRTUALSERVICEVERSION" }}'
    settings.hostFromSpec: '{{ env "APIOPERATORISTIO_HOSTFROMSPEC" }}'
    settings.segmentSafePrefix: '{{ env "APIOPERATORISTIO_SEGMENTSAFEPREFIX" }}'
    settings.internalSegments: '[{{ env "APIOPERATORISTIO_INTERNALSEGMENTS" }}]'
    settings.cors: '{{ env "APIOPERATORISTIO_CORS" }}'
    settings.unsupportedPolicies: '{{ env "APIOPERATORISTIO_UNSUPPORTEDPOLICIES" }}'
# What ExposedAPI was called until November 2024, and in lower case until 2024.
- group: oda.tmforum.org
  version: v1beta4
  fallbackVersions: [v1beta3, v1beta2, v1beta1, v1alpha4, v1alpha3, v1alpha2, v1alpha1]
  kind: API
  chart: helm-charts/exposedapi
  kinds: *kinds
  overrideValues: *api
- group: oda.tmforum.org
  version: v1beta2
  fallbackVersions: [v1beta1, v1alpha4, v1alpha3, v1alpha2, v1alpha1]
  kind: api
  chart: helm-charts/exposedapi
  kinds: *kinds
  overrideValues: *api
#+kubebuilder:scaffold:watch
