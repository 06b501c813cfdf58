# A DataPowerService that sets every field. It need not make sense as a whole; it must be accepted.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: complete
  namespace: gateways
spec:
  peering:
    - {name: sessions, domain: default, port: 16380, monitorPort: 26380, tlsSecret: peers-tls, passwordSecret: peers-password}
  rolloutGate:
    timeoutSeconds: 60
    soakSeconds: 600
    autoPromote: false
    ignore: [{domain: default, class: MQManager, name: "*"}]
    requests:
      - name: order
        port: 8443
        method: POST
        path: /orders?dryRun=true
        host: api.example.com
        headers:
          - {name: Content-Type, value: application/json}
          - {name: Authorization, valueFrom: {secretKeyRef: {name: test-client, key: token}}}
        body: "{}"
        timeoutSeconds: 3
        tls: {caSecret: test-ca, clientSecret: test-client-tls}
        expect: {status: 201, bodyContains: accepted}
  license:
    accept: true
    license: L-EYGU-PVGRBC
    use: production
  version: 10.6-lts
  replicas: 0
  image: registry.example.com/datapower:10.6.0.1
  imagePullSecrets: [pull, pull]
  imagePullPolicy: Always
  users:
    - {name: admin, passwordSecret: admin-credentials, accessLevel: privileged, group: ignored}
    - {name: web reader, passwordSecret: reader-credentials, passwordKey: reader, accessLevel: group-defined, group: readers}
  domains:
    - name: default
      certs:
        - {certType: sharedcerts, secret: ca}
        - {certType: usrcerts, secret: ca, subPath: partners/one..two}
      dpApp:
        config: [web-mgmt, web-mgmt]
        local: [files]
      passwordMap:
        - {alias: ldap, secret: ldap-password, key: ldap, generate: false}
        - {alias: session, generate: true}
      settings:
        passphrase: {generate: true}
    - name: Legacy_1.0
      passphraseSecret: legacy-passphrase
      settings: {}
    - name: own
      settings:
        passphrase: {secret: own-passphrase, key: own, generate: false}
  env:
    - {name: DATAPOWER_LOG_LEVEL, value: "3"}
    - {name: DATAPOWER_LOG_LEVEL, value: "4"}
    - name: TOKEN
      valueFrom: {secretKeyRef: {name: token, key: value, optional: true}}
  initCmds: ["echo 1", "echo 1"]
  extraExe: [tools, tools]
  debug: false
  resources:
    limits: {cpu: "4", memory: 8Gi, ephemeral-storage: 4Gi}
    requests: {cpu: "4", memory: 4Gi, ephemeral-storage: 2Gi}
  livenessProbe: {httpGet: {path: /healthz, port: 7879}, initialDelaySeconds: 10}
  readinessProbe: {tcpSocket: {port: 7879}, periodSeconds: 5}
  healthCheck:
    logLevel: info
    probe: {port: 7879}
    watchdog: {enabled: false, hardTimeoutSeconds: 80, softTimeoutSeconds: 60}
  readinessTimeoutSeconds: 60
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: {matchLabels: {app.kubernetes.io/name: datapower}}
  nodeSelector: {disk: fast}
  tolerations:
    - {key: dedicated, operator: Equal, value: gateways, effect: NoSchedule}
  topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      minDomains: 2
      nodeAffinityPolicy: Honor
      nodeTaintsPolicy: Honor
      matchLabelKeys: [controller-revision-hash]
      labelSelector: {matchLabels: {team: shop}, matchExpressions: [{key: tier, operator: In, values: [edge]}]}
  priorityClassName: gateways
  automountServiceAccountToken: true
  extraInitContainers:
    - {name: agent, image: "example.com/agent:1", command: [cp, /agent.so, /logs]}
    - name: shipper
      image: example.com/shipper:1
      imagePullPolicy: Always
      restartPolicy: Always
      args: [--follow]
      env:
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: LEVEL, value: info}
        - {name: TOKEN, valueFrom: {secretKeyRef: {name: shipper-token, key: token}}}
        - {name: REGION, valueFrom: {configMapKeyRef: {name: shipper-region, key: region, optional: true}}}
      ports: [{name: syslog, containerPort: 5514, protocol: UDP}]
      resources: {requests: {cpu: 10m}, limits: {memory: 64Mi}}
      volumeMounts:
        - {name: logs, mountPath: /logs, readOnly: true}
        - {name: settings, mountPath: /etc/shipper.conf, subPath: shipper.conf}
        - {name: share, mountPath: /state, subPathExpr: $(POD)}
      startupProbe: {tcpSocket: {port: 2020}}
      livenessProbe: {httpGet: {port: 2020}}
  extraVolumes:
    - {name: logs, emptyDir: {sizeLimit: 1Gi}}
    - {name: settings, configMap: {name: shipper, optional: true, items: [{key: a, path: shipper.conf}]}}
    - {name: keys, secret: {secretName: mounted-keys, defaultMode: 288}}
    - name: store
      csi:
        driver: secrets-store.csi.k8s.io
        readOnly: true
        volumeAttributes: {secretProviderClass: shop}
        nodePublishSecretRef: {name: store-login}
    - {name: pod, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
    - {name: share, persistentVolumeClaim: {claimName: share}}
    - {name: token, projected: {defaultMode: 288, sources: [{serviceAccountToken: {path: token, audience: vault}}]}}
  extraVolumeMounts:
    - {name: logs, mountPath: /var/log/gateway}
    - {name: keys, mountPath: /mnt/shop.key, subPath: shop.key, readOnly: true}
    - {name: share, mountPath: /share, subPathExpr: $(DATAPOWER_WORKER_THREADS)}
  commonMetadata: {labels: {team: shop}, annotations: {example.com/cost-centre: "42"}}
  storage:
    - type: persistent
      path: /opt/ibm/datapower/drouter/config
      size: 5Gi
      class: fast
      selector: {matchLabels: {tier: gold}}
      deleteClaim: false
      volumeMode: Block
    - {type: ephemeral, path: /opt/ibm/datapower/drouter/temporary}
  podManagementPolicy: OrderedReady
  serviceAccountName: gateway
  annotations: {prometheus.io/scrape: "false", datapower.ibm.com/note: mine}
  labels: {app.kubernetes.io/instance: mine, team: edge}
  lifecycle:
    preStop: {exec: {command: [sleep, "5"]}}
  terminationGracePeriodSeconds: 0
  podAutoScaling:
    method: HPA
    hpa: {maxReplicas: 4, minReplicas: 3, targetCPUUtilizationPercentage: 0, targetMemoryUtilizationPercentage: 80}
    vpa: {maxAllowedCPU: "8", maxAllowedMemory: 16Gi}
  runAsRoot: false
  readOnlyRootFilesystem: false
  hostAliases:
    - {ip: 192.0.2.10, hostnames: [ldap.example.com, ldap]}
    - {ip: "2001:db8::1"}
  expose:
    type: LoadBalancer
    annotations: {example.com/lb: internal}
    externalTrafficPolicy: Local
    sessionAffinity: ClientIP
    ipFamilyPolicy: PreferDualStack
    loadBalancerSourceRanges: [192.0.2.0/24]
    loadBalancerClass: example.com/internal
    ports:
      - name: https
        port: 443
        targetPort: 8443
        appProtocol: https
        nodePort: 30443
        route:
          parentRefs: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: edge, name: public, sectionName: tls, port: 443}]
          hostnames: [api.example.com]
          passthrough: true
          annotations: {example.com/a: b}
        ingress: {host: api.example.com, tlsSecret: api-tls, className: internal, annotations: {example.com/a: b}}
  createServiceBinding: automatic
  updateStrategy: {mode: manual, partition: 0, maxSurge: 0, rolloutHistoryLimit: 0}
  cryptoMode: fips-140-3-l1
  rbm: {passwordHashAlgorithm: sha256}
  snmp:
    config: {port: 1161}
    exporter: {enabled: true, port: 63512}
    generator: {config: snmp-generator}
  odTracing:
    enabled: false
    imageAgent: agent
    imageCollector: collector
    imagePullPolicy: Always
    odTracingDataHostname: data.example.com
    odTracingRegistrationHostname: registration.example.com
    agent:
      livenessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
      readinessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
    collector:
      livenessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
      readinessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
  jaegerTracing:
    agentImage: jaegertracing/jaeger-agent:latest
    agentPullPolicy: Never
    agentLivenessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
    agentReadinessProbe: {failureThreshold: 3, initialDelaySeconds: 10, periodSeconds: 10, timeoutSeconds: 2}
    env:
      - {name: PLAIN, value: "1"}
      - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
    jaegerCollectorEndpoint: collector.example.com:14250
    propagationFormat: w3c
    samplingRate: "0.001"
    samplingType: probabilistic
    tls:
      disabled: false
      collectorEndpoint: {secretName: collector-ca, serverName: collector.example.com}
      reporterClientSecretName: reporter
      skipHostVerify: false
