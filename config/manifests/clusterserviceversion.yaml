# What a catalogue shows of the operator. `make bundle` adds the version, images, icon, examples, definitions, Deployment and rights.
apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  namespace: placeholder
  annotations:
    operators.operatorframework.io/internal-objects: '["datapowerrollouts.datapower.ibm.com"]'
    capabilities: Seamless Upgrades # as far as docs/maintainers/architecture.md proves it
    categories: Networking, Integration & Delivery, Security
    createdAt: "2026-11-21T00:00:00Z" # the time of the release, not of the build: builds are reproducible
    description: Runs IBM DataPower Gateways on Kubernetes and keeps their peering healthy.
    repository: https://github.com/datapower-operator/datapower-operator
    support: https://github.com/datapower-operator/datapower-operator/issues
    operatorframework.io/suggested-namespace: datapower-system
    operatorframework.io/suggested-namespace-template: '{"apiVersion":"v1","kind":"Namespace","metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"},"name":"datapower-system"}}'
    operators.operatorframework.io/project_layout: helm.sdk.operatorframework.io/v1
    features.operators.openshift.io/disconnected: "false"
    features.operators.openshift.io/fips-compliant: "false"
    features.operators.openshift.io/proxy-aware: "true"
    features.operators.openshift.io/tls-profiles: "false"
    features.operators.openshift.io/token-auth-aws: "false"
    features.operators.openshift.io/token-auth-azure: "false"
    features.operators.openshift.io/token-auth-gcp: "false"
  labels:
    operatorframework.io/arch.amd64: supported
    operatorframework.io/arch.arm64: supported
    operatorframework.io/os.linux: supported
spec:
  displayName: DataPower Operator (community)
  description: |-
    A `DataPowerService` becomes a StatefulSet of IBM DataPower Gateways with Services, configuration and a
    `DataPowerMonitor`, which watches the pods and resets gateway peering that lists members which are gone.

    * a rollout gate that tries a change on one gateway that clients do not reach, and rolls a bad change back
    * three versions of the API, converted without loss
    * defaults, validation and messages that say what to do
    * drift is repaired as soon as it happens; while nothing happens, nothing is asked of the API server
    * metrics over HTTPS, alerts, dashboards

    The gateways themselves need a licence from IBM: `spec.license.accept: true` says that you have read it.

    ## Before you install

    Nothing has to be installed before. Webhook certificates and conversion between the versions are managed by the operator, in
    every install mode.
  maturity: beta
  minKubeVersion: 1.30.0
  keywords: [datapower, gateway, api, security, ibm]
  maintainers:
    - {name: DataPower operator maintainers, email: maintainers@datapower-operator.example.com}
  provider: {name: DataPower operator project, url: "https://github.com/datapower-operator/datapower-operator"}
  links:
    - {name: Documentation, url: "https://github.com/datapower-operator/datapower-operator/tree/main/docs"}
    - {name: Source, url: "https://github.com/datapower-operator/datapower-operator"}
  installModes:
    - {type: OwnNamespace, supported: true}
    - {type: SingleNamespace, supported: true}
    - {type: MultiNamespace, supported: true}
    - {type: AllNamespaces, supported: true}
