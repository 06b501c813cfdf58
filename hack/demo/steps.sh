# shellcheck shell=bash
# The steps of the demo. show.sh explains how the commands run and how their output is checked.

. hack/demo/show.sh
. hack/demo/namespace.sh

k="kubectl -n $ns"

preview() {
  step "Preview what a DataPowerService becomes, without a cluster ('helm template' renders the same chart)."
  show "kubectl datapower render --local -f config/samples/service-peering.yaml | grep ^kind:" \
    ' StatefulSet$' ' Service$' ' DataPowerMonitor$'
}

# create_passwords SECRET... creates the Secrets that samples name for their users. It needs no openssl.
create_passwords() {
  local name
  for name; do
    od -An -N10 -tx1 /dev/urandom | tr -d ' \n' | $k create secret generic "$name" --from-file=password=/dev/stdin >/dev/null
  done
}

apply_samples() {
  step "Apply the samples, and the helm-operator creates such objects for each DataPowerService (dp)."
  # A sample names this pull Secret. The simulated gateways need no real key.
  $k create secret docker-registry ibm-entitlement-key \
    --docker-server=registry.example.com --docker-username=demo --docker-password=demo >/dev/null
  create_passwords admin-credentials orders-admin orders-operator peers-admin editor-credentials elastic-credentials
  show "$k apply -k config/samples >/dev/null"
  eventually "$k wait --for=condition=Ready dp --all --timeout=0"
  show_eventually "$k get dp orders peers" '^orders +Running +True .* 3/3 .*Stable' '^peers +Running +True .* 3/3 .*Stable'
  show "$k get statefulset,service,dpm -l datapower.ibm.com/service=peers -o name" \
    '^statefulset' '^service/' '^datapowermonitor'
}

default_and_convert() {
  local columns=API:apiVersion,LICENSE:spec.license.license,MEMORY:spec.resources.limits.memory
  step "The sidecar's webhooks convert a service from the deprecated v1beta1, and add defaults such as the memory limit."
  show "grep -E 'apiVersion:|license:|memory:' hack/demo/v1beta1.yaml" '/v1beta1$'
  show "$k create -f hack/demo/v1beta1.yaml" 'legacy created$'
  show "$k get dp legacy \\
    -o custom-columns=$columns" '/v1beta3 +L-[A-Z0-9-]+ +[0-9]+Gi$'
}

own_webhooks() {
  local columns='NAME:metadata.name,OWNER:metadata.ownerReferences[0].kind'
  step "The operator's ClusterRole owns the webhook configurations, so Kubernetes deletes them with the operator."
  show "kubectl get mutatingwebhookconfigurations,validatingwebhookconfigurations --no-headers \\
    -o 'custom-columns=$columns'" \
    '^datapower-system\.datapower'{services,monitors}\\.{defaulter,validator}'\.datapower\.ibm\.com +ClusterRole$'
}

# refuse_invalid_spec SERVICE
refuse_invalid_spec() {
  step "The validating webhook refuses an unknown firmware version, and names the valid ones."
  show_refusal "$k patch dp $1 --type=merge -p '{\"spec\":{\"version\":\"9.9-lts\"}}'" \
    'is invalid: spec.version.*10.6-lts'
}

# repair_drift SERVICE
repair_drift() {
  step "Delete a Service, and the helm-operator repairs that drift."
  show "$k delete service $1-headless" deleted
  show_eventually "$k get events --field-selector reason=DriftCorrected" "created Service $1-headless"
  eventually "$k get service $1-headless"
}

default_monitor() {
  step "Each service has a DataPowerMonitor (dpm), and the chart value defaults.monitor configures all default monitors."
  show "kubectl -n datapower-system describe configmap datapower-operator-chart-values | grep ^defaults" \
    'lifecycleDebounceMs: 2000'
  show_eventually "$k get dpm orders peers -o custom-columns=NAME:metadata.name,MS:spec.lifecycleDebounceMs" \
    '^orders +2000$' '^peers +2000$'
}

