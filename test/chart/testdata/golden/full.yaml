apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    example.com/cost-centre: "42"
    route.openshift.io/termination: passthrough
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full-https
  namespace: gateways
spec:
  rules:
  - host: api.example.com
    http:
      paths:
      - backend:
          service:
            name: full
            port:
              number: 443
        pathType: ImplementationSpecific
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    example.com/cost-centre: "42"
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full-http
  namespace: gateways
spec:
  ingressClassName: internal
  rules:
  - host: '*.shop.example.com'
    http:
      paths:
      - backend:
          service:
            name: full
            port:
              number: 80
        pathType: ImplementationSpecific
  tls:
  - hosts:
    - '*.shop.example.com'
    secretName: shop-tls
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    example.com/cost-centre: "42"
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full
  namespace: gateways
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      datapower.ibm.com/service: full
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    example.com/cost-centre: "42"
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full-headless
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
    port: 8888
    protocol: TCP
    targetPort: health-check
  - name: snmp
    port: 1162
    protocol: UDP
    targetPort: snmp
  - name: peering-17303
    port: 17303
    protocol: TCP
    targetPort: peering-17303
  - name: peering-27303
    port: 27303
    protocol: TCP
    targetPort: peering-27303
  - name: peering-16380
    port: 16380
    protocol: TCP
    targetPort: peering-16380
  - name: peering-26380
    port: 26380
    protocol: TCP
    targetPort: peering-26380
  publishNotReadyAddresses: true
  selector:
    datapower.ibm.com/service: full
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    example.com/cost-centre: "42"
    example.com/lb: internal
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full
  namespace: gateways
