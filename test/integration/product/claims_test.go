//go:build slow

package product_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// storage has claims that go with the service, and claims that stay.
const storage = "storage: [{type: persistent, path: /goes, size: 1Gi, deleteClaim: true}, {type: persistent, path: /stays, size: 1Gi}]"

// volumes is a namespace with a service gw that has this storage.
type volumes struct{ *env.Env }

func newVolumes(t *testing.T, namespace string) volumes {
	s := volumes{shared.In(t, namespace)}
	s.Apply(env.Service("gw", storage))
	s.Ready("gw")
	s.owners("storage-goes-gw-0", "DataPowerService")
	return s
}

// uids are the names and UIDs of objects, one a line. An object that was deleted and made again has another.
func uids(e *env.Env, which ...string) string {
	e.Helper()
	return e.Kubectl(append([]string{"get", "--output=jsonpath={range .items[*]}{.kind}/{.metadata.name} {.metadata.uid}{'\\n'}{end}"}, which...)...)
}

// owners waits until a claim has owners of the given kinds, and no others.
func (s volumes) owners(claim string, kinds ...string) {
	s.Helper()
	s.Becomes("pvc/"+claim, ".metadata.ownerReferences[*].kind", strings.Join(kinds, " "))
}

// annotate sets and removes annotations of the service, which operate it: "stop=true", "stop-".
func (s volumes) annotate(changes ...string) {
	s.Helper()
	for i := range changes {
		changes[i] = "datapower.ibm.com/" + changes[i]
	}
	s.Kubectl(append([]string{"annotate", "dp", "gw"}, changes...)...)
}

// hibernate deletes the rendered objects, waits until the garbage collector is done with them, and brings them back.
func (s volumes) hibernate(changes ...string) {
	s.Helper()
	s.witness()
	s.annotate(append(changes, "hibernate=true")...)
	s.Gone("configmap/witness")
	s.Says("dp/gw", "Deployed", "False Hibernated")
	s.annotate("hibernate-")
	s.Says("dp/gw", "Deployed", "True")
	s.Ready("gw")
}

// witness makes an object that the garbage collector deletes with the StatefulSet.
func (s volumes) witness() {
	s.Helper()
	s.Apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: witness, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: gw, uid: " +
		s.Field("statefulset/gw", ".metadata.uid") + "}]}}")
}

func TestVolumesOutliveEverythingButTheService(t *testing.T) {
	t.Parallel()
	s := newVolumes(t, "claims")
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Says("dp/gw", "Ready", "True", "StatefulSet replicas ready: 2/2")
	before := uids(s.Env, "pvc")
	require.Len(t, strings.Split(before, "\n"), 4)
	s.owners("storage-goes-gw-1", "DataPowerService")

	s.hibernate()
	assert.Equal(t, before, uids(s.Env, "pvc"), "after hibernation")

	s.annotate("stop=true")
	s.Gone("pod/gw-0")
	s.witness()
	s.Delete("statefulset/gw")
	s.Gone("configmap/witness")
	s.annotate("stop-")
	s.Says("dp/gw", "Ready", "True", "ready: 2/2") // a stopped service is Ready, too
	assert.Equal(t, before, uids(s.Env, "pvc"), "after a stop, during which the StatefulSet was deleted by hand")

	s.Kubectl("scale", "dp/gw", "--replicas=1")
	s.Gone("pod/gw-1")
	s.hibernate()
	s.Kubectl("scale", "dp/gw", "--replicas=2")
	s.Becomes("pod/gw-1", ".status.phase", "Running")
	assert.Equal(t, before, uids(s.Env, "pvc"), "after a hibernation with fewer gateways")

	kept := uids(s.Env, "pvc", "storage-stays-gw-0", "storage-stays-gw-1")
	s.Delete("dp/gw")
	s.Gone("pvc/storage-goes-gw-0", "pvc/storage-goes-gw-1")
	assert.Equal(t, kept, uids(s.Env, "pvc"))
}

func TestDeleteClaimMayChangeWhileTheServiceRuns(t *testing.T) {
	t.Parallel()
	s := newVolumes(t, "claims-change")
	pod, kept := s.Field("pod/gw-0", ".metadata.uid"), s.Field("pvc/storage-goes-gw-0", ".metadata.uid")
	s.Kubectl("patch", "dp", "gw", "--type=json", "--patch", `[
  {"op":"replace","path":"/spec/storage/0/deleteClaim","value":false},
  {"op":"add","path":"/spec/storage/1/deleteClaim","value":true}]`)
	s.owners("storage-goes-gw-0")
	s.owners("storage-stays-gw-0", "DataPowerService")
	s.Ready("gw")
	assert.Equal(t, pod, s.Field("pod/gw-0", ".metadata.uid"), "no gateway restarts")
	s.Delete("dp/gw")
	s.Gone("pvc/storage-stays-gw-0")
	assert.Equal(t, kept, s.Field("pvc/storage-goes-gw-0", ".metadata.uid"))
}

