apiVersion: v1
kind: Secret
metadata:
  name: a
  labels: {kept: "2"}
data: {key: aHVzaA==}
