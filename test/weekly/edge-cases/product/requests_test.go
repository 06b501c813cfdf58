//go:build slow

package product_test

import (
	"fmt"
	"net/http"
	"slices"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// withoutPods has no operator and creates no pods, whose number and timing would decide how often the status changes.
var withoutPods = env.Share(func(t testing.TB) *env.Env {
	controllers := []string{"--controllers=serviceaccount-controller"}
	return env.New(t, cluster.Options{AuditLog: true, ControllerManagerArgs: controllers})
})

func TestAnInstallTakesFewRequestsAndARestartNoWrite(t *testing.T) {
	const operator = "helm-operator"
	s := withoutPods.In(t, "requests")
	command := env.Command{Program: operator, User: operator}
	program := s.Start(command)
	s.Apply(env.Service("first"))
	s.Says("dp/first", "Deployed", "True")

	since := s.Idle(operator)
	s.Apply(env.Service("gw"))
	s.Says("dp/gw", "Deployed", "True")
	s.Idle(operator)
	requests := s.Requests(operator, since)
	t.Log(len(requests), requests)
	assert.LessOrEqual(t, len(requests), 21)

	program.Stop(syscall.SIGTERM)
	since = s.Now()
	s.Start(command)
	s.Eventually("the new process has read the rollout record", func() bool {
		return slices.ContainsFunc(s.Requests(operator, since), func(r env.Request) bool {
			return r.ObjectRef != nil && r.ObjectRef.Name == "gw-rollout-record"
		})
	})
	s.Idle(operator)
	writes := slices.DeleteFunc(s.Requests(operator, since), func(r env.Request) bool { return r.Verb == "get" || r.Verb == "list" })
	assert.Equal(t, "[]", fmt.Sprint(writes))
}

func TestAnEditOfAVariableReadsNoInputAndIsCheckedRecordedAndWritten(t *testing.T) {
	const operator = "helm-operator"
	s := withoutPods.In(t, "update")
	s.Start(env.Command{Program: operator, User: operator})
	s.Apply(shopFile("# first"))
	s.Apply(env.Service("gw", shopDomain))
	s.Says("dp/gw", "Deployed", "True")

	since := s.Idle(operator)
	s.Patch("dp/gw", `{"spec": {"env": [{"name": "A", "value": "added"}]}}`)
	s.Changes("statefulset/gw", ".metadata.generation", "1")
	s.Idle(operator)
	var requests []string
	for _, r := range s.Requests(operator, since) {
		if r.ObjectRef.Resource != "events" { // Events are sent in the background, so their place varies.
			requests = append(requests, r.Verb+" "+r.ObjectRef.Resource)
		}
	}
	assert.Equal(t, []string{
		"get statefulsets", "patch statefulsets", "create pods", // the check, with two dry runs
		"get datapowerservices", "patch configmaps", "patch statefulsets", // the record and the write
		"patch secrets", "delete secrets", "patch datapowerservices", // the Helm release and the status
	}, requests)
}

func TestRunningGatewaysCauseNoConflictAndARestartReadsTwoObjects(t *testing.T) {
	const operator = "helm-operator"
	s := env.New(t, cluster.Options{AuditLog: true, Nodes: 3}).In(t, "restart")
	command := env.Command{Program: operator, User: operator}
	program := s.Start(command)
	s.Apply(shopFile("# first"))
	s.Apply(env.Service("gw", shopDomain, "replicas: 3"))
	s.Ready("gw")
	first := s.Field("statefulset/gw", ".status.currentRevision")
	s.Apply(shopFile("# second")) // The previous revision now stays for undo.
	s.Changes("statefulset/gw", ".status.currentRevision", first)
	s.Ready("gw")
	since := s.Idle(operator)
	for _, r := range s.Requests(operator, 0) {
		assert.False(t, r.ObjectRef.Subresource == "status" && r.ResponseStatus.Code == http.StatusConflict, r.String())
	}

	program.Stop(syscall.SIGKILL)
	s.Start(command)
	inNamespace := func() (requests []string) {
		for _, r := range s.Requests(operator, since) {
			if r.ObjectRef.Namespace == s.Namespace {
				requests = append(requests, r.Verb+" "+r.ObjectRef.Resource+"/"+r.ObjectRef.Name)
			}
		}
		return requests
	}
	s.Eventually("the new process has sent a request", func() bool { return len(inNamespace()) > 0 })
	s.Idle(operator)
	assert.Equal(t, []string{"get secrets/gw-hash-key", "get configmaps/gw-rollout-record"}, inNamespace())

	// The process has never read the inputs, and can still restore everything.
	pod := gatewayPod(s, "gw-0").UID
	for _, object := range append(revisionOf(s, "gw-0"), "configmap/gw-rollout-record", "secret/gw-hash-key") {
		s.Delete(object)
		s.There(object)
	}
	s.Idle(operator)
	assert.Equal(t, pod, gatewayPod(s, "gw-0").UID)
}
