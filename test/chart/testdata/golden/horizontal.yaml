apiVersion: v1
data:
  snmp.yml: |
    auths:
      public_v2:
        community: "watchers"
        version: 2
    # The module dpStatusMIB of the Prometheus SNMP exporter.
    #
    # Names and numbers are those of DataPower's status MIB. They come from public collections of MIBs and from public
    # monitoring plug-ins. Some of these values are counters in the MIB although they also fall. Here they are gauges.
    modules:
      dpStatusMIB:
        get:
          - 1.3.6.1.4.1.14685.3.1.14.1.0
          - 1.3.6.1.4.1.14685.3.1.14.2.0
          - 1.3.6.1.4.1.14685.3.1.52.2.0
          - 1.3.6.1.4.1.14685.3.1.52.3.0
          - 1.3.6.1.4.1.14685.3.1.5.1.0
          - 1.3.6.1.4.1.14685.3.1.5.2.0
          - 1.3.6.1.4.1.14685.3.1.5.3.0
          - 1.3.6.1.4.1.14685.3.1.5.4.0
          - 1.3.6.1.4.1.14685.3.1.12.1.0
          - 1.3.6.1.4.1.14685.3.1.12.3.0
          - 1.3.6.1.4.1.14685.3.1.12.6.0
          - 1.3.6.1.4.1.14685.3.1.12.8.0
          - 1.3.6.1.4.1.14685.3.1.13.2.0
          - 1.3.6.1.4.1.14685.3.1.29.1.0
          - 1.3.6.1.4.1.14685.3.1.29.2.0
          - 1.3.6.1.4.1.14685.3.1.29.5.0
          - 1.3.6.1.4.1.14685.3.1.29.6.0
          - 1.3.6.1.4.1.14685.3.1.29.7.0
          - 1.3.6.1.4.1.14685.3.1.29.8.0
        walk:
          - 1.3.6.1.4.1.14685.3.1.153.1.4
          - 1.3.6.1.4.1.14685.3.1.154.1.4
        metrics:
          - {name: dpStatusCPUUsagetenSeconds, oid: 1.3.6.1.4.1.14685.3.1.14.1, type: gauge, help: "CPU usage of the last 10 seconds, in percent."}
          - {name: dpStatusCPUUsageoneMinute, oid: 1.3.6.1.4.1.14685.3.1.14.2, type: gauge, help: "CPU usage of the last minute, in percent."}
          - {name: dpStatusSystemUsageLoad, oid: 1.3.6.1.4.1.14685.3.1.52.2, type: gauge, help: "Load of the gateway, in percent."}
          - {name: dpStatusSystemUsageWorkList, oid: 1.3.6.1.4.1.14685.3.1.52.3, type: gauge, help: "Messages that wait to be processed."}
          - {name: dpStatusMemoryStatusUsage, oid: 1.3.6.1.4.1.14685.3.1.5.1, type: gauge, help: "Used memory, in percent."}
          - {name: dpStatusMemoryStatusTotalMemory, oid: 1.3.6.1.4.1.14685.3.1.5.2, type: gauge, help: "Memory that the gateway can use, in kilobytes."}
          - {name: dpStatusMemoryStatusUsedMemory, oid: 1.3.6.1.4.1.14685.3.1.5.3, type: gauge, help: "Used memory, in kilobytes."}
          - {name: dpStatusMemoryStatusFreeMemory, oid: 1.3.6.1.4.1.14685.3.1.5.4, type: gauge, help: "Free memory, in kilobytes."}
          - {name: dpStatusTCPSummaryestablished, oid: 1.3.6.1.4.1.14685.3.1.12.1, type: gauge, help: "Established TCP connections."}
          - {name: dpStatusTCPSummarysynreceived, oid: 1.3.6.1.4.1.14685.3.1.12.3, type: gauge, help: "TCP connections whose handshake has not ended."}
          - {name: dpStatusTCPSummarytimewait, oid: 1.3.6.1.4.1.14685.3.1.12.6, type: gauge, help: "Closed TCP connections that wait for late packets."}
          - {name: dpStatusTCPSummaryclosewait, oid: 1.3.6.1.4.1.14685.3.1.12.8, type: gauge, help: "TCP connections that only the peer has closed."}
          - {name: dpStatusConnectionsAcceptedoneMinute, oid: 1.3.6.1.4.1.14685.3.1.13.2, type: gauge, help: "Connections accepted in the last minute."}
          - {name: dpStatusFilesystemStatusFreeEncrypted, oid: 1.3.6.1.4.1.14685.3.1.29.1, type: gauge, help: "Free encrypted storage, in megabytes."}
          - {name: dpStatusFilesystemStatusTotalEncrypted, oid: 1.3.6.1.4.1.14685.3.1.29.2, type: gauge, help: "Size of the encrypted storage, in megabytes."}
          - {name: dpStatusFilesystemStatusFreeTemporary, oid: 1.3.6.1.4.1.14685.3.1.29.5, type: gauge, help: "Free temporary storage, in megabytes."}
          - {name: dpStatusFilesystemStatusTotalTemporary, oid: 1.3.6.1.4.1.14685.3.1.29.6, type: gauge, help: "Size of the temporary storage, in megabytes."}
          - {name: dpStatusFilesystemStatusFreeInternal, oid: 1.3.6.1.4.1.14685.3.1.29.7, type: gauge, help: "Free internal storage, in megabytes."}
          - {name: dpStatusFilesystemStatusTotalInternal, oid: 1.3.6.1.4.1.14685.3.1.29.8, type: gauge, help: "Size of the internal storage, in megabytes."}
          - name: dpStatusHTTPTransactions2oneMinute
            oid: 1.3.6.1.4.1.14685.3.1.153.1.4
            type: gauge
            help: HTTP transactions per second of a service, in the last minute.
            indexes:
              - labelname: dpStatusHTTPTransactions2serviceClass
                type: EnumAsInfo
                enum_values: &classes
                  19: xSLProxyService
                  42: xMLFirewallService
                  95: wSGateway
                  101: multiProtocolGateway
                  132: webAppFW
                  195: b2BGateway
                  266: webTokenService
                  360: apiGateway
              - labelname: dpStatusHTTPTransactions2proxy
                type: DisplayString
                implied: true
          - name: dpStatusHTTPMeanTransactionTime2oneMinute
            oid: 1.3.6.1.4.1.14685.3.1.154.1.4
            type: gauge
            help: Mean duration of the HTTP transactions of a service in the last minute, in milliseconds.
            indexes:
              - labelname: dpStatusHTTPMeanTransactionTime2serviceClass
                type: EnumAsInfo
                enum_values: *classes
              - labelname: dpStatusHTTPMeanTransactionTime2proxy
                type: DisplayString
                implied: true
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal-snmp
  namespace: gateways
