# A security refresh, with the gateway's own folders on volumes.
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: volumes
spec:
  version: 10.0.4.0sr1
  license: {accept: true, use: nonproduction, license: L-RJON-CCCP46}
  replicas: 1
  users: [{name: admin, accessLevel: privileged, passwordSecret: volumes-admin}]
  domains: [{name: default, dpApp: {config: [base]}}]
  storage:
    - {type: ephemeral, path: /opt/ibm/datapower/drouter/temporary, size: 2Gi}
    - {type: persistent, path: /opt/ibm/datapower/drouter/local, size: 3Gi, class: shared-files, volumeMode: Filesystem}
    - {type: persistent, path: /opt/ibm/datapower/drouter/config, size: 2Gi, class: shared-files}
