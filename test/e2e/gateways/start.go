package gateways

import (
	"fmt"
	"net/http"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// folders are those that the init script fills.
const folders = "/opt/ibm/datapower/drouter/config /opt/ibm/datapower/drouter/local " +
	"/opt/ibm/datapower/root/secure/usrcerts /opt/ibm/datapower/root/secure/sharedcerts"

func image(r *Run) {
	const pod = "user-1000"
	for _, user := range []int{1000, 1000650000} { // drouter, and one as OpenShift assigns them
		name := fmt.Sprint("user-", user)
		r.script(name, user, "/bin/sh", "sleep 3600")
		r.Check(fmt.Sprintf("user %d can write the gateway's folders", user), func() {
			assert.Empty(r, r.Shell(name, "for f in /tmp "+folders+"; do mkdir -p $f/probe || echo $f; done"))
		})
	}
	r.Note("digest: %s", r.Field("pod/"+pod, ".status.containerStatuses[0].imageID"))
	r.Check("drouter is user 1000", func() { assert.Equal(r, "1000", r.Shell(pod, "id -u drouter")) })
	r.Check("it has a known start program", func() {
		found := r.Shell(pod,
			"for f in /opt/ibm/datapower/start.sh /start.sh /opt/ibm/datapower/root/drouter; do [ ! -x $f ] || echo $f; done")
		assert.NotEmpty(r, found)
		r.Note("start programs: %s", found)
	})
	for _, need := range []struct{ purpose, programs string }{
		{"every start", "cat cp grep mkdir mktemp mv rm rmdir sed sleep"},
		{"spec.peering", "bash date timeout"},
		{"the watchdog", "curl date"},
	} {
		r.Check("it has the programs for "+need.purpose+": "+need.programs, func() {
			assert.Empty(r, r.Shell(pod, "for p in "+need.programs+"; do command -v $p >/dev/null || echo $p; done"))
		})
	}
	r.Note("programs that have a fallback or are one: %s", r.Shell(pod, "for p in tar gzip getent "+
		"/opt/ibm/datapower/root/node /usr/local/bin/datapower-health-check; do command -v $p || echo no $p; done"))
}

func readme(r *Run) {
	const pod = "gateway-0"
	begin := time.Now()
	r.Create(env.Shown(r, "README.md", "gateway.yaml"))
	r.Ready("gateway")
	r.Note("Ready after %s", time.Since(begin).Round(time.Second))
	r.Check("it is Ready without a restart", func() { assert.Equal(r, "0", r.Field("pod/"+pod, restarts)) })
	r.checkCommands(pod)
	r.Note("peak memory in bytes: %s",
		r.Shell(pod, "cd /sys/fs/cgroup; cat memory.peak || cat memory/memory.max_usage_in_bytes || echo unknown"))
	r.Note("open ports: %s", r.Shell(pod,
		`cat /proc/net/tcp* | while read -r _ own _ state _; do [ "$state" != 0A ] || echo $((0x${own#*:})); done`))
}

func users(r *Run) {
	r.Create(guide.Basics(r.Env) + `
{apiVersion: v1, kind: Secret, metadata: {name: md5}, stringData: {password: password of md5, method: md5}}
---
{apiVersion: v1, kind: Secret, metadata: {name: sha256}, stringData: {password: password of sha256, method: sha256}}
---
{apiVersion: v1, kind: Secret, metadata: {name: grouped}, stringData: {password: password of grouped}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: groups}, data: {a.cfg: "usergroup readers\n  access-policy */*/*?Access=r\nexit\n"}}
---
` + env.Service("gw", noDrain, `
domains: [{name: default, dpApp: {config: [management, groups]}}]
users:
- {name: md5, passwordSecret: md5, accessLevel: privileged}
- {name: sha256, passwordSecret: sha256, accessLevel: privileged}
- {name: grouped, passwordSecret: grouped, accessLevel: group-defined, group: readers}`))
	r.Ready("gw")
	r.checkCommands("gw-0")
	logIn := func(user, password string, want int) func() {
		return func() {
			status, body := r.REST("gw-0", user, password, "GET /mgmt/status/default/FirmwareVersion3", "")
			assert.Equal(r, want, status, body)
		}
	}
	for _, user := range []string{"md5", "sha256", "grouped"} {
		r.Check("user "+user+" logs in without a password change", logIn(user, "password of "+user, http.StatusOK))
	}
	r.Check("another user's password is refused", logIn("sha256", "password of md5", http.StatusUnauthorized))
	r.Check("admin's factory password is refused", logIn("admin", "admin", http.StatusUnauthorized))
}