status:
  summary: "StatefulSet replicas ready: 3/3"
  rolloutState: Stable
  siteChange: Waiting
  change: {id: 0a1b2c3d, cause: spec.env, canUndo: true}
  step: {reason: GatewayStarting, message: checking complete-1}
  canary:
    pod: complete-1
    deadline: "2026-01-02T03:06:05Z"
    checks: [{name: request greeting, result: Retrying, message: the status is 503 instead of 2xx}]
  readyReplicas: 2
  desiredReplicas: 3
  gateways: 2/3
  warnings: [{kind: CertificateExpiring, message: renew the certificate}]
  requestedVersion: 10.6-lts
  observedVersions: {Secret/admin: "4711"}
  refusedObjects:
    - kind: Ingress
      name: gateway-web
  observedGeneration: 7
  phase: Running
  conditions:
    - type: Ready
      status: "True"
      reason: StatefulSetReady
      message: "StatefulSet replicas ready: 0/0"
      lastTransitionTime: "2026-01-02T03:04:05Z"
      observedGeneration: 7
  replicas: 0
  labelSelector: datapower.ibm.com/service=complete
  customImages: false
  versions:
    reconciled: 10.6.0.1
    available:
      channels:
        - name: 10.6-lts
          licenses:
            - {name: L-EYGU-PVGRBC, displayName: DataPower 10.6, link: https://example.com/licence, matchesCurrentType: false}
      versions:
        - name: 10.6.0.1
          licenses:
            - {name: L-EYGU-PVGRBC, displayName: DataPower 10.6, link: https://example.com/licence, matchesCurrentType: true}
  pods: [complete-0]
  mgmtPorts:
    - {name: rest-mgmt, port: 5554}
  firmware:
    - info: {version: IDG.10.6.0.1, build: "362102", buildDate: 2024/08/20 10:11:12}
      pods: [complete-0]
  generated:
    - kind: Secret
      name: complete-default-session-password
      context: {path: "spec.domains[0].passwordMap[1]", domain: default, alias: session}
  rolloutHistory:
    current: complete-2
    previous: [complete-1]
  deployedRelease:
    name: complete
    revision: 3
    chart: datapowerservice-0.1.0
    inventoryDigest: 0123456789abcdef
    manifest: "# none"
