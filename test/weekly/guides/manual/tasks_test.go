// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

const teamGuide = "docs/guides/onboard-a-team.md"

// newFollower returns a follower for single sections. It does not watch for outages.
func newFollower(e *env.Env, exports string) *follower {
	e.Patience = 5 * time.Minute // A block of commands can contain a whole rollout.
	return &follower{reader: newReader(e), exports: exports}
}

// followSections follows the named sections of a page.
func (f *follower) followSections(path string, headings ...string) {
	sections := guide.Sections(f, path)
	for _, heading := range headings {
		i := slices.IndexFunc(sections, func(s guide.Section) bool { return s.Heading == heading })
		require.NotEqual(f, -1, i, "%s has no section %q", path, heading)
		f.followSection(sections[i], nil)
	}
}

// startShop deploys the tutorial's first project, which has no overlay yet.
func startShop(e *env.Env) *follower {
	f := newFollower(e, "export OVERLAY=shop\n")
	f.run("kubectl datapower init shop --accept-license L-PYHE-KX6R8F; shop/create-secrets.sh; shop/deploy.sh")
	return f
}

func TestEachAPIOfOnePortGetsItsOwnRequests(t *testing.T) {
	t.Parallel()
	f := startShop(shared.In(t, "several-apis"))
	f.followSections(secondPart, "Add a backend")
	f.followSections("docs/guides/several-apis.md", "Add the APIs")

	printed := f.run(`kubectl port-forward service/shop 8080 >/dev/null &
		for path in stock/17 'orders/17?all=true' other; do
			curl -s --retry 5 --retry-connrefused "http://localhost:8080/$path"
		done`)
	assert.Equal(t, `{"stock":12}{"hello":"orders"}{"hello":"shop"}`, printed)

	t.Log("The backend's error reaches the client, and fails the guide's request although the body has the text.")
	f.save("orders/domains/orders/scripts/hello.js", `if (require("service-metadata").URI === "/orders/17") {
		require("header-metadata").response.statusCode = 404;
	}
	session.output.write({"hello": "orders"});`)
	f.run("orders/deploy.sh")
	assert.Regexp(t, `to-orders +404 `, f.refusal("kubectl datapower test shop"))
}

func TestARenamedDomainKeepsItsPassphrase(t *testing.T) {
	t.Parallel()
	f := startShop(shared.In(t, "renamed-domain"))
	f.Says("dp/shop", "Warning", "False") // The fleet's gateways have built-in objects that are down.
	f.followSections("docs/guides/domains-and-certificates.md", "Add a domain")
	const secret = "secret/shop-partners-passphrase"
	passphrase := f.Field(secret, ".data.passphrase")
	require.NotEmpty(t, passphrase)

	f.followSections("docs/guides/domains-and-certificates.md", "Rename a domain")
	assert.Equal(t, passphrase, f.Field(secret, ".data.passphrase"))
	assert.NotContains(t, f.Field("dp/shop", ".status.generated"), "passphrase")
	assert.NotNil(t, fleet.Instance(f.Namespace, "shop-0").Config().Domain("suppliers"))
	f.Says("dp/shop", "Warning", "False")
}

func TestAnOnboardedPipelineDeploysWithinItsRoleAndQuota(t *testing.T) {
	t.Parallel()
	admin := newFollower(shared.With(t).At("payments"), "export ENTITLEMENT_KEY=any\n")
	require.NoError(t, os.Symlink(env.File(t, "config"), filepath.Join(admin.folder, "config")))
	admin.Kubectl("apply", "--filename="+env.File(t, "config/rbac/users.yaml")) // An installation has these roles.
	admin.InstallGatewayAPI("httproutes", "tlsroutes")
	admin.followSections(teamGuide, "Create the namespace", "Give the pipeline its credentials")

	member := admin.reader
	member.kubeconfig = admin.KubeconfigFor("member", "payments")
	admin.Until("the role edit covers services", func() error {
		_, err := admin.TryKubectl("", "get", "datapowerservices", "--as=member", "--as-group=payments")
		return err
	})
	member.run(admin.exports + guide.FirstBlock(t, teamGuide, "Write the project"))
	member.run("git init -q; git add pay; " + commit)

	const job = "KUBECONFIG=pipeline.kubeconfig pay/deploy.sh"
	runAllowed := func(commands string) string {
		printed := admin.run("exec 2>&1\n" + commands)
		t.Log(printed)
		for _, sign := range []string{"forbidden", "may not", "Not checked", "Assumed"} {
			require.NotContains(t, printed, sign, "The Role or the quota is too small.")
		}
		return printed
	}
	runAllowed(job)

	t.Log("A change with an extra pod fits the quota, and the pipeline deletes the old ConfigMap.")
	admin.save("pay/domains/pay/scripts/hello.js", `session.output.write({"hello": "again"});`)
	service := filepath.Join(admin.folder, "pay/datapowerservice.yaml")
	env.EditFile(t, service, "  replicas: 3\n", "  replicas: 3\n  updateStrategy: {mode: automatic, maxSurge: 1}\n")
	printed := runAllowed(job)
	assert.Contains(t, printed, "extra pod, gate")
	assert.Regexp(t, `configmap "pay-pay-scripts-\w+" deleted`, printed)

	releaseWithThePipeline(admin, member)

	t.Log("The Role covers an Ingress and an autoscaler. A route needs the further rule.")
	const plan = "KUBECONFIG=pipeline.kubeconfig kubectl datapower plan -k pay --fail-on outage"
	const ingress = "ingress: {host: pay.example.com}"
	env.EditFile(t, service, "maxSurge: 1}\n", "maxSurge: 0}\n  podAutoScaling: {method: HPA, hpa: {maxReplicas: 4}}\n")
	env.EditFile(t, service, "- name: http\n", "- name: http\n        "+ingress+"\n")
	runAllowed(plan)
	env.EditFile(t, service, ingress, "route: {parentRefs: [{name: public}]}")
	assert.Contains(t, admin.refusal(plan), "httproutes")
	admin.followSections(teamGuide, "Allow further kinds")
	runAllowed(plan)

	t.Log("The pipeline sees an outage before it applies the change.")
	env.EditFile(t, service, "8080", "8081")
	env.EditFile(t, filepath.Join(admin.folder, "pay/domains/pay/pay.cfg"), "8080", "8081")
	assert.Contains(t, admin.refusal("KUBECONFIG=pipeline.kubeconfig pay/deploy.sh"), "closes port 8080")
	assert.Contains(t, admin.refusal("KUBECONFIG=pipeline.kubeconfig kubectl get configmaps -n default"), "Forbidden")
}
