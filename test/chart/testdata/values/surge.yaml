# One gateway is updated with an extra pod.
license:
  accept: true
  license: L-EYGU-PVGRBC
  use: nonproduction
version: 10.6-lts
updateStrategy:
  mode: automatic
  maxSurge: 1
