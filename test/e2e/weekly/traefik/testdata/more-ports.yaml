# The guide describes these two ports only in words.
- op: add
  path: /spec/expose/ports/-
  value:
    name: secure
    port: 8443
    appProtocol: https
    route:
      parentRefs: [{name: public, namespace: gateways, sectionName: https}]
      hostnames: [secure.example.com]
- op: add
  path: /spec/expose/ports/-
  value:
    name: ingress
    port: 8080
    ingress:
      host: ingress.example.com
      tlsSecret: front
      annotations: {traefik.ingress.kubernetes.io/router.tls: "true"}
