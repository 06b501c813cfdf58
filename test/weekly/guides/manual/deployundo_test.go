// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	// withWorkaround writes the project shop with a variable, a second user and a second script.
	withWorkaround = `kubectl datapower init shop --accept-license L-PYHE-KX6R8F; shop/create-secrets.sh; cd shop
		cp datapowerservice.yaml kustomization.yaml ..
		sed -i -e 's/^spec:$/&\n  env: [{name: TRACE, value: all}]/' \
			-e 's/^  users:$/&\n    - {name: eve, accessLevel: privileged, passwordSecret: shop-user-admin}/' \
			datapowerservice.yaml
		echo 'var old;' >domains/shop/scripts/old.js
		sed -i 's|^  - domains/shop/scripts/hello.js|&\n  - domains/shop/scripts/old.js|' kustomization.yaml; cd ..
		`
	withoutWorkaround = "mv datapowerservice.yaml kustomization.yaml shop; rm shop/domains/shop/scripts/old.js\n"
	withFixedNames    = "sed -i '/^generatorOptions:/a\\  disableNameSuffixHash: true' {.,shop}/kustomization.yaml\n"
	undoRelease       = "kubectl datapower rollout undo shop --to-revision=previous --yes\n" +
		"kubectl datapower rollout status shop --timeout=5m\n"
)

func TestTheFilesWinAfterAnUndo(t *testing.T) {
	t.Parallel()
	const plain, onServer = "shop/deploy.sh\n", "shop/deploy.sh --server-side\n"
	for name, c := range map[string]struct{ first, second, afterUndo string }{
		"plain":          {plain, plain, "kubectl apply -k shop"},
		"server":         {onServer, onServer, "kubectl apply --server-side -k shop"},
		"moved":          {plain, onServer, onServer},
		"moves-later":    {plain, plain, onServer},
		"returns-to-old": {plain, onServer, plain},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newReader(shared.In(t, "pipeline-undo-"+name))
			state := func() string {
				return r.Field("dp/shop", "{.spec.env[*].name} {.spec.users[*].name} ") +
					r.Field("configmap/shop-shop-scripts", `.data.old\.js`)
			}
			r.run(withWorkaround + withFixedNames + c.first)
			r.run(withoutWorkaround + c.second)
			asInFiles := state()

			r.run(undoRelease)
			assert.Regexp(t, "TRACE.*eve.*var old", state())
			assert.Regexp(t, `shop +restart .*spec.env, spec.users, shop-shop-scripts/old.js`,
				r.run("kubectl datapower plan -k shop"))
			r.run(c.afterUndo)
			assert.Equal(t, asInFiles, state())
			assert.NotRegexp(t, "TRACE|eve|old", asInFiles)
		})
	}
}

func TestAConfigMapThatAnUndoHasCreatedAgainBelongsToTheProject(t *testing.T) {
	t.Parallel()
	f := startShop(shared.In(t, "pipeline-undo-pruned"))
	first := "configmap/" + f.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")
	f.run("git init -q; " + commitAll + "; git tag day1\n" + commitOn(2) + "shop/deploy.sh")
	assert.Nil(t, f.Get(first))

	f.run(undoRelease)
	assert.Contains(t, f.run("git checkout -q day1; shop/deploy.sh"), "already has the objects of this older commit")
	assert.NotContains(t, f.run("kubectl apply -k shop 2>&1"), "Warning")
	f.run("git checkout -q day2; shop/deploy.sh")
	assert.Nil(t, f.Get(first))
}

func TestADeploymentNamesWhatAPersonHasAddedAndRemovesNothingItself(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-leftovers"))
	r.run(withoutGateways + "shop/deploy.sh --server-side")
	scripts := r.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")
	r.run(`kubectl patch configmap ` + scripts + ` -p '{"data": {"patched.js": "var patched;"}}'
		eve='{name: eve, accessLevel: privileged, passwordSecret: shop-user-admin}'
		KUBE_EDITOR="sed -i 's/^  users:$/&\n  - $eve/'" kubectl edit dp shop`)
	assert.Contains(t, r.run("shop/deploy.sh --server-side"),
		"not removed: "+`spec.users[name="eve"], `+scripts+"/patched.js\n")
	assert.Contains(t, r.Field("dp/shop", ".spec.users[*].name"), "eve")
}
