# Values of the chart datapowerservice.
#
# The first sections are the spec of a DataPowerService. The operator passes the spec of a custom resource on top of
# this file, so these values are the defaults of every new service. The other defaults are in these places:
#
#   - The section `defaults` below has those that Helm must not merge, such as the memory limit and the probes.
#   - The CRDs have a few, each from a marker in api/ with a constant `Default...` below its type. The debounce and the
#     other settings of a monitor are in api/datapower/v1beta2/datapowermonitor_types.go. The rollout gate's timeout is
#     in api/datapower/v1beta3/rolloutgate_types.go. `replicas` has both a marker and a value in this file.
#   - A field of a list's entry or of an optional object can have its default in the template or Go code that reads it.
#
# "Change a default" in docs/maintainers/common-changes.md has the steps for each place. This file uses two notations:
#
#   null        there is no default: the object is rendered without it, or a value of `defaults` below applies
#   (object)    free-form data: the keys below are data and not documented one by one
#
# The README and values.schema.json are generated from this file: `go run ./hack/chartdoc`.

# @section -- Licence, version and image

# -- (object) Required. `accept: true` accepts the licence `license` for the edition `use` (production, nonproduction,
# developers, developers-limited). `use` also selects the image and the default resources.
license: null

# -- (string) Required. An exact DataPower version such as `10.6.0.1`, or a channel of `catalogue.channels` such as
# `10.6-lts`, which stands for the newest version that the catalogue knows.
version: null

# -- (string) A custom image instead of the one that `version` and `license.use` select. `version` must still be the
# DataPower version of the image.
image: null

# -- Pull policy of the gateway's image.
imagePullPolicy: IfNotPresent

# -- Names of Secrets to pull images with. When empty, the generated ServiceAccount names `defaults.imagePullSecret`.
imagePullSecrets: []

# @section -- Gateway configuration

# -- (list) Users of the gateway: `name`, `passwordSecret`, `passwordKey`, `accessLevel` (privileged or group-defined),
# `group`. When absent or empty, `defaults.users` applies.
users: null

# -- Domains: `name`, `certs`, `dpApp.config`, `dpApp.local`, `passphraseSecret`, `settings.passphrase`, `passwordMap`.
domains: []

# -- Gateway peerings whose members are all pods of the service: `name`, `domain`, `port`, `monitorPort`, `tlsSecret`,
# `passwordSecret`. The operator generates absent Secrets.
peering: []

# -- Environment variables of the gateway's container. They override the operator's own. Of several with the same name
# the last one applies.
env: []

# -- Shell commands that run after the preparation and before the gateway starts. A failing one stops the pod.
initCmds: []

# -- Names of ConfigMaps whose keys become executable files in `/usr/local/extra`, which is on the PATH of `initCmds`.
extraExe: []

# -- Makes the preparation print each step. Steps that handle secrets stay silent.
debug: false

# -- (string) Cryptographic mode: `permissive` or `fips-140-3-l1`. Written as `crypto-mode-set` into the default domain's
# start-up configuration.
cryptoMode: null

# -- (object) `passwordHashAlgorithm`: `md5` or `sha256`. The hash for clear-text passwords of `users` whose Secret names
# no method, and the gateway's own setting. When absent: md5, or sha256 with `cryptoMode: fips-140-3-l1`.
rbm: null

# -- (object) `config.port` of the gateway's SNMP agent, `exporter.enabled` and `exporter.port` of a Prometheus exporter
# sidecar, `generator.config` with the ConfigMap whose `generator.yaml` and MIB files generate another configuration than
# `files/snmp-modules.yml` for the exporter. Any of them enables the agent. Ports: `defaults.snmp`.
snmp: null

# -- Extra host names: entries of the pods' hosts file, which the gateway reads.
hostAliases: []

# @section -- Pods

# -- Number of pods. With `podAutoScaling.method: HPA` the autoscaler sets the replicas of the StatefulSet.
replicas: 1

