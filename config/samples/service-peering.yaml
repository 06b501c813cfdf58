# Three gateways that share data through gateway peering. The operator gives each its peers, generates TLS and a password,
# and keeps the peering healthy.
# First create the password:
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic peers-admin --from-file=password=/dev/stdin
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: peers
spec:
  license:
    accept: true
    use: nonproduction
    license: L-EYGU-PVGRBC
  version: 10.6-lts
  replicas: 3
  users:
    - name: admin
      passwordSecret: peers-admin
      accessLevel: privileged
  domains:
    - name: shop
  rolloutGate: {}
  peering:
    - name: sessions
      domain: shop
