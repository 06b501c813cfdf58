// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// withOtherKinds adds a ConfigMap without a hash, a Secret and a Deployment to the overlay prod.
const withOtherKinds = `cat >overlays/prod/kustomization.yaml <<END
resources: [../../shop, helper.yaml]
generatorOptions: {labels: {datapower.ibm.com/import: shop}, disableNameSuffixHash: true}
configMapGenerator: [{name: fixed, literals: [a=b, removed=c]}]
secretGenerator: [{name: fixed, literals: [a=hush-hush]}]
END
cat >overlays/prod/helper.yaml <<END
{apiVersion: apps/v1, kind: Deployment, metadata: {name: helper}, spec: {replicas: 0, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a, env: [{name: OWN, value: a}]}]}}}}
END
`

// appliedState returns the content and the field managers of the objects that the overlay prod has applied.
func (r reader) appliedState() string {
	const ours = `select(.subresource == null and (.manager | startswith("kubectl")))`
	const filter = `.items[] | del(.status, (.metadata | .uid, .resourceVersion, .creationTimestamp, .generation))
		| .metadata.managedFields |= (map(` + ours + ` | del(.time)) | sort_by(.manager))
		| del(.metadata.annotations["deployment.kubernetes.io/revision"])`
	state := r.run(`{ kubectl get -k overlays/prod --show-managed-fields -o json | jq '` + filter + `'
		kubectl get configmaps -l datapower.ibm.com/import -o name; }`)
	return strings.ReplaceAll(state, r.Namespace, "NAMESPACE")
}

// The deploy.sh of 0.7.0 is in projects that users have written, and can take turns with the command.
func TestTheCommandAndTheScriptOfAnEarlierProjectLeaveTheSameObjects(t *testing.T) {
	t.Parallel()
	script, turns := newReader(shared.In(t, "pipeline-script")), newReader(shared.In(t, "pipeline-turns"))
	for _, r := range []reader{script, turns} {
		r.run(withoutGateways + withOtherKinds +
			"cp " + env.File(t, "test/weekly/guides/manual/testdata/deploy-0.7.0.sh") + " shop/deploy.sh; git init -q")
	}
	const byScript = "sh shop/deploy.sh overlays/prod"
	const toServerSide = "sed -i.old s/^server_side=false/server_side=true/ shop/deploy.sh\n"
	const editByHand = `kubectl set env deployment/helper OTHERS=a
		kubectl patch configmap fixed -p '{"data": {"a": "edited"}}'
		`
	for day, step := range []struct{ edit, flags, turn string }{
		{}, {edit: editByHand}, {turn: byScript},
		{edit: toServerSide, flags: "--server-side"},
		{edit: "sed -i.old 's/, removed=c//' overlays/prod/kustomization.yaml\n", flags: "--server-side"},
		{edit: editByHand, flags: "--server-side"}, {turn: byScript},
	} {
		if step.turn == "" {
			step.turn = "kubectl datapower deploy overlays/prod " + step.flags
		}
		script.run(step.edit + commitOn(day+1) + byScript)
		turns.run(step.edit + commitOn(day+1) + step.turn)
		require.Equal(t, script.appliedState(), turns.appliedState(), "deployment %d", day+1)
		head := strings.TrimSpace(turns.run("git rev-parse HEAD"))
		assert.Regexp(t, `^\.\./overlays/prod shop/deploy.sh `+head,
			turns.Field(shopRecord, "{.data.folder} {.data.script} {.data.commit}"))
	}

	t.Log("The commits that the script and the command have recorded both keep their protection.")
	const byCommand = "kubectl datapower deploy overlays/prod --server-side"
	turns.run(commitOn(8) + byScript)
	assert.Contains(t, turns.run("git checkout -q day7; ! "+byCommand+" 2>&1"), "is older")
	assert.Contains(t, turns.run("git checkout -q day6; ! "+byCommand+" 2>&1"), "is older")
	turns.run("git checkout -q day4; " + byScript)
	assert.Contains(t, turns.run("git checkout -q day5; ! "+byCommand+" 2>&1"), "is older")
}

func TestTheSameCommandCompletesAnInterruptedDeployment(t *testing.T) {
	t.Parallel()
	for i, text := range []string{stepPlan, stepApply, " created\n", stepWait, stepRecord, stepPrune, " deleted\n"} {
		t.Run(strings.Trim(text, "] \n"), func(t *testing.T) {
			t.Parallel()
			r := newReader(shared.In(t, fmt.Sprint("pipeline-interrupted-", i)))
			r.Apply(leftOver(oldScripts, "shop") + leftOver(usedScripts, "shop"))
			r.run(withoutGateways + "git init -q; " + commitAll)
			_, err := r.deployWith(deployShop, killAt(text))
			require.Error(t, err)

			r.run("shop/deploy.sh && kubectl diff -k shop")
			assert.Equal(t, strings.TrimSpace(r.run("git rev-parse HEAD")), r.Field(shopRecord, ".data.commit"))
			assert.Nil(t, r.Get("configmap/"+oldScripts))
			assert.Nil(t, r.Get("configmap/"+usedScripts))
		})
	}
}

