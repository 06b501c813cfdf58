apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: datapower-system
---
apiVersion: scheduling.k8s.io/v1
description: The operator for DataPower gateways, which answers admission webhooks.
kind: PriorityClass
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
preemptionPolicy: PreemptLowerPriority
value: 100000000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp,archives
        kubectl.kubernetes.io/default-container: helm-operator
      labels:
        app.kubernetes.io/name: datapower-operator
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: datapower-operator
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - command:
        - /helm-operator
        env:
        - name: WATCH_NAMESPACE
          value: ""
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        - name: CHART_VALUES_CONFIGMAP
          value: datapower-operator-chart-values
        envFrom:
        - configMapRef:
            name: datapower-operator-settings
            optional: true
        image: datapower-operator:0.9.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          httpGet:
            path: /healthz
            port: health-helm
          periodSeconds: 20
          timeoutSeconds: 5
        name: helm-operator
        ports:
        - containerPort: 8443
          name: https-helm
        - containerPort: 8081
          name: health-helm
        readinessProbe:
          httpGet:
            path: /readyz
            port: health-helm
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            cpu: "2"
            ephemeral-storage: 256Mi
            memory: 512Mi
          requests:
            cpu: 50m
            ephemeral-storage: 16Mi
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: health-helm
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      - command:
        - /sidecar
        env:
        - name: WATCH_NAMESPACE
          value: ""
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        - name: CHART_VALUES_CONFIGMAP
          value: datapower-operator-chart-values
        - name: NAMESPACED_NAME
          value: datapower-system.datapower-operator
        envFrom:
        - configMapRef:
            name: datapower-operator-settings
            optional: true
        image: datapower-operator:0.9.0
        imagePullPolicy: IfNotPresent
        livenessProbe:
          httpGet:
            path: /healthz
            port: health-sidecar
          periodSeconds: 20
          timeoutSeconds: 5
        name: sidecar
        ports:
        - containerPort: 9443
          name: webhooks
        - containerPort: 8444
          name: https-sidecar
        - containerPort: 8082
          name: health-sidecar
        readinessProbe:
          httpGet:
            path: /readyz
            port: health-sidecar
          periodSeconds: 5
          timeoutSeconds: 2
        resources:
          limits:
            cpu: "2"
            ephemeral-storage: 256Mi
            memory: 512Mi
          requests:
            cpu: 50m
            ephemeral-storage: 16Mi
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        startupProbe:
          failureThreshold: 60
          httpGet:
            path: /healthz
            port: health-sidecar
          periodSeconds: 2
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /opt/ibm/datapower/operator
          name: archives
      enableServiceLinks: false
      priorityClassName: datapower-operator
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: datapower-operator
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: datapower-operator
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      - labelSelector:
          matchLabels:
            app.kubernetes.io/name: datapower-operator
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
      - emptyDir:
          sizeLimit: 192Mi
        name: archives
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics
  namespace: datapower-system
spec:
  ports:
  - name: https-helm
    port: 8443
    targetPort: https-helm
  - name: https-sidecar
    port: 8444
    targetPort: https-sidecar
  selector:
    app.kubernetes.io/name: datapower-operator
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: metrics-leader
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics-leader
  namespace: datapower-system
spec:
  ports:
  - name: https-sidecar
    port: 8444
    targetPort: https-sidecar
  selector:
    app.kubernetes.io/name: datapower-operator
    leader: "true"
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: metrics-leader
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics-helm-leader
  namespace: datapower-system
spec:
  ports:
  - name: https-helm
    port: 8443
    targetPort: https-helm
  selector:
    app.kubernetes.io/name: datapower-operator
    helm-operator-leader: "true"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-system.datapower-operator
rules:
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - apiregistration.k8s.io
  resources:
  - apiservices
  verbs:
  - list
  - watch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  verbs:
  - create
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - datapower-system.datapowerservices.defaulter.datapower.ibm.com
  - datapower-system.datapowermonitors.defaulter.datapower.ibm.com
  resources:
  - mutatingwebhookconfigurations
  verbs:
  - delete
  - list
  - update
  - watch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - datapower-system.datapowerservices.validator.datapower.ibm.com
  - datapower-system.datapowermonitors.validator.datapower.ibm.com
  resources:
  - validatingwebhookconfigurations
  verbs:
  - delete
  - list
  - update
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resourceNames:
  - datapower-system.datapower-operator
  resources:
  - clusterroles
  verbs:
  - get
- apiGroups:
  - apiextensions.k8s.io
  resourceNames:
  - datapowerservices.datapower.ibm.com
  resources:
  - customresourcedefinitions
  verbs:
  - patch
- apiGroups:
  - apiextensions.k8s.io
  resourceNames:
  - datapowerservices.datapower.ibm.com
  resources:
  - customresourcedefinitions/status
  verbs:
  - patch
- apiGroups:
  - apps
  resourceNames:
  - datapower-operator
  resources:
  - deployments
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator
  resources:
  - serviceaccounts
  verbs:
  - list
  - watch