repair_peering() {
  local healthy='^peers +Running +false +false .* True +NoStalePeers' states=.cluster/operator/monitor.txt watcher
  local watch="$k get dpm peers --watch"
  local columns=WORK-PENDING:status.workPending,WORK-IN-PROGRESS:status.workInProgress
  step "Remove one of three peered gateways. After 2000 ms without a pod event, the monitor repairs the peering."
  eventually "$k get dpm peers" "$healthy"
  print_command "$watch \\
    -o custom-columns=$columns >$states &"
  $watch -o custom-columns=$columns --request-timeout="${timeout_seconds}s" >$states 2>&1 &
  watcher=$!
  eventually "cat $states" '^false +false$'
  show "$k scale dp peers --replicas=2" scaled
  eventually "$k get events --field-selector reason=PeeringReset" 'peers-0: removed the stale' 'peers-1: removed the stale'
  show_eventually "grep -E 'peers-2.*Deleted|Reset the peering' .cluster/operator/sidecar.log | tail -3 | cut -d, -f4,6,9,10" \
    'Observed Pod event.*peers-2.*Deleted' 'Reset the peering.*peers-0' 'Reset the peering.*peers-1'
  eventually "$k get dpm peers" "$healthy"
  show_eventually "uniq $states" '^true +false$' '^false +true$'
  kill $watcher
}

# reject_change [COMMAND] breaks the service of gated.yaml. COMMAND replaces the plain kubectl apply of that file.
reject_change() {
  local apply=${1:-$k apply -f hack/demo/gated.yaml}
  local uid="$k get pod gated-0 -o 'jsonpath={.metadata.uid}'" before
  local stable='^gated +Running +True .* 1/1 .*Stable'
  local script="$k patch configmap gated-scripts -p '{\"data\":{\"hello.js\":\"session.output.write(\\\"TEXT\\\")\"}}'"
  step "A changed script gives a wrong response. The gate notices that in an extra pod, and the only gateway serves on."
  show "$apply >/dev/null"
  show "grep -A4 updateStrategy: hack/demo/gated.yaml" 'maxSurge: 1' 'bodyContains: hello'
  eventually "$k get dp gated" "$stable"
  before=$(eval "$uid")
  show "${script/TEXT/oops}" patched
  eventually "$k get dp gated -o 'jsonpath={.status.conditions[*].message}'" 'ready: 1/1, updated: 0/1.*is stopped'
  show_eventually "$k get dp gated -o 'jsonpath={.status.rolloutState}'" '^Rejected$'
  show_eventually "$k get events --field-selector reason=RolloutStopped -o 'jsonpath={.items[0].message}'" \
    'greeting.*in pod gated-1'
  show_eventually "kubectl datapower test gated -n $ns" '^gated-0 +greeting +200 +Passed'
  show "kubectl datapower rollout undo gated -n $ns --yes" '^\+session.*hello'
  eventually "$k get dp gated" "$stable"
  # The gateway must still have its first pod.
  attempt 0 "$uid" "^$before$" || fail_step
}

expose_api() {
  step "An ExposedAPI publishes a Service: it gets an Istio route and a URL, and a metrics API gets a ServiceMonitor."
  show "sed s/NAMESPACE/$ns/ hack/demo/api.yaml | $k apply -f - >/dev/null"
  show_eventually "$k get virtualservice orders-api" "component-gateway +/$ns/orders +orders-api"
  show_eventually "$k get exposedapi orders-api" "http://203.0.113.10/$ns/orders +true +Routed"
  show_eventually "$k get servicemonitor" "orders-api +/$ns/metrics"
}

compare_metrics() {
  local login="TOKEN=\$(kubectl -n datapower-system create token datapower-operator-metrics-reader)"
  local curl="curl -fsS --noproxy '*' --cacert .cluster/operator/ca.crt --oauth2-bearer \"\$TOKEN\""
  local filter="grep -E '^datapower_operator_(replica_role|peering_resets_total.*healed.*action|resources.*Running)'"
  step "The leader's pod has a label. Both replicas serve metrics, but only the leader repairs and counts resources."
  show_eventually "kubectl -n datapower-system get pods -l leader=true -o name" '^pod/datapower-operator-1$'
  print_command "$login"
  eval "$login"
  show_eventually "$curl $(<.cluster/operator/sidecar.url) |
    $filter" 'replica_role="leader"} 1$' 'resets_total.* [1-9]' 'resources.*DataPowerService.* [1-9]'
  show_eventually "$curl $(<.cluster/operator/sidecar-2.url) |
    $filter" 'replica_role="follower"} 1$' 'resets_total.* 0$'
  [[ $output != *_resources* ]] || fail "The standby replica must not count resources."
}
