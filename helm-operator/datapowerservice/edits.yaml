# The fields that Go changes after the chart has rendered them. The chart's README is generated from this table, and
# TestTheOperatorChangesOnlyTheListedFieldsAfterRendering fails if an applied object differs in any other field.
- kinds: [StatefulSet]
  fields: [spec.template]
  cause: A rollout keeps or restores the template of the stable revision, for example after a rejection.
- kinds: [StatefulSet]
  fields: [spec.updateStrategy]
  cause: The stage of a rollout decides which revision Kubernetes creates pods from.
- kinds: [StatefulSet]
  fields: [spec.replicas]
  cause: An extra pod runs, or a recreated StatefulSet keeps the number of pods that the autoscaler has set.
- kinds: [StatefulSet]
  fields: [metadata.annotations.datapower.ibm.com/rollout-plan]
  cause: The sidecar reads the plan of the rollout there.
- kinds: [StatefulSet]
  fields: [metadata.annotations.helm.sdk.operatorframework.io/enforced-fields]
  cause: The fields that carry out the plan are exempt from an ignore-drift rule.
- kinds: [StatefulSet]
  fields: [spec.revisionHistoryLimit, spec.volumeClaimTemplates]
  cause: Kubernetes refuses a change, so a StatefulSet keeps its limit, and the metadata and size of its claim templates.
- kinds: [Service]
  fields: [spec.selector]
  cause: Clients reach only one revision while no port fits all revisions in use.
- kinds: [Service]
  fields: [spec.ports]
  cause: An entry of `expose` waits for gateways that listen on its port. Its node port is reserved meanwhile.
- kinds: [Ingress, HTTPRoute, TLSRoute]
  fields: [spec, metadata.annotations]
  cause: While an entry of `expose` waits, the chart is rendered again with the entries in effect. That can also add or omit an object.
- kinds: [NetworkPolicy]
  fields: [spec.ingress]
  cause: The ports of all revisions in use are admitted.
- kinds: [PodDisruptionBudget]
  fields: [spec.minAvailable, spec.maxUnavailable]
  cause: A fixed number of pods must stay, so that a missing extra pod does not use up the budget.
- kinds: [ServiceAccount]
  fields: [imagePullSecrets]
  cause: Pods of an earlier revision need their pull Secrets, and those of other programs stay. For root, the RoleBinding stays too.
- kinds: [DataPowerMonitor]
  fields: [spec]
  cause: The settings that a user has changed stay.
- fields:
    - metadata.ownerReferences
    - metadata.labels.helm.sdk.operatorframework.io/owner-uid
    - metadata.labels.helm.sdk.operatorframework.io/name-hash
    - metadata.annotations.helm.sh/resource-policy
  cause: The object belongs to the service, but a copy under another name does not. Helm must not delete the object.