# -- (object) `requests` and `limits` of cpu, memory and ephemeral-storage. An absent cpu or memory comes from
# `defaults.resources`.
resources: null

# -- (object) Liveness probe. Absent scalars come from `defaults.livenessProbe`, and so does an absent handler.
livenessProbe: null

# -- (object) Readiness probe. Absent scalars come from `defaults.readinessProbe`, and so does an absent handler.
readinessProbe: null

# -- (int) Seconds after which the operator replaces a gateway that runs but is not ready, one at a time.
readinessTimeoutSeconds: null

# -- (object) `probe.port` of the health check listener and of the default probes; `logLevel` of the health check;
# `watchdog`: after `softTimeoutSeconds` without a response a warning is logged, after `hardTimeoutSeconds` the liveness
# probe restarts the container. Defaults: `defaults.healthCheck`.
healthCheck: null

# -- (object) Affinity of the pods. When absent, `defaults.affinity` applies. A pod anti-affinity term without
# `labelSelector` means the pods of this service.
affinity: null

# -- Tolerations of the pods.
tolerations: []

# -- Topology spread constraints of the pods. A constraint without `labelSelector` selects the pods of this service.
topologySpreadConstraints: []

# -- (string) The PriorityClass of the pods.
priorityClassName: null

# -- Node labels that the pods require.
nodeSelector: {}

# -- Annotations of the pods. They override `defaults.annotations`.
annotations: {}

# -- Labels of the pods. They override the operator's own, except `datapower.ibm.com/service`.
labels: {}

# -- (object) `labels` and `annotations` for every object of the service, except pods. They cannot replace the
# operator's own keys.
commonMetadata: null

# -- (object) Lifecycle hooks of the gateway's container. Without `preStop`, the container waits for
# `defaults.drainSeconds` before it ends.
lifecycle: null

# -- (int) Seconds that a pod has to end, with its `preStop` hook. When absent, `defaults.terminationGracePeriodSeconds`
# applies.
terminationGracePeriodSeconds: null

# -- Runs the gateway as root. On OpenShift this needs the security context constraints `datapower-root`.
runAsRoot: false

# -- (string) An existing ServiceAccount for the pods. When absent, `<name>-datapower` is created.
serviceAccountName: null

# -- (bool) Gives all containers a token of the ServiceAccount. When absent, the pods get no token.
automountServiceAccountToken: null

# -- (list) Containers that start before the gateway: `name`, `image`, `imagePullPolicy`, `command`, `args`, `env`,
# `ports`, `resources` and `volumeMounts`. With `restartPolicy: Always`, the container is a sidecar, and can have a
# `startupProbe` and a `livenessProbe`. Each container gets `securityContext.container`.
extraInitContainers: null

# -- (list) Volumes for `extraVolumeMounts` and `extraInitContainers`: `name`, and one of `emptyDir`, `configMap`,
# `secret`, `csi`, `downwardAPI`, `persistentVolumeClaim` and `projected` with tokens.
extraVolumes: null

# -- (list) Mounts of `extraVolumes` in the gateway's container: `name`, `mountPath`, `readOnly`, `subPath` and
# `subPathExpr`.
extraVolumeMounts: null

# -- Volumes: `path`, `type` (ephemeral or persistent), `size`, `class`, `selector`, `deleteClaim`. The
# claims of an entry with `deleteClaim: true` are deleted with the service, all others stay; the chart itself never deletes
# one. `volumeMode` is accepted and ignored: it is always Filesystem.
storage: []

# @section -- Rollout and scaling

# -- Start and stop pods all at once (Parallel) or one by one (OrderedReady). Cannot be changed later.
podManagementPolicy: Parallel

# -- (object) `mode: manual` does not update pods below `partition`; `mode: automatic` updates all, one by one.
# `rolloutHistoryLimit` (automatic only) is the number of DataPowerRollouts to keep. 0 keeps all.
# `maxSurge: 1` (automatic only) starts an extra pod during an update, in each service that allows an extra pod.
updateStrategy: null

