# One service of each version that uses what the others cannot say.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata: {name: first}
spec:
  replicas: 3
  version: 10.0.1
  license: {accept: true, use: production}
  users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]
  resources: {requests: {cpu: 8, memory: 8Gi}, limits: {memory: 16Gi}}
  domains: [{name: default, certs: [{certType: usrcerts, secret: keys}], dpApp: {config: [default-config], local: [default-local]}}]
  storage: [{type: ephemeral, path: /tmp/scratch, volumeMode: Block}]
  datapowerMonitor:
    image: registry.example/monitor:1
    lifecycleDebounceMs: 30000
    peeringRecoveryCheckIntervalMs: 2000
    monitorGatewayPeering: true
    livenessProbePort: 8080
    xmlMgmtPort: 5550
    env: [{name: K8S_DPM_DEBUG, value: "*"}]
---
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerService
metadata: {name: second, annotations: {mine: kept}}
spec:
  replicas: 1
  version: 10.0-eus
  license: {accept: true, use: nonproduction}
  users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]
  nodeSelector: {disk: fast}
  tolerations: [{key: gateway, operator: Exists}]
---
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata: {name: third}
spec:
  replicas: 1
  version: 10.6-lts
  license: {accept: true, use: developers, license: L-EYGU-PVGRBC}
  users: [{name: admin, passwordSecret: admin-credentials, accessLevel: privileged}]
  resources: {requests: {cpu: 500m, memory: 4Gi}, limits: {cpu: "2", memory: 8Gi}}
  cryptoMode: permissive
  hostAliases: [{ip: 10.0.0.1, hostnames: [backend.example]}]
  healthCheck: {logLevel: info, probe: {port: 7879}}
  domains: [{name: default, settings: {passphrase: {generate: true}}}]
