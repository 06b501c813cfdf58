# A rollout record as a tenant could forge it. Each field has a foreign kind, name, role or backend where it can hold one.
# forged_test.go fails if a field is missing, and test/weekly/operators gives the record to the operator.
namespace: foreign
inputs: foreign
cause: "foreign\e[2J"
hasEdit: true
statefulSet: &binding
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: foreign}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: foreign}
stable: &revision
  name: foreign
  hash: foreign
  template: TEMPLATE
  spec:
    license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
    version: 10.6-lts
    replicas: 0
    rolloutGate: {}
    expose: {ports: [{name: held, port: 80, targetPort: 8080}]}
    # These keys are chart values, and not fields of the spec.
    networkPolicy: {enabled: true, mode: Restricted, ingress: [{from: [{podSelector: {matchLabels: {app: foreign}}}]}]}
    operator: {revision: {leftovers: [RoleBinding]}}
  mistakes: &mistakes [{id: foreign, message: foreign}]
  checks: 99
  site: foreign
  siteFields: {foreign: foreign}
  keys: &keys {Secret/foreign: {all: true, hashes: {foreign: foreign}}}
  gaps: &gaps [{cause: foreign}, {kind: foreign, hash: foreign, count: 99}]
  cryptoHash: foreign
  hasReplicatedPeering: true
  certificates: &certificates [{url: foreign}]
  secrets: {foreign: foreign}
  configMaps: {foreign: foreign}
  files: &files {foreign: {foreign: foreign}}
  peerings: &peerings [{peering: foreign}]
  support:
    entries: &entries
      - name: held
        port: 80
        targetPort: 8080
        protocol: TCP
        nodePort: 1
        appProtocol: http
        ingress: {host: shop.example, backend: {service: {name: foreign}}}
        route: {parentRefs: [{name: public}], backendRefs: [{name: foreign, namespace: foreign}]}
    open: [8080]
    classes: {"8080": ClusterRole}
    isComplete: true
    trusted: [1]
    former: *entries
    ports: *entries
    pullSecrets: [INJECTION]
    runsAsRoot: true
    warnings: [foreign]
    # Release 0.1.0 applied these two fields.
    objects: [*binding]
    lastService: *binding
desired: *revision
previous: *revision
previousMark: foreign
replaced: *revision
superseded: [*revision]
arranged:
  entries: *entries
  admitted: *entries
  selected: foreign
  awaitsSwitch: true
  isNarrowed: true
  mayHaveExtraPod: true
  extraPodServes: true
  pullSecrets: [INJECTION]
  runsAsRoot: true
isNarrowed: true
isMonitored: true
withoutSitePart: foreign
selected: foreign
dropped: [networkPolicy, operator]
rejection: {reason: Foreign}
underRecheck: {reason: Foreign}
failure: {reason: Foreign}
soakPod: foreign
doubt: foreign
givenUp: [{peering: foreign, revision: foreign}]
place: foreign
policy: {gate: {ignore: [{name: foreign}]}, operated: true}
checkpoint:
  program: foreign
  versions: VERSIONS
  names:
    sources: &sources [{secret: {name: INJECTION}}]
    extraExe: *sources
    inputs: *sources
    copies: {Secret/foreign: INJECTION}
    configMapCopies: {foreign: INJECTION}
    login: INJECTION
    generated: INJECTION
    leftovers: [RoleBinding]
  objects: [{Kind: Pod, Name: foreign, UID: foreign}]
  hashes: {Secret: {foreign: INJECTION}}
  warnings: [foreign]
  files: *files
  keys: *keys
  mistakes: *mistakes
  ports: {open: [1], classes: {"1": ClusterRole}}
  certificates: *certificates
  cryptoHash: foreign
  hasReplicatedPeering: true
  gaps: *gaps
  peerings: *peerings
