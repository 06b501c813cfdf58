# Settings of the monitor inside v1beta1, and a custom image. The mistake: value is not indented below env.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerService
metadata:
  name: inline-monitor
  labels: {app.kubernetes.io/name: crm, app.kubernetes.io/instance: crm, app.kubernetes.io/managed-by: datapower-operator}
spec:
  version: 10.0.0
  license: {accept: true, use: developers}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: inline-monitor-admin}]
  debug: false
  image: registry.example.com/datapower:latest
  domains:
    - name: CRM
      dpApp: {config: [crm], local: [crm-files]}
      certs: [{certType: usrcerts, secret: crm-key}, {certType: usrcerts, secret: crm-certificate}]
  livenessProbe: {httpGet: {port: 7879, path: /}}
  datapowerMonitor:
    image: registry.example.com/datapower-monitor:latest
    monitorGatewayPeering: false
    lifecycleDebounceMs: 15000
    peeringRecoveryCheckIntervalMs: 2000
    livenessProbePort: 8080
    xmlMgmtPort: 5550
    resources: {requests: {cpu: 200m, memory: 300Mi}, limits: {cpu: 400m, memory: 600Mi}}
    env:
      - name: VERBOSE
    value: "1"