# -- (object) Keeps traffic from the first updated gateway until its objects are as healthy as an old gateway's, and
# until it has passed the requests: `timeoutSeconds`, `ignore`, `requests`. With `soakSeconds` or
# `autoPromote: false`, that gateway then serves clients before the others are replaced.
rolloutGate: null

# -- (object) `method`: None, HPA (with `hpa`: `minReplicas`, `maxReplicas`, `targetCPUUtilizationPercentage`,
# `targetMemoryUtilizationPercentage`, 0 for off) or VPA (with `vpa`: `maxAllowedCPU`, `maxAllowedMemory`, which bound the
# limits; a resource without a maximum is not scaled; the resource requests are the minimum).
podAutoScaling: null

# @section -- Access from outside

# -- (object) The Service `<name>` for clients: `type`, `annotations`, `externalTrafficPolicy`, `loadBalancerSourceRanges`,
# `loadBalancerClass`, `sessionAffinity`, `ipFamilyPolicy` and `ports`. Each port has `name`, `port`, `targetPort`,
# `appProtocol`, `nodePort`, and optionally `route` (`parentRefs`, `hostnames`, `passthrough`, `annotations`) and
# `ingress` (`host`, `tlsSecret`, `className`, `annotations`). The gateway's own configuration opens the ports.
expose: null

# @section -- Accepted and ignored

# -- (string) Ignored: this operator creates no DataPowerServiceBinding.
createServiceBinding: null

# -- (bool) Ignored: the root file system is always writable. The webhook refuses `true`.
readOnlyRootFilesystem: null

# -- (object) Deprecated and ignored: DataPower no longer has this feature.
odTracing: null

# -- (object) Deprecated and ignored: DataPower no longer has this feature.
jaegerTracing: null

# @section -- Defaults of the spec

# Defaults that cannot be plain values above, because Helm would merge them into the user's values.
defaults:
  # -- (list) Users of a service without `users`.
  users:
    - name: admin
      passwordSecret: admin-credentials
      accessLevel: privileged
  # -- Pull Secret of the generated ServiceAccount when `imagePullSecrets` is empty.
  imagePullSecret: ibm-entitlement-key
  # -- (object) Annotations of the pods.
  annotations:
    prometheus.io/scrape: "true"
  # -- (object) Affinity of a service without `affinity`. The anti-affinity term has no `labelSelector`, so it selects
  # the pods of the service.
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                  - amd64
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 1
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
  # -- (object) Liveness probe. A handler without `port` uses the port of the health check.
  livenessProbe:
    httpGet:
      path: /
      scheme: HTTP
    initialDelaySeconds: 5
    periodSeconds: 5
    timeoutSeconds: 5
    successThreshold: 1
    failureThreshold: 3
  # -- (object) Readiness probe. A handler without `port` uses the port of the health check.
  readinessProbe:
    httpGet:
      path: /
      scheme: HTTP
    initialDelaySeconds: 5
    periodSeconds: 5
    timeoutSeconds: 5
    successThreshold: 1
    failureThreshold: 3
  # -- (object) Startup probe. It gives a gateway 15 minutes to load all domains, or to pass a liveness probe with the
  # user's own handler. The operator waits as long for a gateway before it reports an error or stops a rollout.
  startupProbe:
    periodSeconds: 5
    failureThreshold: 180
  # -- Seconds that a pod has to end.
  terminationGracePeriodSeconds: 60
  # -- Seconds from the deletion of a pod until its gateway gets SIGTERM, at most half of `terminationGracePeriodSeconds`.
  # Meanwhile its clients go to other gateways, and so do the primaries of its peerings. Not used with `lifecycle.preStop`.
  drainSeconds: 20
  healthCheck:
    # -- Port of the health check listener.
    port: 7879
    # -- Log level of the health check.
    logLevel: info
    # -- Seconds without a response until a warning is logged.
    softTimeoutSeconds: 60
    # -- Seconds without a response until the container is restarted.
    hardTimeoutSeconds: 80
  # -- (object) CPU and memory by `license.use`. Defaults never contradict the user's values: a default limit is raised
  # to the request, a default request is lowered to the limit. A missing limit equals the request.
  resources:
    production:
      requests:
        cpu: "4"
        memory: 4Gi
      limits:
        memory: 8Gi
    nonproduction:
      requests:
        cpu: "1"
        memory: 4Gi
      limits:
        memory: 8Gi
    developers:
      requests:
        cpu: "1"
        memory: 4Gi
      limits:
        memory: 8Gi
    developers-limited:
      requests:
        cpu: "1"
        memory: 4Gi
      limits:
        memory: 8Gi
  snmp:
    # -- Port of the gateway's SNMP agent.
    port: 1161
    # -- Port of the Prometheus exporter.
    exporterPort: 63512
  podAutoScaling:
    # -- Target CPU utilization in percent of the request for an HPA without a target.
    targetCPUUtilizationPercentage: 80
  updateStrategy:
    # -- Number of DataPowerRollouts to keep.
    rolloutHistoryLimit: 10
  # -- (object) Fields of the spec of every default DataPowerMonitor, such as `lifecycleDebounceMs` or `metrics.enabled`.
  # A field that a user has set in a monitor keeps its value.
  monitor: {}

