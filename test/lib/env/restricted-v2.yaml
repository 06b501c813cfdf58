# OpenShift's constraints restricted-v2 as policies of Kubernetes, for namespaces that are labelled as its projects are. The rules are those of
# bindata/bootkube/scc-manifests in github.com/openshift/cluster-kube-apiserver-operator. The cluster that runs the tests has no SELinux.
#
# First what the constraints choose where a pod is silent: user and group from the range of the namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: restricted-v2}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    namespaceSelector: {matchLabels: {security.openshift.io/scc.podSecurityLabelSync: "true"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  variables:
    - name: first
      expression: int(namespaceObject.metadata.annotations['openshift.io/sa.scc.uid-range'].split('/')[0])
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          object.spec.?securityContext.?runAsUser.hasValue() ? Object{} : Object{spec: Object.spec{securityContext:
          Object.spec.securityContext{runAsUser: variables.first}}}
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          object.spec.?securityContext.?fsGroup.hasValue() ? Object{} : Object{spec: Object.spec{securityContext:
          Object.spec.securityContext{fsGroup: variables.first}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: restricted-v2}
spec: {policyName: restricted-v2}
---
# Then what they refuse.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: restricted-v2}
spec:
  failurePolicy: Fail
  matchConstraints:
    namespaceSelector: {matchLabels: {security.openshift.io/scc.podSecurityLabelSync: "true"}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  variables:
    - name: range
      expression: namespaceObject.metadata.annotations['openshift.io/sa.scc.uid-range'].split('/').map(n, int(n))
    - name: containers
      expression: object.spec.containers + object.spec.?initContainers.orValue([])
  validations:
    - expression: >-
        (variables.containers.map(c, c.?securityContext.?runAsUser.orValue(object.spec.securityContext.runAsUser)) +
        [object.spec.securityContext.runAsUser]).all(u, u >= variables.range[0] && u < variables.range[0] + variables.range[1])
      message: "unable to validate against any security context constraint: runAsUser: must be in the ranges of the namespace"
    - expression: object.spec.securityContext.fsGroup == variables.range[0]
      message: "unable to validate against any security context constraint: fsGroup: is not an allowed group"
    - expression: >-
        variables.containers.all(c, !c.?securityContext.?privileged.orValue(false) && !c.?securityContext.?allowPrivilegeEscalation.orValue(false))
      message: "unable to validate against any security context constraint: privileged containers are not allowed"
    - expression: >-
        variables.containers.all(c, c.?securityContext.?capabilities.?add.orValue([]).all(a, a == 'NET_BIND_SERVICE'))
      message: "unable to validate against any security context constraint: capabilities.add: capability may not be added"
    - expression: >-
        !object.spec.?hostNetwork.orValue(false) && !object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false) &&
        variables.containers.all(c, c.?ports.orValue([]).all(p, p.?hostPort.orValue(0) == 0))
      message: "unable to validate against any security context constraint: the host's network, processes and ports are not allowed"
    - expression: >-
        object.spec.securityContext.?seccompProfile.?type.orValue('RuntimeDefault') == 'RuntimeDefault' &&
        variables.containers.all(c, c.?securityContext.?seccompProfile.?type.orValue('RuntimeDefault') == 'RuntimeDefault')
      message: "unable to validate against any security context constraint: seccompProfile: only runtime/default is allowed"
    - expression: >-
        object.spec.?volumes.orValue([]).all(v, has(v.configMap) || has(v.downwardAPI) || has(v.emptyDir) ||
        has(v.persistentVolumeClaim) || has(v.projected) || has(v.secret))
      message: "unable to validate against any security context constraint: volumes: this type is not allowed"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: restricted-v2}
spec: {policyName: restricted-v2, validationActions: [Deny]}
