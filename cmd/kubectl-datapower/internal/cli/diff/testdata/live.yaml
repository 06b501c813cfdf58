apiVersion: v1
kind: Secret
metadata:
  name: a
  uid: u
  resourceVersion: "7"
  labels: {helm.sdk.operatorframework.io/owner-uid: u1, kept: "1"}
  annotations: {meta.helm.sh/release-name: gw}
data: {key: aHVzaA==}
