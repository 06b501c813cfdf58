apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-surge
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.11
    datapower.ibm.com/service: surge
  name: surge
  namespace: gateways
spec: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-surge
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.11
    datapower.ibm.com/service: surge
  name: surge-headless
  namespace: gateways
spec:
  clusterIP: None
  ports:
  - name: rest-mgmt
    port: 5554
    protocol: TCP
    targetPort: rest-mgmt
  - name: web-mgmt
    port: 9090
    protocol: TCP
    targetPort: web-mgmt
  - name: health-check
    port: 7879
    protocol: TCP
    targetPort: health-check
  publishNotReadyAddresses: true
  selector:
    datapower.ibm.com/service: surge
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: ibm-entitlement-key
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-surge
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.11
    datapower.ibm.com/service: surge
  name: surge-datapower
  namespace: gateways
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    datapower.ibm.com/license: L-EYGU-PVGRBC
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-surge
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.11
    datapower.ibm.com/service: surge
  name: surge
  namespace: gateways
spec:
  podManagementPolicy: Parallel
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      datapower.ibm.com/service: surge
  serviceName: surge-headless
  template:
    metadata:
      annotations:
        datapower.ibm.com/generated-secrets: surge-rev-4ee05da9823912b0
        datapower.ibm.com/init.reconciled: fc8db401bf459ba7
        datapower.ibm.com/login: surge-rev-c3cadd6ab55e681c
        datapower.ibm.com/references.reconciled: 12ae32cb1ec02d01
        datapower.ibm.com/user.admin.reconciled: e811dfbd1327936b
        datapower.ibm.com/username.commands.reconciled: 783ba24ee29e3746
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/component: datapower
        app.kubernetes.io/instance: gateways-surge
        app.kubernetes.io/managed-by: datapower-operator
        app.kubernetes.io/name: datapower
        app.kubernetes.io/version: 10.6.0.11
        datapower.ibm.com/service: surge
    spec:
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  datapower.ibm.com/service: surge
              topologyKey: kubernetes.io/hostname
            weight: 1
      automountServiceAccountToken: false
      containers:
      - command:
        - /bin/sh
        - /opt/datapower-operator/init.sh
        env:
        - name: DATAPOWER_ACCEPT_LICENSE
          value: "true"
        - name: DATAPOWER_LICENSE_ACCEPT
          value: "true"
        - name: DATAPOWER_INTERACTIVE
          value: "true"
        - name: DATAPOWER_LOG_COLOR
          value: "false"
        - name: DATAPOWER_WORKER_THREADS
          value: "1"
        image: cp.icr.io/cp/datapower/datapower-nonprod:10.6.0.11
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 20
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /
            port: 7879
            scheme: HTTP
          initialDelaySeconds: 5
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        name: datapower
        ports:
        - containerPort: 5554
          name: rest-mgmt
          protocol: TCP
        - containerPort: 9090
          name: web-mgmt
          protocol: TCP
        - containerPort: 7879
          name: health-check
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /
            port: 7879
            scheme: HTTP
          initialDelaySeconds: 5
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "1"
            memory: 8Gi
          requests:
            cpu: "1"
            memory: 4Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          exec:
            command:
            - /bin/sh
            - /opt/datapower-operator/started.sh
            - "7879"
          failureThreshold: 180
          periodSeconds: 5
          timeoutSeconds: 5
        stdin: true
        tty: true
        volumeMounts:
        - mountPath: /opt/datapower-operator
          name: revision
          readOnly: true
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
        supplementalGroups:
        - 101
      serviceAccountName: surge-datapower
      terminationGracePeriodSeconds: 60
      volumes:
      - name: revision
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: surge-rev-9a0f7b4875658a2f
          - secret:
              name: surge-rev-9a857e9df7846cec
      - name: revision-inputs
        projected:
          sources:
          - configMap:
              name: surge-rev-10946551ee5c3edf
              optional: true
  updateStrategy:
    type: OnDelete
