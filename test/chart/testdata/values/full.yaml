# Every field that has an effect and goes with the others.
license:
  accept: true
  license: L-WRRP-ZHFMSQ
  use: production
version: 10.6.0.9sr2
image: registry.example.com/gateways/datapower:patched
imagePullPolicy: Always
imagePullSecrets:
  - pull-a
  - pull-b
replicas: 3
users:
  - name: admin
    passwordSecret: admin-credentials
    accessLevel: privileged
  - name: Müller & Söhne
    passwordSecret: mueller
    accessLevel: group-defined
    group: read only
domains:
  - name: default
    certs:
      - certType: sharedcerts
        secret: shared
    dpApp:
      config:
        - default-a
        - default-b
      local:
        - default-local
    settings:
      passphrase:
        secret: default-passphrase
  - name: Orders_EU
    certs:
      - certType: usrcerts
        secret: orders
      - certType: usrcerts
        secret: orders-partner
        subPath: partners/one
    dpApp:
      config:
        - orders
      local:
        - orders-a
        - orders-b
    settings:
      passphrase:
        generate: true
    passwordMap:
      - alias: ldap
        secret: ldap-password
      - alias: My Key
        generate: true
  - name: Orders_EU1
  - name: legacy
    passphraseSecret: legacy-passphrase
peering:
  - name: sessions
    domain: Orders_EU
  - name: quotas
    domain: default
    port: 16380
    monitorPort: 26380
    tlsSecret: peers-tls
    passwordSecret: peers
rolloutGate:
  timeoutSeconds: 60
  soakSeconds: 600
  autoPromote: false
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
env:
  - name: DATAPOWER_LOG_LEVEL
    value: "3"
  - name: DATAPOWER_LOG_LEVEL
    value: "5"
  - name: TOKEN
    valueFrom:
      secretKeyRef:
        name: token
        key: token
  - name: REGION
    valueFrom:
      configMapKeyRef:
        name: region
        key: region
        optional: true
initCmds:
  - echo "one"
  - |
    set -e
    echo 'two' "$HOME" `date` %d; true
extraExe:
  - tools-a
  - tools-b
debug: true
resources:
  requests:
    cpu: 1500m
    memory: 6Gi
  limits:
    cpu: 2
    memory: 6Gi
livenessProbe:
  initialDelaySeconds: 0
readinessProbe:
  tcpSocket:
    port: 9090
  periodSeconds: 7
readinessTimeoutSeconds: 300
healthCheck:
  logLevel: dpanic
  probe:
    port: 8888
  watchdog:
    enabled: true
    softTimeoutSeconds: 30
    hardTimeoutSeconds: 90
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: topology.kubernetes.io/zone
tolerations:
  - key: gateways
    operator: Exists
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: DoNotSchedule
    matchLabelKeys: [controller-revision-hash]
priorityClassName: gateways
commonMetadata:
  labels:
    example.com/owner: edge
  annotations:
    example.com/cost-centre: "42"
nodeSelector:
  pool: gateways
storage:
  - path: /opt/ibm/datapower/drouter/config
    type: persistent
    size: 5Gi
    class: fast
    deleteClaim: true
  - path: /opt/ibm/datapower/drouter/Local-Files/
    type: persistent
    size: 1073741824
    selector:
      matchLabels:
        tier: gateways
    deleteClaim: true
  - path: /opt/ibm/datapower/drouter/temporary
    type: ephemeral
    size: 1Gi
  - path: /scratch
    type: ephemeral
podManagementPolicy: OrderedReady
serviceAccountName: gateways
annotations:
  prometheus.io/scrape: "false"
  example.com/note: "yes: really"
labels:
  app.kubernetes.io/instance: mine
  team: gateways
lifecycle:
  preStop:
    exec:
      command: [sleep, "20"]
terminationGracePeriodSeconds: 120
runAsRoot: true
readOnlyRootFilesystem: false
hostAliases:
  - ip: 192.0.2.10
    hostnames: [backend.example.com, backend]
  - ip: 2001:db8::1
    hostnames: [six.example.com]
updateStrategy:
  mode: manual
  partition: 2
cryptoMode: fips-140-3-l1
rbm:
  passwordHashAlgorithm: sha256
snmp:
  config:
    port: 1162
  exporter:
    enabled: true
    port: 9116
  generator:
    config: snmp-generator
expose:
  type: LoadBalancer
  annotations:
    example.com/lb: internal
  externalTrafficPolicy: Local
  loadBalancerSourceRanges: [192.0.2.0/24, "2001:db8::/32"]
  loadBalancerClass: example.com/internal
  ports:
    - name: https
      port: 443
      targetPort: 8443
      appProtocol: https
      nodePort: 30043
      route:
        parentRefs:
          - {group: gateway.networking.k8s.io, kind: Gateway, namespace: edge, name: public, sectionName: tls, port: 443}
        hostnames: [api.example.com]
        passthrough: true
        annotations:
          example.com/dns: public
      ingress:
        host: api.example.com
        annotations:
          route.openshift.io/termination: passthrough
    - name: http
      port: 80
      targetPort: 8080
      ingress:
        host: "*.shop.example.com"
        tlsSecret: shop-tls
        className: internal
    - name: web-mgmt
      port: 9090
operator:
  references:
    secrets:
      admin-credentials: aaaa
      token: bbbb
    configMaps:
      tools-a: cccc
  monitor:
    external: true
