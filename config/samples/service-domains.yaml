# Three gateways with an application domain of their own: certificates, files, password aliases,
# a generated passphrase, environment, start commands, probes, scheduling.
# First create the passwords:
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic orders-admin --from-file=password=/dev/stdin
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic orders-operator --from-file=password=/dev/stdin
apiVersion: v1
kind: Secret
metadata:
  name: orders-tls
type: Opaque
stringData:
  orders.crt: |
    -----BEGIN CERTIFICATE-----
    MIIBjzCCATWgAwIBAgIUAjFv7tirwN8ODNa2CmEhp4bM8K8wCgYIKoZIzj0EAwIw
    HTEbMBkGA1UEAwwSb3JkZXJzLmV4YW1wbGUuY29tMB4XDTI2MTEyMDIyNDc0NFoX
    DTM2MTExNzIyNDc0NFowHTEbMBkGA1UEAwwSb3JkZXJzLmV4YW1wbGUuY29tMFkw
    EwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEDhd8L9X9Qfyk0ICpDPHA8EpfOGqLutY7
    LlVy/DYYPbEuVH6bP4BGCTTW/nSKs99nAg/VPgMiBIQesHYrrGDeUKNTMFEwHQYD
    VR0OBBYEFDR3YLfK72E0Z4SSL+wFvjZoWFGiMB8GA1UdIwQYMBaAFDR3YLfK72E0
    Z4SSL+wFvjZoWFGiMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIg
    NipZci+kwTLpnJcMbUEzjCH/8eUCLXqXjY5+oDroRQ0CIQC2mpkMuGhM6OSk+lGv
    Pf+r7sYOjw0nEOWLbPIn5J2rfw==
    -----END CERTIFICATE-----
---
apiVersion: v1
kind: Secret
metadata:
  name: backend-password
type: Opaque
stringData:
  password: backend-secret
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-default-config
data:
  management.cfg: |
    top; configure terminal;
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
    usergroup "operators"
      access-policy */*/*?Access=r
    exit
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-config
data:
  orders.cfg: |
    top; configure terminal;

    action "orders-no-backend"
      reset
      type setvar
      input "INPUT"
      variable "var://service/mpgw/skip-backside"
      value "1"
    exit
    action "orders-hello"
      reset
      type gatewayscript
      input "INPUT"
      gatewayscript-location "local:///hello.js"
      output "OUTPUT"
    exit
    rule "orders"
      reset
      type request-rule
      action "orders-no-backend"
      action "orders-hello"
    exit
    matching "all"
      reset
      urlmatch "*"
    exit
    stylepolicy "orders"
      reset
      match "all" "orders"
    exit

    source-http "orders-http"
      port 8080
      allowed-features "HTTP-1.1+GET"
    exit

    mpgw "orders"
      reset
      front-protocol "orders-http"
      xml-manager default
      type dynamic-backend
      request-type json
      response-type json
      force-policy-exec
      stylepolicy "orders"
    exit
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-local
binaryData:
  # tar.gz of hello.js and schemas/order.xsd, expanded into local:/// of the domain
  local.tar.gz: H4sIAAAAAAACA+3Uv27CMBDHcc99ishTWWwnpCBB2ydopy5dEVgNKGDkc2Skqu/eNB2Q2Pmj9vtZzjpZ8nD3c+PbNpiNqDNyvUldD7V3Wp17GB/PQ39au1oVTl1AJ2kR+yfV/yReZB12JnRp3yWT4zr5+0/d/KyFnhU6xJWPor9G8zuFPzj/ZeO3C7HDnM1BVtfI/+Qk/2VZVRX5v4TH3wUoDtt2J0+6SWk/szbnbPLYhPhhK+dK+/768jbc0/aZfwAAAAAAAAAAAAAAAOCWfAMi9StRACgAAA==
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: orders-tools
data:
  report.sh: |
    #!/bin/sh
    echo "started $(date)"
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: orders
spec:
  license:
    accept: true
    use: production
    license: L-EYGU-PVGRBC
  version: 10.6-lts
  replicas: 3
  rolloutGate:
    # An updated gateway gets traffic only after it has passed this request. Try it with: kubectl datapower test orders
    requests:
      - name: greeting
        port: 8080
        expect:
          bodyContains: hello
  imagePullPolicy: IfNotPresent
  imagePullSecrets:
    - ibm-entitlement-key
  users:
    - name: admin
      passwordSecret: orders-admin
      accessLevel: privileged
    - name: operator
      passwordSecret: orders-operator
      accessLevel: group-defined
      group: operators
  domains:
    - name: default
      dpApp:
        config:
          - orders-default-config
    - name: orders
      certs:
        - certType: usrcerts
          secret: orders-tls
          subPath: tls
        - certType: sharedcerts
          secret: orders-tls
      dpApp:
        config:
          - orders-config
        local:
          - orders-local
      settings:
        passphrase:
          generate: true
      passwordMap:
        - alias: backend
          secret: backend-password
        - alias: session-key
          generate: true
  env:
    - name: DATAPOWER_LOG_LEVEL
      value: "3"
    - name: NODE_NAME
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
  extraExe:
    - orders-tools
  initCmds:
    - /usr/local/extra/report.sh
  resources:
    requests:
      cpu: 2
      memory: 4Gi
    limits:
      cpu: 4
      memory: 8Gi
  healthCheck:
    logLevel: info
    probe:
      port: 7879
    watchdog:
      enabled: true
      softTimeoutSeconds: 60
      hardTimeoutSeconds: 80
  readinessProbe:
    httpGet:
      path: /healthz
      port: 7879
    initialDelaySeconds: 10
  lifecycle:
    preStop:
      exec:
        command: [sleep, "15"]
  terminationGracePeriodSeconds: 60
  storage:
    - type: ephemeral
      path: /opt/ibm/datapower/drouter/temporary
      size: 1Gi
  labels:
    team: orders
  annotations:
    example.com/contact: orders@example.com
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - key: dedicated
      operator: Equal
      value: gateways
      effect: NoSchedule
  hostAliases:
    - ip: 192.0.2.10
      hostnames:
        - backend.example.com
  updateStrategy:
    mode: automatic
    rolloutHistoryLimit: 5