# @section -- Catalogue of versions, images and licences

catalogue:
  # -- Whether `status.versions.available` of a service also lists the versions that are older than the running one.
  # `false` makes each service much smaller. All channels are always listed, and `version` can name any version.
  listOlderVersions: true
  # -- (object) Newest version of each channel. A new DataPower release updates its channel here.
  channels:
    11.0-sc2:
      version: 11.0.0.3
    10.6-lts:
      version: 10.6.0.11
    10.6-cd:
      version: 10.6.6.0
    10.5-lts:
      version: 10.5.0.23
    10.5-cd:
      version: 10.5.4.0
    10.0-lts:
      version: 10.0.1.19
    10.0-cd:
      version: 10.0.4.0sr1
  # -- (object) Current names of renamed channels, by former name.
  aliases:
    10.0.0: 10.0-cd
    10.0.1: 10.0-lts
    10.0-eus: 10.0-lts
  # -- (object) Critical security advisories by ID. A service whose version is at least `from` and below `before` gets a
  # warning that names the version `fixed`.
  advisories:
    CVE-2026-14269:
      summary: code execution without login, CVSS 9.8
      link: https://www.ibm.com/support/pages/node/7289775
      affected:
        - {from: 10.5.0.0, before: 10.5.0.23, fixed: 10.5.0.23}
        - {from: 10.6.0.0, before: 10.6.0.11, fixed: 10.6.0.11}
        - {from: 10.6.1.0, before: 10.6.7.0, fixed: 11.0.0.3}
        - {from: 11.0.0.0, before: 11.0.0.3, fixed: 11.0.0.3}
  # -- (list) Releases that get no more security fixes. A service whose version is at least `from` and below `before`
  # gets a warning that names the channel `successor`.
  unmaintained:
    - {from: 10.0.0.0, before: 10.5.0.0, successor: 10.6-lts}
    - {from: 10.5.1.0, before: 10.6.0.0, successor: 10.6-lts}
    - {from: 10.6.1.0, before: 11.0.0.0, successor: 11.0-sc2}
  # -- (object) Known exact versions. `tag` is the image tag when it differs from the version; `licenses` lists the IDs
  # that belong to the version; `digests` pins the image by its name in `images`, for example
  # `{datapower-prod: "sha256:..."}`. Other versions with a valid format are accepted too.
  versions:
    11.0.0.3sr1: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    11.0.0.3: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    11.0.0.2: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    11.0.0.1sr1: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    11.0.0.1: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    11.0.0.0: {licenses: [L-MBWD-G64ATA, L-PDSS-XG3B9H]}
    10.6.6.0: {licenses: [L-LQQV-WT4TTD, L-HTVU-N56UR7]}
    10.6.5.0: {licenses: [L-QDDF-429Q47, L-NDBP-XRBQFB]}
    10.6.4.0: {licenses: [L-VRYH-429UTT, L-LFDY-XN3FWB]}
    10.6.3.0: {licenses: [L-MXMJ-R5NX5N, L-RYXT-263TE7]}
    10.6.2.0: {licenses: [L-PMCK-LJS8QM, L-FFCD-YR3W9A]}
    10.6.1.0: {licenses: [L-TAMQ-MLEFS6, L-TQPQ-FUUQU4]}
    10.6.0.11sr1: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.11: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.10sr1: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.10: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.9sr2: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.9sr1: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.9: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.8: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.7: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.6: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.5: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.4: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.3: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.2: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.1: {licenses: [L-EYGU-PVGRBC, L-PYHE-KX6R8F]}
    10.6.0.0: {licenses: [L-WRRP-ZHFMSQ, L-SFZJ-YKNKZL]}
    10.5.4.0: {licenses: [L-CUZM-FVHA85, L-VTBB-USCVV7]}
    10.5.3.0: {licenses: [L-DMTT-Y3TW5C, L-PYDN-Q4NGNT]}
    10.5.2.0: {licenses: [L-SNGS-6KCD8C, L-ACLZ-AL4B8H]}
    10.5.1.0: {licenses: [L-NWQG-8KNQE4, L-FTTE-H5LW3K]}
    10.5.0.23: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.22: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.21: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.20: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.19: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.18: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.17: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.16: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.15: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.14: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.13: {licenses: [L-VULN-Y476BG, L-KWRT-WNDNQ8]}
    10.5.0.12: {licenses: [L-RWXP-KY7ASR, L-BCRA-V899ZB]}
    10.5.0.11: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.10: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.9: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.8: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.7: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.6: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.5: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.4: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.3: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.2: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.1: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.5.0.0: {licenses: [L-RJON-CCAT5F, L-RJON-CCAT6P]}
    10.0.4.0sr1: {licenses: [L-RJON-CCCP46, L-RJON-CCCNZX]}
    10.0.4.0: {licenses: [L-RJON-C5SF54, L-RJON-C5SF7N]}
    10.0.3.0sr: {licenses: [L-RJON-C2XKPU, L-RJON-C2XKM5]}
    10.0.3.0: {licenses: [L-RJON-C2XKPU, L-RJON-C2XKM5]}
    10.0.2.0: {licenses: [L-RJON-BYDR3Q, L-RJON-BYDQZF]}
    10.0.1.19: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.18: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.17: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.16: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.15: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.14: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.13: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.12: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.11: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.10: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.9: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.8: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.7: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.6sr1: {licenses: [L-RJON-CCCPAN, L-RJON-CCCP8R]}
    10.0.1.6: {licenses: [L-RJON-CAVQAU, L-RJON-CAVQ9E]}
    10.0.1.5: {licenses: [L-RJON-C6UNTE, L-RJON-C6UNQ4]}
    10.0.1.4: {licenses: [L-RJON-C44J3Y, L-RJON-C44HXD]}
    10.0.1.3: {licenses: [L-RJON-BZKJN5, L-RJON-BZKJKR]}
    10.0.1.2: {licenses: [L-RJON-BXENBR, L-RJON-BXENED]}
    10.0.1.1: {licenses: [L-RJON-BV8J82, L-RJON-BV8JBL]}
    10.0.1.0: {licenses: [L-RJON-BSPNZM, L-RJON-BSPNY7]}
    10.0.0.1: {licenses: [L-RJON-BSCMKP, L-RJON-BSCMQA]}
    10.0.0.0: {licenses: [L-RJON-BMJ4ED, L-RJON-BPCPNS]}
  # -- (object) Known licence IDs. `uses` are the values of `license.use` that a licence covers. An unknown ID with a
  # valid format only causes a warning.
  licenses:
    L-MBWD-G64ATA: {uses: [production, nonproduction, developers]}
    L-PDSS-XG3B9H: {uses: [developers-limited]}
    L-LQQV-WT4TTD: {uses: [production, nonproduction, developers]}
    L-HTVU-N56UR7: {uses: [developers-limited]}
    L-QDDF-429Q47: {uses: [production, nonproduction, developers]}
    L-NDBP-XRBQFB: {uses: [developers-limited]}
    L-VRYH-429UTT: {uses: [production, nonproduction, developers]}
    L-LFDY-XN3FWB: {uses: [developers-limited]}
    L-MXMJ-R5NX5N: {uses: [production, nonproduction, developers]}
    L-RYXT-263TE7: {uses: [developers-limited]}
    L-PMCK-LJS8QM: {uses: [production, nonproduction, developers]}
    L-FFCD-YR3W9A: {uses: [developers-limited]}
    L-TAMQ-MLEFS6: {uses: [production, nonproduction, developers]}
    L-TQPQ-FUUQU4: {uses: [developers-limited]}
    L-EYGU-PVGRBC: {uses: [production, nonproduction, developers]}
    L-PYHE-KX6R8F: {uses: [developers-limited]}
    L-WRRP-ZHFMSQ: {uses: [production, nonproduction, developers]}
    L-SFZJ-YKNKZL: {uses: [developers-limited]}
    L-CUZM-FVHA85: {uses: [production, nonproduction, developers]}
    L-VTBB-USCVV7: {uses: [developers-limited]}
    L-DMTT-Y3TW5C: {uses: [production, nonproduction, developers]}
    L-PYDN-Q4NGNT: {uses: [developers-limited]}
    L-SNGS-6KCD8C: {uses: [production, nonproduction, developers]}
    L-ACLZ-AL4B8H: {uses: [developers-limited]}
    L-NWQG-8KNQE4: {uses: [production, nonproduction, developers]}
    L-FTTE-H5LW3K: {uses: [developers-limited]}
    L-VULN-Y476BG: {uses: [production, nonproduction, developers]}
    L-KWRT-WNDNQ8: {uses: [developers-limited]}
    L-RWXP-KY7ASR: {uses: [production, nonproduction, developers]}
    L-BCRA-V899ZB: {uses: [developers-limited]}
    L-RJON-CCAT5F: {uses: [production, nonproduction, developers]}
    L-RJON-CCAT6P: {uses: [developers-limited]}
    L-RJON-CCCPAN: {uses: [production, nonproduction, developers]}
    L-RJON-CCCP8R: {uses: [developers-limited]}
    L-RJON-CAVQAU: {uses: [production, nonproduction, developers]}
    L-RJON-CAVQ9E: {uses: [developers-limited]}
    L-RJON-C6UNTE: {uses: [production, nonproduction, developers]}
    L-RJON-C6UNQ4: {uses: [developers-limited]}
    L-RJON-C44J3Y: {uses: [production, nonproduction, developers]}
    L-RJON-C44HXD: {uses: [developers-limited]}
    L-RJON-BZKJN5: {uses: [production, nonproduction, developers]}
    L-RJON-BZKJKR: {uses: [developers-limited]}
    L-RJON-BXENBR: {uses: [production, nonproduction, developers]}
    L-RJON-BXENED: {uses: [developers-limited]}
    L-RJON-BV8J82: {uses: [production, nonproduction, developers]}
    L-RJON-BV8JBL: {uses: [developers-limited]}
    L-RJON-BSPNZM: {uses: [production, nonproduction, developers]}
    L-RJON-BSPNY7: {uses: [developers-limited]}
    L-RJON-CCCP46: {uses: [production, nonproduction, developers]}
    L-RJON-CCCNZX: {uses: [developers-limited]}
    L-RJON-C5SF54: {uses: [production, nonproduction, developers]}
    L-RJON-C5SF7N: {uses: [developers-limited]}
    L-RJON-C2XKPU: {uses: [production, nonproduction, developers]}
    L-RJON-C2XKM5: {uses: [developers-limited]}
    L-RJON-BYDR3Q: {uses: [production, nonproduction, developers]}
    L-RJON-BYDQZF: {uses: [developers-limited]}
    L-RJON-BSCMKP: {uses: [production, nonproduction, developers]}
    L-RJON-BSCMQA: {uses: [developers-limited]}
    L-RJON-BMJ4ED: {uses: [production, nonproduction, developers]}
    L-RJON-BPCPNS: {uses: [developers-limited]}
