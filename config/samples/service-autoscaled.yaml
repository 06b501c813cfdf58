# Two to six gateways, scaled by a HorizontalPodAutoscaler.
# First create the password:
#   openssl rand -hex 10 | tr -d '\n' | kubectl create secret generic elastic-credentials --from-file=password=/dev/stdin
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
metadata:
  name: elastic
spec:
  license:
    accept: true
    use: nonproduction
    license: L-VULN-Y476BG
  version: 10.5-lts
  users:
    - name: admin
      passwordSecret: elastic-credentials
      accessLevel: privileged
  podAutoScaling:
    method: HPA
    hpa:
      minReplicas: 2
      maxReplicas: 6
      targetCPUUtilizationPercentage: 80
      targetMemoryUtilizationPercentage: 0
