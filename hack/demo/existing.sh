#!/usr/bin/env bash
# Runs a short demo on the cluster of KUBECONFIG, in real pods that need 1 CPU and 5 Gi of memory.
# LOAD_IMAGE is a command that loads an image archive into the cluster's nodes. kind and minikube need no such command.
set -euo pipefail
cd "$(dirname "$0")/../.."
. hack/lib.sh
. hack/demo/steps.sh

timeout_seconds=300
simulator='image: localhost/simulator:demo' # make demo-images gives the image this name.

need_cluster
check_namespace
loader=$(image_loader)
trap '[ $? = 0 ] || explain_failure "kubectl -n datapower-system logs deployment/datapower-operator --all-containers"' EXIT

step "Install the operator in the cluster $(kubectl config current-context)."
start_progress Waiting
install_crds >/dev/null
show "$loader dist/datapower-operator.tar >/dev/null"
show "$loader dist/datapower-simulator.tar >/dev/null"
show "IMAGE=datapower-operator:$(project_version) hack/manifests.sh | kubectl apply --server-side -f - >/dev/null"
# The cluster may already have the user's chart values.
kubectl get -f hack/demo/chart-values.yaml >/dev/null 2>&1 || show "kubectl apply -f hack/demo/chart-values.yaml" created
show "kubectl -n datapower-system rollout status deployment/datapower-operator --timeout=3m" 'successfully rolled out'
new_namespace

step "Create a small DataPowerService (dp), whose pods run a simulator instead of IBM's image."
resources='resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: 500m, memory: 2Gi}}'
create_passwords admin-credentials
show "awk '1; /^  replicas/ {print \"  $simulator\"
    print \"  $resources\"}' \\
    config/samples/service-minimal.yaml | $k apply -f -" 'gateway created$'
show_eventually "$k get dp gateway" '^gateway +Running +True .* 1/1 '

step "Scale the service to two gateways."
show "$k scale dp gateway --replicas=2" scaled
show_eventually "$k get pods" '^gateway-'{0,1}' +1/1 +Running'

repair_drift gateway
refuse_invalid_spec gateway

step "Delete the service, because the next one needs its memory."
show "$k delete dp gateway --cascade=foreground" deleted

reject_change "awk '1; /^  replicas/ {print \"  $simulator\"}' hack/demo/gated.yaml | $k apply -f -"
stop_progress

cat <<EOF

The operator and the gateways keep running. To remove them, run:
  kubectl delete namespace $ns
  make undeploy uninstall CLUSTER=existing
The namespace datapower-system stays, with the demo's chart values.
EOF