# -- (object) Registry by `license.use`.
registries:
  production: cp.icr.io/cp/datapower
  nonproduction: cp.icr.io/cp/datapower
  developers: cp.icr.io/cp/datapower
  developers-limited: icr.io/cpopen/datapower

# -- (object) Image name in the registry by `license.use`. Cloud Pak for Integration uses `datapower-cp4i` for all.
images:
  production: datapower-prod
  nonproduction: datapower-nonprod
  developers: datapower-deved
  developers-limited: datapower-limited

# -- (object) Pod annotations by `license.use`, by which IBM's License Service counts the gateways, for example
# `{production: {productID: "...", productName: "...", productMetric: "..."}}`. Get the values from IBM. `annotations`
# overrides them. A change restarts the gateways of that edition.
metering: {}

# @section -- Gateway container

# -- The gateway's start program with its arguments. The init script executes it at the end. When empty, it is the first
# that exists of `/opt/ibm/datapower/start.sh`, `/start.sh` and `/opt/ibm/datapower/root/drouter`.
startCommand: []

# -- (list) Ports of the gateway's container and the headless Service, in addition to those of the health check and of
# SNMP.
containerPorts:
  - name: rest-mgmt
    containerPort: 5554
  - name: web-mgmt
    containerPort: 9090

# -- Adds the listener for the default probes to the default domain's start-up configuration.
healthCheckListener: true

