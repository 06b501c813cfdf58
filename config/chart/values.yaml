# Values of the chart datapower-operator. README.md and values.schema.json are generated from this file: `make generate`.

# @section -- Image

image:
  # -- Name of the operator's image, with its registry.
  repository: datapower-operator
  # -- Tag. Empty means the `appVersion` of the chart.
  tag: ""
  # -- Digest, such as `sha256:...`. It replaces the tag.
  digest: ""
  # -- When a node pulls the image.
  pullPolicy: IfNotPresent
  # -- Names of Secrets with credentials for the registry.
  pullSecrets: []

# @section -- What the operator does

# -- Namespaces that the operator watches, which must exist. Empty means all.
watchNamespaces: []

# -- (object) Environment variables of the operator's programs: `HTTPS_PROXY` and `NO_PROXY`, the settings of exposed
# APIs, and what `overrideValues` in `watches.yaml` uses. The chart puts them into the ConfigMap
# `datapower-operator-settings`. If this is empty, you can create that ConfigMap yourself.
settings: {}

chartValues:
  # -- (object|string) Values over those of the chart `datapowerservice`: registries, default resources, channels. A
  # string is the content of a values file (`--set-file`). If both keys are empty, you can create the ConfigMap
  # `datapower-operator-chart-values` yourself.
  datapowerservice: null
  # -- (object|string) Values over those of the chart `exposedapi`.
  exposedapi: null

# -- Name of a ConfigMap whose key `ca-bundle.crt` has certificate authorities. They replace Mozilla's for the gateways of
# each DataPowerMonitor that has `restManagement.tls` without a Secret. Uploads to S3 trust them in addition to Mozilla's.
trustedAuthorities: ""

mustGather:
  # -- Name of a PersistentVolumeClaim for the archives of DataPowerMustGathers, in the operator's namespace, with the access
  # mode `ReadWriteMany`. Without one they are lost with the operator's pod.
  claim: ""
  # -- Maximum size of all archives on the claim in MiB.
  size: 2048

# @section -- Pods

# -- Number of pods. One reconciles, and all answer webhooks.
replicas: 2

resources:
  # -- (object) Resources of the container that renders charts.
  helm-operator:
    requests: {cpu: 50m, memory: 128Mi, ephemeral-storage: 16Mi}
    limits: {cpu: "2", memory: 512Mi, ephemeral-storage: 256Mi}
  # -- (object) Resources of the container that monitors gateways and serves webhooks.
  sidecar:
    requests: {cpu: 50m, memory: 128Mi, ephemeral-storage: 16Mi}
    limits: {cpu: "2", memory: 512Mi, ephemeral-storage: 256Mi}

# -- (object) Labels of the nodes for the pods, also for those of the conversion webhook.
nodeSelector: {}

# -- Taints that the pods tolerate, also those of the conversion webhook.
tolerations: []

# -- (object) Replaces the default affinity, which prefers a node without another pod of the operator.
affinity: {}

# -- Replaces the default constraints, which spread the pods over zones and nodes.
topologySpreadConstraints: []

# -- PriorityClass of the pods. Empty means the one that the chart installs.
priorityClassName: ""

# -- (object) Additional labels of the pods.
podLabels: {}

# -- (object) Additional annotations of the pods.
podAnnotations: {}

# @section -- Objects

crds:
  # -- Installs the CustomResourceDefinitions, and the roles and the PriorityClass that all operators of a cluster share.
  # `helm upgrade` updates them, and `helm uninstall` keeps them. A second operator needs `false`, and its own
  # `watchNamespaces`.
  enabled: true

networkPolicy:
  # -- Restricts the connections to the operator's pods.
  enabled: true
  # -- Egress rules, as in a NetworkPolicy. Empty allows all egress. With rules, only they, DNS and pods are allowed: name
  # the endpoints of your API server, and any proxy or S3 store.
  egress: []

prometheus:
  # -- Installs a ServiceMonitor, a PodMonitor and alerts. This needs the Prometheus operator, and a namespace of Prometheus
  # with the label `metrics=enabled`.
  enabled: false

# -- (object) Additional labels of all objects, for example those by which Prometheus selects its monitors.
labels: {}

# -- (object) Additional annotations of all objects.
annotations: {}

# -- (object) Without effect. Helm sets it if another chart includes this one.
global: {}
