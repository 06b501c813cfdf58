# At first, this Gateway allows only routes from its own namespace, which is the default.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: traefik
  listeners:
    - {name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: front}]}}
    - {name: tls, port: 443, protocol: TLS, hostname: api.example.com, tls: {mode: Passthrough}}