securityContext:
  # -- (int) User ID of the gateway. Kubernetes needs the number to verify that the image's user `drouter` is not root.
  # Omitted on OpenShift, which assigns one.
  runAsUser: 1000
  # -- (int) Primary group of the gateway, which owns the image's writable folders. Omitted on OpenShift.
  runAsGroup: 0
  # -- (int) Group of the volumes. Omitted on OpenShift.
  fsGroup: 1000
  # -- (list) Further groups. 101 keeps files readable that were written as user 101 to storage that ignores `fsGroup`, such
  # as NFS. Omitted on OpenShift.
  supplementalGroups: [101]
  # -- (object) Seccomp profile of the pods.
  seccompProfile:
    type: RuntimeDefault
  # -- (object) Security context of the containers.
  container:
    allowPrivilegeEscalation: false
    capabilities:
      drop:
        - ALL

snmpAgent:
  # -- SNMP v1/v2c community with read access. The exporter uses it, too.
  community: public
  # -- (string) Client addresses that may use the community. The exporter's is 127.0.0.1. When absent: `127.0.0.1/32` for
  # a service that has `snmp.exporter` or a community in its own files, and `0.0.0.0/0` for other services.
  allowedHosts: null

snmpExporter:
  # -- Image of the Prometheus SNMP exporter.
  image: docker.io/prom/snmp-exporter:v0.29.0
  # -- Image of the generator for the exporter's configuration.
  generatorImage: docker.io/prom/snmp-generator:v0.29.0
  # -- Gives the exporter a liveness and a readiness probe, for policies that require them. A pod gets no traffic while
  # its exporter is not ready.
  probes: false
  # -- (object) Resources of the exporter and the generator.
  resources:
    requests:
      cpu: 10m
      memory: 32Mi
    limits:
      cpu: 200m
      memory: 128Mi

