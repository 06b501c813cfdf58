# A node that is not Ready becomes Ready at once. Addresses, capacity and nodeInfo are those that the node was created with.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Node
  selector:
    matchExpressions:
    - jq:
        key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
        operator: NotIn
        values: ["True"]
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        conditions:
        {{ range NodeConditions }}
        - type: {{ .type | Quote }}
          status: {{ .status | Quote }}
          reason: {{ .reason | Quote }}
          message: {{ .message | Quote }}
          lastHeartbeatTime: {{ $now | Quote }}
          lastTransitionTime: {{ $now | Quote }}
        {{ end }}
        phase: Running
---
# A Ready node reports its conditions every five minutes, as a kubelet does (nodeStatusReportFrequency). That it lives at all is what
# its Lease in kube-node-lease says, which kwok renews on its own.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: node-heartbeat
spec:
  resourceRef:
    apiGroup: v1
    kind: Node
  selector:
    matchExpressions:
    - jq:
        key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
        operator: In
        values: ["True"]
  delay:
    durationMilliseconds: 300000
    jitterDurationMilliseconds: 330000
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        conditions:
        {{ range NodeConditions }}
        - type: {{ .type | Quote }}
          status: {{ .status | Quote }}
          lastHeartbeatTime: {{ $now | Quote }}
        {{ end }}
---
# A pod that was given a node and waits there becomes Ready at once: init containers have ended well, containers run. The conditions
# are merged, so that the scheduler's PodScheduled stays. A pod that has left the phase Pending is not touched again: a test may patch
# its status (say, to not Ready) and nothing puts it back.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-ready
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq:
        key: .metadata.deletionTimestamp
        operator: DoesNotExist
    - jq:
        key: .status.phase
        operator: In
        values: [Pending]
    - jq:
        key: '.status.conditions.[] | select( .type == "Ready" ) | .status'
        operator: NotIn
        values: ["True"]
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Running
        startTime: {{ $now | Quote }}
        observedGeneration: {{ or .metadata.generation 1 }}
        {{ with NodeIPsWith .spec.nodeName }}
        hostIP: {{ index . 0 | Quote }}
        hostIPs:
        {{ range . }}
        - ip: {{ . | Quote }}
        {{ end }}
        {{ end }}
        {{ with PodIPsWith .spec.nodeName ( or .spec.hostNetwork false ) ( or .metadata.uid "" ) ( or .metadata.name "" ) ( or .metadata.namespace "" ) }}
        podIP: {{ index . 0 | Quote }}
        podIPs:
        {{ range . }}
        - ip: {{ . | Quote }}
        {{ end }}
        {{ end }}
        conditions:
        - type: PodReadyToStartContainers
          status: "True"
          lastTransitionTime: {{ $now | Quote }}
        - type: Initialized
          status: "True"
          lastTransitionTime: {{ $now | Quote }}
        - type: ContainersReady
          status: "True"
          lastTransitionTime: {{ $now | Quote }}
        - type: Ready
          {{ if .spec.readinessGates }}
          status: "False"
          reason: ReadinessGatesNotReady
          {{ else }}
          status: "True"
          {{ end }}
          lastTransitionTime: {{ $now | Quote }}
        {{ with .spec.initContainers }}
        initContainerStatuses:
        {{ range . }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: true
          restartCount: 0
          {{ if eq ( or .restartPolicy "" ) "Always" }}
          started: true
          state:
            running:
              startedAt: {{ $now | Quote }}
          {{ else }}
          started: false
          state:
            terminated:
              exitCode: 0
              reason: Completed
              startedAt: {{ $now | Quote }}
              finishedAt: {{ $now | Quote }}
          {{ end }}
        {{ end }}
        {{ end }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: true
          started: true
          restartCount: 0
          state:
            running:
              startedAt: {{ $now | Quote }}
        {{ end }}
---
# The scheduler sometimes handles a pod twice, and then reports an error for a pod that already has a node. A kubelet
# corrects that condition.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-scheduled
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq:
        key: .metadata.deletionTimestamp
        operator: DoesNotExist
    - jq:
        key: '.status.conditions.[] | select( .type == "PodScheduled" ) | .reason'
        operator: In
        values: [SchedulerError]
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        conditions:
        - type: PodScheduled
          status: "True"
          reason: ""
          message: ""
---
# A pod with readiness gates becomes Ready once their conditions are True.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-gates-open
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq:
        key: .metadata.deletionTimestamp
        operator: DoesNotExist
    - jq:
        key: '.status.conditions.[] | select( .type == "Ready" ) | .reason'
        operator: In
        values: [ReadinessGatesNotReady]
    - jq:
        key: '[ .spec.readinessGates.[]?.conditionType ] - [ .status.conditions.[]? | select( .status == "True" ) | .type ] | length | tostring'
        operator: In
        values: ["0"]
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        conditions:
        - type: Ready
          status: "True"
          reason: ""
          lastTransitionTime: {{ Now | Quote }}
---
# A running pod of a Job ends well after a second.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-complete
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq:
        key: .metadata.deletionTimestamp
        operator: DoesNotExist
    - jq:
        key: .status.phase
        operator: In
        values: [Running]
    - jq:
        key: .metadata.ownerReferences.[].kind
        operator: In
        values: [Job]
  delay:
    durationMilliseconds: 1000
  steps:
  - patch:
      root: status
      subresource: status
      type: strategic
      template: |
        {{ $now := Now }}
        phase: Succeeded
        conditions:
        - type: ContainersReady
          status: "False"
          reason: PodCompleted
          lastTransitionTime: {{ $now | Quote }}
        - type: Ready
          status: "False"
          reason: PodCompleted
          lastTransitionTime: {{ $now | Quote }}
        containerStatuses:
        {{ range .spec.containers }}
        - name: {{ .name | Quote }}
          image: {{ .image | Quote }}
          imageID: ""
          ready: false
          started: false
          restartCount: 0
          state:
            terminated:
              exitCode: 0
              reason: Completed
              startedAt: {{ $now | Quote }}
              finishedAt: {{ $now | Quote }}
        {{ end }}
---
# A pod that is being deleted is gone at once: there is nothing to end gracefully. A pod with the annotation
# example.test/keep-terminating stays, as during a preStop hook, until the test removes the annotation.
apiVersion: kwok.x-k8s.io/v1alpha1
kind: Stage
metadata:
  name: pod-delete
spec:
  resourceRef:
    apiGroup: v1
    kind: Pod
  selector:
    matchExpressions:
    - jq:
        key: .metadata.deletionTimestamp
        operator: Exists
    - jq:
        key: '.metadata.annotations["example.test/keep-terminating"]'
        operator: DoesNotExist
  steps:
  - delete: true
