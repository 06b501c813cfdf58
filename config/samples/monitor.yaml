# A user-managed DataPowerMonitor. It must exist before the DataPowerService of the same name: apply this file before
# service-minimal.yaml. The operator then creates none, and keeps this one when the service is deleted.
# monitorGatewayPeering needs the REST management interface, which that sample enables.
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata:
  name: gateway
spec:
  monitorGatewayPeering: true
  lifecycleDebounceMs: 10000
  peeringRecoveryCheckIntervalMs: 1000
