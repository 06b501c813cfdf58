# Traefik with its default settings for Ingresses and Gateway API. It sends nothing to the internet.
apiVersion: v1
kind: ServiceAccount
metadata: {name: traefik}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: traefik}
rules:
  - apiGroups: [""]
    resources: [configmaps, namespaces, nodes, secrets, services]
    verbs: [get, list, watch]
  - apiGroups: [discovery.k8s.io, networking.k8s.io]
    resources: [endpointslices, ingressclasses, ingresses]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [backendtlspolicies, gatewayclasses, gateways, grpcroutes, httproutes, referencegrants, tlsroutes]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [backendtlspolicies/status, gatewayclasses/status, gateways/status, httproutes/status, tlsroutes/status]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: traefik}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: traefik}
subjects: [{kind: ServiceAccount, name: traefik, namespace: gateways}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: traefik}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: v1
kind: Pod
metadata: {name: traefik}
spec:
  serviceAccountName: traefik
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext:
    sysctls: [{name: net.ipv4.ip_unprivileged_port_start, value: "80"}]
  containers:
    - name: traefik
      image: localhost/traefik:1
      imagePullPolicy: Never
      # Without enough CPU, Traefik learns too late that a gateway is terminating.
      resources: {requests: {cpu: 400m}}
      command:
        - /traefik
        - --global.checknewversion=false
        - --global.sendanonymoususage=false
        - --providers.kubernetesgateway
        - --providers.kubernetesingress
        # Each listener of a Gateway needs an entry point with its port.
        - --entrypoints.http.address=:80
        - --entrypoints.https.address=:443
        - --accesslog.filters.statuscodes=400-599
        - --log.level=INFO
