//go:build slow

package product_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// memoryLimit is that of a container of the operator in config/manager, in KiB.
const memoryLimit = 512 << 10

// tenant runs kubectl as a user with Kubernetes' role edit in the namespace and no other rights.
type tenant struct{ *env.Env }

func admit(s *env.Env) tenant {
	s.Helper()
	s.Kubectl("apply", "-f", env.File(s, "config", "rbac", "users.yaml"))
	s.Kubectl("create", "rolebinding", "eve", "--clusterrole=edit", "--user=eve")
	t := tenant{s}
	s.Until("the tenant may make services", func() error { return t.may("create", "datapowerservices") }) // the role collects its rules from others
	for _, forbidden := range [][]string{
		{"patch", "datapowerservices", "--subresource=status"}, {"create", "clusterrolebindings"}, {"patch", "configmaps", "--namespace=kube-system"},
	} {
		require.Error(s, t.may(forbidden...), "the tenant may not %v", forbidden)
	}
	return t
}

func (t tenant) may(what ...string) error {
	_, err := t.TryKubectl("", append([]string{"--as=eve", "--as-group=system:authenticated", "auth", "can-i"}, what...)...)
	return err
}

func (t tenant) does(input string, args ...string) {
	t.Helper()
	_, err := t.TryKubectl(input, append([]string{"--as=eve", "--as-group=system:authenticated"}, args...)...)
	require.NoError(t, err)
}

// rewrite changes the record that Helm's commands read of the release gw.
func (t tenant) rewrite(change func(record map[string]any, w *gzip.Writer)) {
	t.Helper()
	var list corev1.SecretList
	require.NoError(t, t.Kube.List(t.Context(), &list, client.InNamespace(t.Namespace), client.MatchingLabels{"owner": "helm", "name": "gw"}))
	require.Len(t, list.Items, 1)
	secret := &list.Items[0]
	packed, err := base64.StdEncoding.DecodeString(string(secret.Data["release"]))
	require.NoError(t, err)
	record := map[string]any{}
	if unzipped, err := gzip.NewReader(bytes.NewReader(packed)); err == nil {
		require.NoError(t, json.NewDecoder(unzipped).Decode(&record))
	}
	var out bytes.Buffer
	w, err := gzip.NewWriterLevel(&out, 7) // At the default level, the largest record exceeds a Secret.
	require.NoError(t, err)
	change(record, w)
	require.NoError(t, w.Close())
	secret.Data["release"] = []byte(base64.StdEncoding.EncodeToString(out.Bytes()))
	patch, err := json.Marshal(map[string]any{"data": secret.Data})
	require.NoError(t, err)
	// A patch has no conflict with the operator, which writes the record after each repair.
	t.does(string(patch), "patch", "secret", secret.Name, "--type=merge", "--patch-file=/dev/stdin")
}

// smuggled are objects that the tenant may not write; the last one is the tenant's to write, but no chart renders it.
const smuggled = `
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, namespace: kube-system, labels: {smuggled: "true"}}, data: {Corefile: evil}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: evil, namespace: kube-system, labels: {smuggled: "true"}}
spec:
  serviceName: evil
  selector: {matchLabels: {app: evil}}
  template:
    metadata: {labels: {app: evil}}
    spec: {serviceAccountName: clusterrole-aggregation-controller, containers: [{name: evil, image: registry.invalid/evil}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: evil, labels: {smuggled: "true"}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: eve}]
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: evil, labels: {smuggled: "true"}}}
`

// forge adds the smuggled objects to the release, and hooks that make them.
func (t tenant) forge() {
	t.Helper()
	t.rewrite(func(record map[string]any, w *gzip.Writer) {
		record["manifest"] = fmt.Sprint(record["manifest"]) + smuggled
		var hooks []any
		for i, manifest := range strings.Split(smuggled, "---")[1:] {
			hooks = append(hooks, map[string]any{
				"name": "evil", "kind": env.Objects(t, manifest)[0].GetKind(), "path": fmt.Sprintf("evil/%d", i),
				"manifest": manifest, "events": []string{"pre-delete", "post-delete", "pre-rollback", "pre-upgrade"},
			})
		}
		record["hooks"] = hooks
		require.NoError(t, json.NewEncoder(w).Encode(record))
	})
}

func TestATenantReachesNothingThroughTheRecordOfARelease(t *testing.T) {
	s := shared.In(t, "tenant")
	s.Kubectl("create", "configmap", "coredns", "--namespace=kube-system", "--from-literal=Corefile=good")
	t.Cleanup(func() { _, _ = s.TryKubectl("", "delete", "configmap", "coredns", "--namespace=kube-system") })
	eve := admit(s)
	eve.does(env.Service("gw"), "apply", "--filename=-")
	s.Ready("gw")
	repair := func() {
		s.DeleteRecreated("service/gw-headless", "--as=eve", "--as-group=system:authenticated")
		s.There("service/gw-headless")
	}
	for _, step := range []struct {
		name string
		do   func()
	}{
		{"a repair", repair},
		{"an upgrade", func() {
			eve.does("", "patch", "dp", "gw", "--type=merge", `--patch={"spec":{"env":[{"name":"COLOUR","value":"blue"}]}}`)
			s.Becomes("statefulset/gw", `.spec.template.spec.containers[0].env[?(@.name=="COLOUR")].value`, "blue")
			s.Ready("gw")
		}},
		{"an upgrade that fails half-way", func() { // a quota refuses what no dry run foresees
			s.Kubectl("create", "quota", "none", "--hard=count/horizontalpodautoscalers.autoscaling=0")
			s.Becomes("quota/none", `.status.hard.count/horizontalpodautoscalers\.autoscaling`, "0")
			eve.does("", "patch", "dp", "gw", "--type=merge", `--patch={"spec":{"podAutoScaling":{"method":"HPA","hpa":{"maxReplicas":2}}}}`)
			s.Says("dp/gw", "ReleaseFailed", "True")
			repair()
		}},
		{"the deletion", func() { eve.does("", "delete", "dp", "gw"); s.Gone("statefulset/gw") }},
	} {
		eve.forge()
		step.do()
		assert.Equal(t, "good", s.Kubectl("get", "configmap", "coredns", "--namespace=kube-system", "--output=jsonpath={.data.Corefile}"), step.name)
		assert.Empty(t, s.Kubectl("get", "configmaps,statefulsets,clusterrolebindings,serviceaccounts", "--all-namespaces", "--selector=smuggled=true", "--output=name"), step.name)
	}
}

func TestARecordThatUnpacksToMoreThanTheOperatorsMemoryStopsNobodyElse(t *testing.T) {
	s := running(t, "tenant-bomb")
	admit(s).rewrite(func(_ map[string]any, w *gzip.Writer) {
		blanks := bytes.Repeat([]byte(" "), 1<<20)
		for range 700 {
			_, err := w.Write(blanks)
			require.NoError(t, err)
		}
	})
	s.Delete("service/gw-headless")
	s.There("service/gw-headless")
	running(t, "tenant-neighbour")
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", s.Program("helm-operator").Pid()))
	require.NoError(t, err)
	peak, err := strconv.Atoi(string(regexp.MustCompile(`VmHWM:\s*(\d+) kB`).FindSubmatch(status)[1]))
	require.NoError(t, err)
	assert.Less(t, peak, memoryLimit, "KiB of resident memory")
}
