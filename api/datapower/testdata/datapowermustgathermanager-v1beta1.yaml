# A DataPowerMustGatherManager that sets every field.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerMustGatherManager
metadata:
  name: complete
  namespace: gateways
spec:
  serviceName: gateway
  onEvents: ["PodEvent:Restart", "PeeringEvent:Unhealthy"]
  retentionPolicy:
    days: 1
    hours: 2
    minutes: 3
  remoteStoragePolicy:
    deleteOnUpload: true
    s3:
      accessKey: bucket-credentials
      bucketName: support
      region: eu-central-1
      endpoint: https://s3.example.com
      key: gateways/production
      disableSSL: true
      forcePathStyle: true
status:
  observedGeneration: 1
  conditions:
    - {type: Stalled, status: "True", reason: ServiceNotFound, message: m, observedGeneration: 1,
       lastTransitionTime: "2026-01-02T03:04:05Z"}
  created:
    - name: complete-12c0fb30
      hash: 12c0fb30
      context: "PodEvent:Restart: container datapower of pod gateway-0 ended with exit code 137"
