greeting: hello
# Objects that come and go.
extra: false
second: false
# A Service that the API server refuses only when it is really written: after the ConfigMaps, before the Deployment.
broken: false