# @section -- Objects beside the StatefulSet

podDisruptionBudget:
  # -- Creates a PodDisruptionBudget for services with more than one pod.
  enabled: true
  # -- (int|string) Maximum of unavailable pods, a number or a percentage. 0 would block node drains.
  maxUnavailable: 1
  # -- (int|string) Minimum of available pods, instead of `maxUnavailable`. It is lowered for a service that would
  # otherwise block node drains.
  minAvailable: null
  # -- Whether unready pods can always be evicted, so that a broken gateway does not block a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow

networkPolicy:
  # -- `false` creates no NetworkPolicy, whatever the `mode`.
  enabled: true
  # -- `None` creates no NetworkPolicy, so that only those of the namespace apply. `AllowAll` allows all traffic and
  # thus overrides them, also a default that denies. `Restricted` allows ingress from the pods of the service, from the
  # operator (to `rest-mgmt` and the ports of `rolloutGate.requests`), from anywhere to the ports of `expose`, and as
  # `ingress` says. It allows egress to DNS, to the pods of the service, and as `egress` says.
  mode: None
  # -- Further ingress rules of mode `Restricted`, as in a NetworkPolicy.
  ingress: []
  # -- Further egress rules of mode `Restricted`, as in a NetworkPolicy.
  egress: []