func TestARefusedSecretStaysOutOfTheOutput(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-secret"))
	r.run(withoutGateways + withOtherKinds + `shop/deploy.sh overlays/prod
		kubectl patch secret fixed -p '{"immutable": true}'
		sed -i.old s/hush-hush/more-hush/ overlays/prod/kustomization.yaml`)
	printed := r.refusal("shop/deploy.sh overlays/prod")
	assert.Contains(t, printed, "field is immutable")
	for _, value := range []string{"hush", "aHVzaC1odXNo", "bW9yZS1odXNo"} {
		assert.NotContains(t, printed, value)
	}

	t.Log("The validation is strict.")
	r.run(`sed -i.old s/more-hush/hush-hush/ overlays/prod/kustomization.yaml
		sed -i.old s/replicas/replikas/ overlays/prod/helper.yaml`)
	assert.Contains(t, r.refusal("shop/deploy.sh overlays/prod"), `unknown field "spec.replikas"`)
}

func TestADeploymentWaitsForASoakButNotForAPerson(t *testing.T) {
	t.Parallel()
	f := startShop(shared.In(t, "pipeline-soak"))
	scripts := func() string { return "configmap/" + f.Field("dp/shop", ".spec.domains[1].dpApp.local[0]") }
	first := scripts()
	service := filepath.Join(f.folder, "shop/datapowerservice.yaml")
	env.EditFile(t, service, "  rolloutGate:\n", "  rolloutGate:\n    autoPromote: false\n")

	printed := f.run(editScript + "git init -q; " + commitAll +
		"\nALLOW_OLDER=true ALLOW_OUTAGE=true shop/deploy.sh 2>&1 || echo code $?")
	approval := "shop/deploy.sh shop --promote --namespace " + f.Namespace
	assert.Contains(t, printed, "\n  "+approval+"\ncode 3")
	assert.NotContains(t, printed, "Error:")
	head := strings.TrimSpace(f.run("git rev-parse HEAD"))
	assert.Regexp(t, "Commit +"+head+"(?s:.*)rollout promote shop -n \\S+ --revision=2\n",
		f.run("kubectl datapower status shop"))
	assert.NotNil(t, f.Get(first))
	assert.Equal(t, "unknown", f.Field(shopRecord, ".data.commit"))

	t.Log("An approval of other files promotes nothing, and scaling is no other change.")
	assert.Contains(t, f.run(editScript+"! "+approval+" 2>&1; git checkout -q ."), "nothing is promoted")
	f.run("kubectl scale dp shop --replicas=2; " + approval)
	assert.Equal(t, "2", f.Field("dp/shop", ".spec.replicas"))
	assert.Nil(t, f.Get(first))
	assert.Equal(t, head, f.Field(shopRecord, ".data.commit"))
	f.run("kubectl scale dp shop --replicas=1")

	env.EditFile(t, service, "autoPromote: false", "soakSeconds: 70")
	assert.Contains(t, f.run(editScript+"shop/deploy.sh --timeout=65s"), "soaking shop-1 since")
}

func TestAHandWrittenFolderThatWasAppliedOnTheServerLosesARemovedField(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-by-hand"))
	const kustomization = `{resources: [service.yaml], labels: [{pairs: {datapower.ibm.com/import: own}}],
		configMapGenerator: [{name: notes, literals: [a=first]}]}`
	require.NoError(t, os.WriteFile(filepath.Join(r.folder, "kustomization.yaml"),
		[]byte(strings.ReplaceAll(kustomization, "\t", " ")), 0o600))
	write := func(spec ...string) {
		service := env.Service("gw", append(spec, "replicas: 0")...)
		require.NoError(t, os.WriteFile(filepath.Join(r.folder, "service.yaml"), []byte(service), 0o600))
	}
	write("env: [{name: REMOVED, value: a}]")
	r.run("kubectl apply --server-side -k .; sed -i s/first/second/ kustomization.yaml")
	write()

	const deploy = "kubectl datapower deploy --strict=false"
	r.run(advisedCommands(r.refusal(deploy))[0])
	commands := advisedCommands(r.refusal(deploy))
	require.Len(t, commands, 1)
	assert.Regexp(t, `configmap "notes-\w+" deleted`, r.run(commands[0]))
	assert.Empty(t, r.Field("dp/gw", ".spec.env"))
}
