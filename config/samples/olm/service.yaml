apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: gateway
spec:
  # accept: true confirms that you have read the licence.
  license:
    accept: true
    use: nonproduction
    license: L-EYGU-PVGRBC
  version: 10.6-lts
  replicas: 3
  users:
    - name: admin
      passwordSecret: admin-credentials
      accessLevel: privileged