---
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec: {}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec:
  maxReplicas: 5
  metrics:
  - resource:
      name: memory
      target:
        averageUtilization: 70
        type: Utilization
    type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: horizontal
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec:
  egress:
  - to:
    - podSelector:
        matchLabels:
          datapower.ibm.com/service: horizontal
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
  - to:
    - ipBlock:
        cidr: 192.0.2.0/24
  ingress:
  - from:
    - podSelector:
        matchLabels:
          datapower.ibm.com/service: horizontal
  - from:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          app.kubernetes.io/name: datapower-operator
    ports:
    - port: 5554
  - ports:
    - port: 8443
  - ports:
    - port: 63512
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: clients
  podSelector:
    matchLabels:
      datapower.ibm.com/service: horizontal
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      datapower.ibm.com/service: horizontal
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal-headless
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
  - name: snmp
    port: 1161
    protocol: UDP
    targetPort: snmp
  publishNotReadyAddresses: true
  selector:
    datapower.ibm.com/service: horizontal
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec:
  ports:
  - name: https
    port: 443
    targetPort: 8443
  selector:
    datapower.ibm.com/service: horizontal
  type: ClusterIP
---
apiVersion: v1
automountServiceAccountToken: false
imagePullSecrets:
- name: ibm-entitlement-key
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal-datapower
  namespace: gateways
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    datapower.ibm.com/license: L-EYGU-PVGRBC
    helm.sdk.operatorframework.io/min-replicas: "2"
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-horizontal
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 11.0.0.3
    datapower.ibm.com/service: horizontal
  name: horizontal
  namespace: gateways
spec:
  podManagementPolicy: Parallel
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      datapower.ibm.com/service: horizontal
  serviceName: horizontal-headless
  template:
    metadata:
      annotations:
        datapower.ibm.com/generated-secrets: horizontal-rev-17597f01cb66cd27
        datapower.ibm.com/init.reconciled: 9a37ce77c21654d1
        datapower.ibm.com/login: horizontal-rev-bec4be0085c09747
        datapower.ibm.com/references.reconciled: 12ae32cb1ec02d01
        datapower.ibm.com/user.admin.reconciled: e811dfbd1327936b
        datapower.ibm.com/username.commands.reconciled: 783ba24ee29e3746
        prometheus.io/param_module: dpStatusMIB
        prometheus.io/param_target: 127.0.0.1:1161
        prometheus.io/path: /snmp
        prometheus.io/port: "63512"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/component: datapower
        app.kubernetes.io/instance: gateways-horizontal
        app.kubernetes.io/managed-by: datapower-operator
        app.kubernetes.io/name: datapower
        app.kubernetes.io/version: 11.0.0.3
        datapower.ibm.com/service: horizontal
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
                  datapower.ibm.com/service: horizontal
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
        image: cp.icr.io/cp/datapower/datapower-nonprod:11.0.0.3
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
        - containerPort: 1161
          name: snmp
          protocol: UDP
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
      - args:
        - --web.listen-address=:63512
        - --config.file=/etc/snmp-exporter/snmp.yml
        image: docker.io/prom/snmp-exporter:v0.29.0
        imagePullPolicy: IfNotPresent
        name: snmp-exporter
        ports:
        - containerPort: 63512
          name: snmp-exporter
        resources:
          limits:
            cpu: 200m
            memory: 128Mi
          requests:
            cpu: 10m
            memory: 32Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /etc/snmp-exporter
          name: snmp-exporter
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
      serviceAccountName: horizontal-datapower
      terminationGracePeriodSeconds: 60
      volumes:
      - name: revision
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: horizontal-rev-60460ab67fdb1d45
          - secret:
              name: horizontal-rev-92b6182e0ee9309d
      - name: revision-inputs
        projected:
          sources:
          - configMap:
              name: horizontal-rev-7bb2cc056608ce52
              optional: true
      - configMap:
          name: horizontal-snmp
        name: snmp-exporter
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