func TestAClaimChangesItsServiceByThePrintedCommandAndIsKeptDuringAPause(t *testing.T) {
	t.Parallel()
	const claim = "storage-data-logs-gw-0"
	const entry = "storage: [{type: persistent, path: %s, size: 1Gi, deleteClaim: true}]"
	s := volumes{shared.In(t, "claims-shared")}
	s.Apply(env.Service("gw", fmt.Sprintf(entry, "/data/logs")))
	s.Becomes("pvc/"+claim, ".metadata.ownerReferences[*].name", "gw")
	s.Apply(env.Service("logs-gw", generated, fmt.Sprintf(entry, "/data")))
	s.Says("dp/logs-gw", "Deployed", "False ClaimOfAnotherService")

	message := s.Field("dp/logs-gw", `.status.conditions[?(@.type=="Deployed")].message`)
	_, command, _ := strings.Cut(message, "kubectl ")
	s.Kubectl(strings.Fields(command)...)
	s.Becomes("pvc/"+claim, ".metadata.ownerReferences[*].name", "logs-gw")
	s.Becomes("secret/logs-gw-default-passphrase", ".metadata.ownerReferences[*].name", "logs-gw")
	s.Says("dp/gw", "Warning", "True", "belongs to the service logs-gw")

	s.Kubectl("annotate", "dp", "logs-gw", "datapower.ibm.com/pause=true")
	s.Kubectl("patch", "dp/logs-gw", "--type=json", "-p", `[{"op":"remove","path":"/spec/storage/0/deleteClaim"}]`)
	s.Becomes("secret/logs-gw-default-passphrase", ".metadata.ownerReferences", "")
	s.owners(claim)
	// This is the check of docs/guides/persistence.md.
	const columns = "custom-columns=NAME:.metadata.name,OWNER:.metadata.ownerReferences[*].name"
	owners := s.Kubectl("get", "pvc", "-o", columns)
	assert.Equal(t, []string{"NAME", "OWNER", claim, "<none>"}, strings.Fields(owners))
}

func TestANewServiceWaitsForTheClaimsOfADeletedOne(t *testing.T) {
	t.Parallel()
	s := newVolumes(t, "claims-inherited")
	before := s.Field("pvc/storage-goes-gw-0", ".metadata.uid")
	s.Kubectl("patch", "pvc", "storage-goes-gw-0", "--type=json", "--patch", `[{"op":"add","path":"/metadata/finalizers/-","value":"example.test/backup"}]`)
	s.Delete("dp/gw")
	s.Apply(env.Service("gw", storage))
	s.Says("dp/gw", "Deployed", "False ClaimsOfDeletedService")
	s.Becomes("dp/gw", ".status.phase", "Pending")
	s.Gone("statefulset/gw") // that of the deleted service, and there is no new one
	s.Patch("pvc/storage-goes-gw-0", `{"metadata":{"finalizers":null}}`)
	s.Ready("gw")
	assert.NotEqual(t, before, s.Field("pvc/storage-goes-gw-0", ".metadata.uid"))
}

// stranger is a StatefulSet that no DataPowerService made, with claims named like those of a service gw with the storage above.
const stranger = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %[1]s}
spec:
  serviceName: %[1]s
  selector: {matchLabels: {%[3]s}}
  template:
    metadata: {labels: {%[3]s}}
    spec: {containers: [{name: app, image: registry.invalid/app}]}
  volumeClaimTemplates:
    - metadata: {name: %[2]s}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

func TestADeletedServiceTakesNoClaimOfAnotherApplication(t *testing.T) {
	t.Parallel()
	for title, app := range map[string]string{
		"claims-taken-name": fmt.Sprintf(stranger, "gw", "storage-goes", "datapower.ibm.com/service: gw"), // helm install gw
		"claims-same-name":  fmt.Sprintf(stranger, "goes-gw", "storage", "app: shop"),
	} {
		t.Run(title, func(t *testing.T) {
			s := volumes{shared.In(t, title)}
			s.Apply(app)
			before := s.There("pvc/storage-goes-gw-0").GetUID()
			s.Apply(env.Service("gw", storage))
			s.Says("dp/gw", "Initialized", "True")
			s.Changes("dp/gw", `.status.conditions[?(@.type=="Deployed")].status`, "")
			s.owners("storage-goes-gw-0")
			s.Delete("dp/gw")
			s.Apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: witness, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: gone, uid: gone}]}}`)
			s.Gone("configmap/witness")
			assert.Equal(t, before, s.Get("pvc/storage-goes-gw-0").GetUID())
		})
	}
}

// A team moves a service to another tool, or replaces its definition, without losing a gateway: kubectl delete --cascade=orphan leaves
// everything running, and a new service of the same name takes it over. That updates the pods one by one, because the hashes in their
// annotations contain the UID of the service.
func TestWhatADeletionOrphansRunsOnAndIsTakenOver(t *testing.T) {
	t.Parallel()
	s := newVolumes(t, "orphans")
	const lasting = "statefulsets,services,configmaps,pvc"
	before, gateways := uids(s.Env, lasting), uids(s.Env, "pods")

	s.Kubectl("delete", "dp", "gw", "--cascade=orphan", "--timeout=60s")
	s.Becomes("statefulset/gw", ".metadata.ownerReferences", "")
	assert.Equal(t, before, uids(s.Env, lasting))
	assert.Equal(t, gateways, uids(s.Env, "pods"), "no gateway restarts")

	s.Apply(env.Service("gw", storage))
	s.Ready("gw")
	s.Becomes("statefulset/gw", ".metadata.ownerReferences[*].uid", s.Field("dp/gw", ".metadata.uid"))
	s.owners("storage-goes-gw-0", "DataPowerService")
	assert.Equal(t, before, uids(s.Env, lasting))

	s.Delete("dp/gw")
	s.Gone("statefulset/gw")
}