- apiGroups:
  - apps
  resourceNames:
  - datapower-operator-conversion-webhook
  resources:
  - deployments
  verbs:
  - delete
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator-conversion-webhook
  resources:
  - services
  verbs:
  - delete
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - dpop-conv-webhook
  resources:
  - serviceaccounts
  verbs:
  - delete
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - datapower-conversion-key-cert
  - datapower-conversion-ca
  resources:
  - secrets
  verbs:
  - delete
- apiGroups:
  - rbac.authorization.k8s.io
  resourceNames:
  - dpop-conv-webhook
  resources:
  - clusterroles
  - clusterrolebindings
  verbs:
  - delete
  - list
  - update
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterroles
  - clusterrolebindings
  verbs:
  - create
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowerservices
  verbs:
  - list
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowerservices/status
  verbs:
  - patch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-system.datapower-operator-watched
rules:
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowerservices
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermonitors
  - datapowerrollouts
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermustgathers
  verbs:
  - create
  - delete
  - get
  - list
  - watch
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermustgathermanagers
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermonitors/status
  - datapowermustgathermanagers/status
  - datapowermustgathers/status
  - datapowerrollouts/status
  - datapowerservices/status
  verbs:
  - patch
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowerservices/finalizers
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
- apiGroups:
  - ""
  resources:
  - configmaps
  - serviceaccounts
  - services
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - apps
  resources:
  - statefulsets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - autoscaling.k8s.io
  resources:
  - verticalpodautoscalers
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - httproutes
  - tlsroutes
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - rolebindings
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - pods/status
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - apps
  resources:
  - controllerrevisions
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - resourcequotas
  verbs:
  - list
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - oda.tmforum.org
  resources:
  - apis
  - exposedapis
  - lowercaseapis
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - oda.tmforum.org
  resources:
  - components
  verbs:
  - list
  - patch
  - watch
- apiGroups:
  - oda.tmforum.org
  resources:
  - apis/status
  - components/status
  - exposedapis/status
  - lowercaseapis/status
  verbs:
  - patch
- apiGroups:
  - oda.tmforum.org
  resources:
  - apis/finalizers
  - exposedapis/finalizers
  - lowercaseapis/finalizers
  verbs:
  - update
- apiGroups:
  - networking.istio.io
  resources:
  - virtualservices
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - networking.istio.io
  resources:
  - gateways
  verbs:
  - list
  - watch
- apiGroups:
  - monitoring.coreos.com
  resources:
  - servicemonitors
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
- apiGroups:
  - operators.coreos.com
  resources:
  - clusterserviceversions
  - installplans
  - subscriptions
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator
  - datapower-operator-ca
  resources:
  - secrets
  verbs:
  - delete
  - list
  - update
  - watch
- apiGroups:
  - ""
  resourceNames:
  - datapower-conversion-key-cert
  - datapower-conversion-ca
  resources:
  - secrets
  verbs:
  - list
  - update
  - watch
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - serviceaccounts
  - services
  verbs:
  - create
- apiGroups:
  - apps
  resourceNames:
  - datapower-operator-conversion-webhook
  resources:
  - deployments
  verbs:
  - update
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator-conversion-webhook
  resources:
  - services
  verbs:
  - update
- apiGroups:
  - ""
  resourceNames:
  - dpop-conv-webhook
  resources:
  - serviceaccounts
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - create
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator-chart-values
  resources:
  - configmaps
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - datapower-operator-chart-values-accepted
  resources:
  - configmaps
  verbs:
  - delete
  - get
  - list
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-system.datapower-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: datapower-system.datapower-operator
subjects:
- kind: ServiceAccount
  name: datapower-operator
  namespace: datapower-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: datapower-operator
subjects:
- kind: ServiceAccount
  name: datapower-operator
  namespace: datapower-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-system.datapower-operator-watched
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: datapower-system.datapower-operator-watched
subjects:
- kind: ServiceAccount
  name: datapower-operator
  namespace: datapower-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: datapower-operator-edit
rules:
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermonitors
  - datapowermustgathermanagers
  - datapowermustgathers
  - datapowerservices
  - datapowerservices/scale
  verbs:
  - create
  - delete
  - deletecollection
  - get
  - list
  - patch
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: datapower-operator-view
rules:
- apiGroups:
  - datapower.ibm.com
  resources:
  - datapowermonitors
  - datapowermonitors/status
  - datapowermustgathermanagers
  - datapowermustgathermanagers/status
  - datapowermustgathers
  - datapowermustgathers/status
  - datapowerrollouts
  - datapowerrollouts/status
  - datapowerservices
  - datapowerservices/scale
  - datapowerservices/status
  verbs:
  - get
  - list
  - watch
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
spec:
  ports:
  - name: webhooks
    port: 443
    targetPort: webhooks
  selector:
    app.kubernetes.io/name: datapower-operator
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
spec:
  egress:
  - {}
  ingress:
  - ports:
    - port: 9443
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          metrics: enabled
    ports:
    - port: 8443
      protocol: TCP
    - port: 8444
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/managed-by: kustomize
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-conversion-webhook
  namespace: datapower-system
spec:
  egress: []
  ingress:
  - ports:
    - port: 9090
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          metrics: enabled
    ports:
    - port: 8081
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator-conversion-webhook
  policyTypes:
  - Ingress
  - Egress