service:
  # -- Deprecated: use `expose`, which wins. Creates the Service `<name>` for clients.
  enabled: false
  # -- Deprecated: use `expose.type`.
  type: ClusterIP
  # -- Deprecated: use `expose.annotations`.
  annotations: {}
  # -- Deprecated: use `expose.ports`. Ports as in a Service.
  ports: []

verticalPodAutoscaler:
  # -- Update mode of the VerticalPodAutoscaler for `podAutoScaling.method: VPA`. It applies its recommendations itself;
  # `Off` only shows them.
  updateMode: Recreate

# @section -- Changes of the whole site

siteChanges:
  # -- (int|string) How many services may have an unfinished rollout that a chart value or a new operator has caused: a
  # number, or a percentage of the services that is rounded up. `0` holds all such rollouts, and `100%` holds none.
  maxConcurrent: 10%

# @section -- Set by the operator

operator:
  # -- (object) Names of the immutable objects that the pods start from: `sources` and `extraExe` of two projected volumes,
  # `copies` and `configMapCopies` for variables and volumes, `login` with the credentials for the monitor, `inputs` for
  # `rollout undo`, and `generated` with the copies of the generated Secrets.
  # `leftovers` has the kinds of the chart's objects that must stay as they are for pods of an earlier template.
  revision: {}
  references:
    # -- (object) Hash of the used keys by Secret name. A change rolls the pods that use the Secret.
    secrets: {}
    # -- (object) Hash of the used keys by ConfigMap name. A change rolls the pods that use the ConfigMap.
    configMaps: {}
  monitor:
    # -- True if a user created a DataPowerMonitor of the same name; the chart then renders none.
    external: false
    # -- True if another installation has replaced the DataPowerMonitor's CRD. The default monitor then gets only the
    # fields of `defaults.monitor` that IBM's CRD has, because the API server would refuse the other fields.
    foreignCRD: false
    # -- (bool) True if the service has `peering`, or if its DataPowerMonitor has `monitorGatewayPeering: true`. The operator then replaces
    # the pods itself, one by one, unless `updateStrategy.mode` is `manual`. When absent, the default monitor decides.
    peering: null
  # -- True if a PodDisruptionBudget of another owner selects the pods. The chart then renders none, because Kubernetes
  # evicts no pod with two.
  budgeted: false
  # -- (bool) True if the spec asks for an extra pod, and the spec and the monitor allow it. When absent, the chart
  # decides from the spec.
  surge: null
  # -- (string) Namespace of the operator. The NetworkPolicy admits `rolloutGate.requests` only from this namespace.
  # When absent, it admits them from the operator's pods in any namespace.
  namespace: null
  # -- True scales the StatefulSet to zero and keeps `replicas` for later.
  stopped: false
  # -- True if a PVC of the service has the label `datapower.ibm.com/volume-user: "101"`. The pods then run as user 101
  # instead of 1000. Any other `securityContext.runAsUser` applies as it is.
  legacyVolumes: false
  # -- (object) Name of the claim template by path of `storage`, for the volumes that another operator has named.
  claimTemplates: {}
  # -- (string) Version that the gateways keep until `license.license` names the licence of the next one.
  heldVersion: null