spec:
  externalTrafficPolicy: Local
  loadBalancerClass: example.com/internal
  loadBalancerSourceRanges:
  - 192.0.2.0/24
  - 2001:db8::/32
  ports:
  - appProtocol: https
    name: https
    nodePort: 30043
    port: 443
    targetPort: 8443
  - name: http
    port: 80
    targetPort: 8080
  - name: web-mgmt
    port: 9090
    targetPort: 9090
  selector:
    datapower.ibm.com/service: full
  type: LoadBalancer
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
    datapower.ibm.com/custom-image: "true"
    datapower.ibm.com/license: L-WRRP-ZHFMSQ
    example.com/cost-centre: "42"
  labels:
    app.kubernetes.io/component: datapower
    app.kubernetes.io/instance: gateways-full
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapower
    app.kubernetes.io/version: 10.6.0.9sr2
    datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
    datapower.ibm.com/service: full
    example.com/owner: edge
  name: full
  namespace: gateways
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: OrderedReady
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      datapower.ibm.com/service: full
  serviceName: full-headless
  template:
    metadata:
      annotations:
        datapower.ibm.com/domains.Orders_EU.reconciled: f143521ec76c641d
        datapower.ibm.com/domains.Orders_EU1.reconciled: 8d831982eb4407f2
        datapower.ibm.com/domains.default.reconciled: 0aca21a686db5325
        datapower.ibm.com/domains.legacy.reconciled: 748d90cf28cc42ee
        datapower.ibm.com/generated-secrets: full-rev-70e3de9d120ba018
        datapower.ibm.com/init.reconciled: 31e96c3d2233f3c2
        datapower.ibm.com/login: full-rev-3b7224409ee22855
        datapower.ibm.com/peerings: Orders_EU/sessions default/quotas
        datapower.ibm.com/references.reconciled: ad812d4876fa276b
        datapower.ibm.com/user.6d9a29bd.reconciled: 9fa33f8d8220a2ab
        datapower.ibm.com/user.admin.reconciled: e5dbed3a4de58f14
        datapower.ibm.com/username.commands.reconciled: a823164d5414c369
        example.com/note: 'yes: really'
        prometheus.io/param_module: dpStatusMIB
        prometheus.io/param_target: 127.0.0.1:1162
        prometheus.io/path: /snmp
        prometheus.io/port: "9116"
        prometheus.io/scrape: "false"
      labels:
        app.kubernetes.io/component: datapower
        app.kubernetes.io/instance: mine
        app.kubernetes.io/managed-by: datapower-operator
        app.kubernetes.io/name: datapower
        app.kubernetes.io/version: 10.6.0.9sr2
        datapower.ibm.com/service: full
        team: gateways
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                datapower.ibm.com/service: full
            topologyKey: topology.kubernetes.io/zone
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
          value: "2"
        - name: DATAPOWER_OPERATOR_PEERS
          value: full-headless.gateways.svc
        - name: DATAPOWER_OPERATOR_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: DATAPOWER_OPERATOR_POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: DATAPOWER_LOG_LEVEL
          value: "5"
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              key: token
              name: full-rev-862507fa48c2b440
        - name: REGION
          valueFrom:
            secretKeyRef:
              key: region
              name: full-rev-3105a6c3e3612d7f
              optional: true
        image: registry.example.com/gateways/datapower:patched
        imagePullPolicy: Always
        lifecycle:
          preStop:
            exec:
              command:
              - sleep
              - "20"
        livenessProbe:
          failureThreshold: 18
          httpGet:
            path: /
            port: 8888
            scheme: HTTP
          initialDelaySeconds: 0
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
        - containerPort: 8888
          name: health-check
          protocol: TCP
        - containerPort: 1162
          name: snmp
          protocol: UDP
        - containerPort: 17303
          name: peering-17303
          protocol: TCP
        - containerPort: 27303
          name: peering-27303
          protocol: TCP
        - containerPort: 16380
          name: peering-16380
          protocol: TCP
        - containerPort: 26380
          name: peering-26380
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          initialDelaySeconds: 5
          periodSeconds: 7
          successThreshold: 1
          tcpSocket:
            port: 9090
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "2"
            memory: 6Gi
          requests:
            cpu: 1500m
            memory: 6Gi
        securityContext:
          allowPrivilegeEscalation: false
          runAsNonRoot: false
          runAsUser: 0
        startupProbe:
          exec:
            command:
            - /bin/sh
            - /opt/datapower-operator/started.sh
            - "8888"
          failureThreshold: 180
          periodSeconds: 5
          timeoutSeconds: 5
        stdin: true
        tty: true
        volumeMounts:
        - mountPath: /opt/datapower-operator
          name: revision
          readOnly: true
        - mountPath: /usr/local/extra
          name: extra-exe
          readOnly: true
        - mountPath: /etc/datapower-operator-peering
          name: peering-start
          readOnly: true
        - mountPath: /opt/ibm/datapower/drouter/config
          name: storage-opt-ibm-datapower-drouter-config
        - mountPath: /opt/ibm/datapower/drouter/Local-Files/
          name: storage-opt-ibm-datapower-drouter-local-files-6622e6fc
        - mountPath: /opt/ibm/datapower/drouter/temporary
          name: storage-opt-ibm-datapower-drouter-temporary
        - mountPath: /scratch
          name: storage-scratch
      - args:
        - --web.listen-address=:9116
        - --config.file=/etc/snmp-exporter/snmp.yml
        image: docker.io/prom/snmp-exporter:v0.29.0
        imagePullPolicy: IfNotPresent
        name: snmp-exporter
        ports:
        - containerPort: 9116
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
      hostAliases:
      - hostnames:
        - backend.example.com
        - backend
        ip: 192.0.2.10
      - hostnames:
        - six.example.com
        ip: 2001:db8::1
      imagePullSecrets:
      - name: pull-a
      - name: pull-b
      initContainers:
      - args:
        - generate
        - --mibs-dir=/etc/snmp-generator
        - --generator-path=/etc/snmp-generator/generator.yaml
        - --output-path=/etc/snmp-exporter/snmp.yml
        image: docker.io/prom/snmp-generator:v0.29.0
        imagePullPolicy: IfNotPresent
        name: snmp-generator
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
        - mountPath: /etc/snmp-generator
          name: snmp-generator
          readOnly: true
        - mountPath: /etc/snmp-exporter
          name: snmp-exporter
      nodeSelector:
        pool: gateways
      priorityClassName: gateways
      readinessGates:
      - conditionType: datapower.ibm.com/rollout-gate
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
      serviceAccountName: gateways
      terminationGracePeriodSeconds: 120
      tolerations:
      - key: gateways
        operator: Exists
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            datapower.ibm.com/service: full
        matchLabelKeys:
        - controller-revision-hash
        maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - name: revision
        projected:
          defaultMode: 288
          sources:
          - secret:
              name: full-rev-7bb436bfa1316671
          - secret:
              name: full-rev-33d9ad3345ee0889
      - name: revision-inputs
        projected:
          sources:
          - configMap:
              name: full-rev-dfda7a8ffbe8f2f1
              optional: true
      - name: extra-exe
        projected:
          defaultMode: 365
          sources:
          - secret:
              name: full-rev-5a40f19a960414c1
          - secret:
              name: full-rev-f7cdfd86dcb9edfb
      - downwardAPI:
          defaultMode: 292
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.annotations['datapower.ibm.com/peering-start']
            path: sign
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.uid
            path: uid
        name: peering-start
      - emptyDir:
          sizeLimit: 1Gi
        name: storage-opt-ibm-datapower-drouter-temporary
      - emptyDir: {}
        name: storage-scratch
      - name: snmp-generator
        secret:
          secretName: full-rev-018ecd3b8a329add
      - emptyDir: {}
        name: snmp-exporter
  updateStrategy:
    rollingUpdate:
      partition: 2
    type: RollingUpdate
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations:
        datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
        example.com/cost-centre: "42"
      labels:
        datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
        example.com/owner: edge
      name: storage-opt-ibm-datapower-drouter-config
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
      storageClassName: fast
      volumeMode: Filesystem
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations:
        datapower.ibm.com/common-metadata: '{"annotations":["example.com/cost-centre"],"labels":["example.com/owner"]}'
        example.com/cost-centre: "42"
      labels:
        datapower.ibm.com/common-metadata: 97d7799fa32d6e1a
        example.com/owner: edge
      name: storage-opt-ibm-datapower-drouter-local-files-6622e6fc
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "1073741824"
      selector:
        matchLabels:
          tier: gateways
      volumeMode: Filesystem
