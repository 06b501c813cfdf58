# A DataPowerRollout that sets every field.
apiVersion: datapower.ibm.com/v1beta1
kind: DataPowerRollout
metadata:
  name: complete-7d9f8c6b5
  namespace: gateways
spec:
  nextPartition: 1
status:
  observedGeneration: 1
  readyPartition: 2
  workInProgress: true
  workComplete: false
  creationTimestamp: "2026-01-02T03:04:05Z"
  completionTimestamp: "2026-01-02T03:14:05Z"
  conditions:
    - type: Progressing
      status: "True"
      reason: ReplacingGateway
      message: ""
      lastTransitionTime: "2026-01-02T03:04:05Z"
      observedGeneration: 1
  gateways:
    - name: complete-0
      state: Waiting
  canary:
    pod: complete-1
    deadline: "2026-01-02T03:06:05Z"
    checks: [{name: request greeting, result: Retrying, message: the status is 503 instead of 2xx}]
