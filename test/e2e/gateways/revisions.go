package gateways

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// tenants is a service with a user and a domain for each name. Each has inputs of its own, which contain the edition.
func tenants(edition string, names ...string) string {
	var inputs, users, domains strings.Builder
	for _, name := range names {
		fmt.Fprintf(&inputs, `
{apiVersion: v1, kind: Secret, metadata: {name: %[1]s}, stringData: {password: %[2]s password of %[1]s}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s}, data: {a.cfg: "matching %[1]s-%[2]s\n  urlmatch *\nexit\n"}}
---
`, name, edition)
		fmt.Fprintf(&users, "\n- {name: %[1]s, passwordSecret: %[1]s, accessLevel: privileged}", name)
		fmt.Fprintf(&domains, "\n- {name: %[1]s, dpApp: {config: [%[1]s]}, certs: [{certType: usrcerts, secret: %[1]s}]}", name)
	}
	return inputs.String() + env.Service("gw", noDrain, "users:"+users.String(),
		"domains:\n- {name: default, dpApp: {config: [management]}}"+domains.String())
}

func revisions(r *Run) {
	const pod, partition, revision = "gw-0", "updateStrategy: {mode: manual, partition: 1}", ".status.updateRevision"
	files := func() string { return r.Shell(pod, "find "+folders+" -type f -exec sha256sum {} + | sort") }
	logIn := func(password string) int {
		status, _ := r.REST(pod, "bob", password, "GET /mgmt/status/default/FirmwareVersion3", "")
		return status
	}
	change := func(manifests string, fields ...string) {
		before := r.Field("statefulset/gw", revision)
		r.Create(manifests, fields...)
		r.Says("dp/gw", "Deployed", "True")
		r.Changes("statefulset/gw", revision, before)
	}
	r.Create(guide.Basics(r.Env)+tenants("first", "ann", "bob", "cy"), partition)
	r.Ready("gw")
	before := files()
	require.Contains(r, before, "usrcerts/ann/password")
	unchanged := func() {
		assert.Equal(r, before, files())
		assert.Equal(r, http.StatusOK, logIn("first password of bob"))
	}
	r.Check("below a partition, after users and domains were inserted, removed, reordered and edited", func() {
		change(tenants("second", "dee", "cy", "bob"), partition)
		r.Delete("secret/ann", "configmap/ann")
		r.restart(pod)
		unchanged()
	})
	r.Check("so has a new pod below the partition", func() {
		r.replace(pod)
		unchanged()
	})
	r.Check("during a pause, and while an input is missing", func() {
		r.Kubectl("annotate", "dp/gw", datapower.PauseRolloutAnnotation+"=true")
		change(tenants("third", "bob", "dee"), "updateStrategy: {mode: automatic}")
		r.Delete("configmap/bob")
		r.Says("dp/gw", "Pending", "True")
		r.restart(pod)
		unchanged()
	})
	r.Check("the change arrives when the rollout goes on", func() {
		uid := r.Field("pod/"+pod, ".metadata.uid")
		r.Create(tenants("third", "bob", "dee"), "updateStrategy: {mode: automatic}")
		r.Kubectl("annotate", "dp/gw", datapower.PauseRolloutAnnotation+"-")
		r.Changes("pod/"+pod, ".metadata.uid", uid)
		r.Becomes("pod/"+pod, podReady, "True")
		assert.Equal(r, http.StatusOK, logIn("third password of bob"))
		assert.NotContains(r, files(), "/ann/")
	})
}

// restart ends a gateway's container, and waits for the next one in the same pod.
func (r *Run) restart(pod string) {
	r.Helper()
	count, err := strconv.Atoi(r.Field("pod/"+pod, restarts))
	require.NoError(r, err)
	// A change of the pod makes the kubelet refresh its volumes, so that an object that changed in place would show.
	r.Kubectl("annotate", "pod/"+pod, "--overwrite", fmt.Sprint("restart=", count))
	_, _ = r.TryKubectl("", "exec", pod, "--", "/bin/sh", "-c", "sleep 1; kill 1") // may die with the container
	r.Becomes("pod/"+pod, "{"+restarts+"} {"+podReady+"}", fmt.Sprint(count+1, " True"))
}
