apiVersion: apps/v1
kind: Deployment
metadata:
  name: datapower-operator
  namespace: datapower-system
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: datapower-operator
      annotations:
        kubectl.kubernetes.io/default-container: helm-operator
        # Without this annotation, the cluster autoscaler keeps each node that has a pod with an emptyDir.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp,archives
    spec:
      serviceAccountName: datapower-operator
      priorityClassName: datapower-operator
      # The webhooks accept requests for 5 s more and finish them within 15 s; a Helm action may take 30 s.
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app.kubernetes.io/name: datapower-operator}}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app.kubernetes.io/name: datapower-operator}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: {matchLabels: {app.kubernetes.io/name: datapower-operator}}
      containers:
        - name: helm-operator
          image: datapower-operator:0.9.0
          imagePullPolicy: IfNotPresent
          command: [/helm-operator]
          # Optional settings of both programs, see docs/install.md.
          envFrom: &settings
            - configMapRef: {name: datapower-operator-settings, optional: true}
          env:
            # Watched namespaces, separated by commas; empty means all. See docs/install.md.
            - {name: WATCH_NAMESPACE, value: ""}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
            - {name: CHART_VALUES_CONFIGMAP, value: datapower-operator-chart-values}
          ports:
            - {name: https-helm, containerPort: 8443}
            - {name: health-helm, containerPort: 8081}
          livenessProbe:
            httpGet: {path: /healthz, port: health-helm}
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: health-helm}
            periodSeconds: 5
            timeoutSeconds: 2
          startupProbe:
            httpGet: {path: /healthz, port: health-helm}
            periodSeconds: 2
            failureThreshold: 60
          resources: &resources
            requests: {cpu: 50m, memory: 128Mi, ephemeral-storage: 16Mi}
            limits: {cpu: "2", memory: 512Mi, ephemeral-storage: 256Mi}
          securityContext: &security
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
        - name: sidecar
          image: datapower-operator:0.9.0
          imagePullPolicy: IfNotPresent
          command: [/sidecar]
          envFrom: *settings
          env:
            - {name: WATCH_NAMESPACE, value: ""}
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
            - {name: CHART_VALUES_CONFIGMAP, value: datapower-operator-chart-values}
            # This ClusterRole owns the webhook configurations, which are therefore deleted with it.
            - {name: NAMESPACED_NAME, value: datapower-system.datapower-operator}
          ports:
            - {name: webhooks, containerPort: 9443}
            - {name: https-sidecar, containerPort: 8444}
            - {name: health-sidecar, containerPort: 8082}
          livenessProbe:
            httpGet: {path: /healthz, port: health-sidecar}
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: health-sidecar}
            periodSeconds: 5
            timeoutSeconds: 2
          startupProbe:
            httpGet: {path: /healthz, port: health-sidecar}
            periodSeconds: 2
            failureThreshold: 60
          resources: *resources
          securityContext: *security
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: archives, mountPath: /opt/ibm/datapower/operator}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        # Archives of DataPowerMustGathers. config/archives-claim keeps them on a claim.
        - name: archives
          emptyDir: {sizeLimit: 192Mi}
