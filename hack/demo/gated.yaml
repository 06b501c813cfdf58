# The service that the demo breaks. Its resources and its gate's timeout suit only simulated gateways.
apiVersion: v1
kind: ConfigMap
metadata: {name: gated}
data:
  # The gate needs REST management to check the gateway's objects.
  management.cfg: |
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
  # This gateway service runs hello.js for each request to port 8080.
  hello.cfg: |
    action no-backend
      type setvar
      input INPUT
      variable var://service/mpgw/skip-backside
      value 1
    exit
    action hello
      type gatewayscript
      input INPUT
      gatewayscript-location local:///hello.js
      output OUTPUT
    exit
    rule hello
      type request-rule
      action no-backend
      action hello
    exit
    matching all
      urlmatch "*"
    exit
    stylepolicy hello
      match all hello
    exit
    source-http hello
      port 8080
      allowed-features HTTP-1.1+GET
    exit
    mpgw hello
      front-protocol hello
      type dynamic-backend
      request-type preprocessed
      force-policy-exec
      stylepolicy hello
    exit
---
apiVersion: v1
kind: ConfigMap
metadata: {name: gated-scripts}
data:
  hello.js: session.output.write("hello")
---
apiVersion: v1
kind: Secret
metadata: {name: gated-admin}
stringData: {password: change-me-please}
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: gated}
spec:
  license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}
  version: 10.6-lts
  replicas: 1
  resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: 500m, memory: 2Gi}}
  users: [{name: admin, passwordSecret: gated-admin, accessLevel: privileged}]
  domains: [{name: default, dpApp: {config: [gated], local: [gated-scripts]}}]
  updateStrategy: {mode: automatic, maxSurge: 1}
  rolloutGate:
    timeoutSeconds: 8
    requests:
      - {name: greeting, port: 8080, expect: {bodyContains: hello}}
