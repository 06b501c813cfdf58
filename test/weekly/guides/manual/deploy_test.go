// SPDX-License-Identifier: Apache-2.0

//go:build slow

package manual_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	shopRecord = "configmap/shop-deploy-record"
	// withOverlays writes the project shop, and the overlays dev and prod, which change nothing.
	withOverlays = `kubectl datapower init shop --accept-license L-PYHE-KX6R8F
		mkdir -p overlays/dev overlays/prod
		echo 'resources: [../../shop]' | tee overlays/dev/kustomization.yaml >overlays/prod/kustomization.yaml
		`
	// withoutGateways also creates the Secrets of the project shop.
	withoutGateways = withOverlays + `shop/create-secrets.sh
		sed -i.old 's/replicas: 1/replicas: 0/' shop/datapowerservice.yaml
		`
	editScript = "echo '// An edit.' >>shop/domains/shop/scripts/hello.js\n"
	commit     = "git -c user.name=test -c user.email=test@example.com commit -qm test"
	commitAll  = "git add . && " + commit
)

// refusal returns the output of a command that must fail.
func (r reader) refusal(command string) string {
	r.Helper()
	return r.run("! " + command + " 2>&1")
}

// onlyBusyBox returns the beginning of a command that runs a script with kubectl and BusyBox alone, and so without git.
func (r reader) onlyBusyBox() string {
	busybox, err := exec.LookPath("busybox")
	require.NoError(r, err)
	bin := r.TempDir()
	r.run(busybox + " --install -s " + bin)
	for _, program := range []string{r.KubectlPath(), filepath.Join(env.NeedPrograms(r), "kubectl-datapower")} {
		require.NoError(r, os.Symlink(program, filepath.Join(bin, filepath.Base(program))))
	}
	return "PATH=" + bin + " sh "
}

// These names differ from a ConfigMap of the project shop only in Kustomize's hash.
const (
	oldScripts   = "shop-shop-scripts-2222222222"
	otherScripts = "shop-shop-scripts-4444444444"
	lateScripts  = "shop-shop-scripts-5555555555"
	usedScripts  = "shop-shop-scripts-6666666666"
)

func leftOver(name, project string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name +
		", labels: {datapower.ibm.com/import: " + project + "}}}\n---\n"
}

func TestThePipelineRecordsTheCommitAndDeletesOnlyItsOwnUnusedConfigMaps(t *testing.T) {
	t.Parallel()
	dev, prod := newReader(shared.In(t, "pipeline-dev")), shared.In(t, "pipeline-prod")
	dev.Apply(leftOver(oldScripts, "shop"))
	prod.Apply(leftOver(oldScripts, "shop") + leftOver(usedScripts, "shop") + leftOver(otherScripts, "orders") +
		env.Service("other", "replicas: 0\ndomains: [{name: a, dpApp: {local: ["+usedScripts+"]}}]"))
	noOlderVersions := []string{
		"dev-" + oldScripts, "shop-shop-2222222222", "shop-shop-scripts", "shop-shop-scripts-production",
		"shop.shop-scripts-2222222222", "shop-shop-scripts-dev-2222222222",
	}
	for _, name := range noOlderVersions {
		prod.Apply(leftOver(name, "shop"))
	}
	scripts := func() string {
		return prod.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")
	}

	// kubectl's current namespace is dev, but the overlay names prod.
	dev.run(withOverlays + "echo 'namespace: " + prod.Namespace + "' >>overlays/prod/kustomization.yaml\n" +
		"sed -i.old 's/timeoutSeconds: 30/timeoutSeconds: 3/' shop/datapowerservice.yaml\n" +
		"shop/create-secrets.sh -n " + prod.Namespace + "\ngit init -q\n" + commitAll)
	head := strings.TrimSpace(dev.run("git rev-parse HEAD"))
	dev.run("touch notes.txt") // This file is not committed, but belongs to neither the project nor the overlay.
	dev.mustDeployWith("cd overlays/prod; exec dash ../../shop/deploy.sh .",
		at(stepWait, func() { prod.Apply(leftOver(lateScripts, "shop")) }))
	assert.Equal(t, "../overlays/prod "+head, prod.Field(shopRecord, "{.data.folder} {.data.commit}"))
	assert.Nil(t, prod.Get("configmap/"+oldScripts))
	assert.NotNil(t, prod.Get("configmap/"+lateScripts), "Another deployment may be about to use this ConfigMap.")
	first := scripts()

	dev.run(`echo 'session.output.write("wrong");' >shop/domains/shop/scripts/hello.js`)
	assert.Contains(t, dev.refusal("dash shop/deploy.sh overlays/prod"), "RequestFailed")
	rejected := scripts()
	assert.Contains(t, advisedCommands(dev.refusal("dash shop/deploy.sh overlays/prod"))[0], "rollout retry shop")
	assert.NotNil(t, prod.Get("configmap/"+first), "A failed deployment must delete nothing.")
	assert.Equal(t, head, prod.Field(shopRecord, ".data.commit"))

	// The original script needs no rollout. The label imitates somebody else's change after the wait.
	dev.run("git checkout -q shop; touch shop/notes.txt")
	relabel := at(stepRecord, func() { prod.Kubectl("label", "configmap", first, "datapower.ibm.com/import-") })
	assert.Contains(t, dev.mustDeployWith("exec dash shop/deploy.sh overlays/prod/", relabel), "old ConfigMaps stay")
	assert.NotNil(t, prod.Get("configmap/"+rejected))
	assert.Equal(t, head+"-dirty", prod.Field(shopRecord, ".data.commit"))

	printed := dev.run("sed -i.old s/^server_side=false/server_side=true/ shop/deploy.sh\n" +
		dev.onlyBusyBox() + "shop/deploy.sh overlays/prod")
	assert.Contains(t, printed, "Not checked: the repository and the age of the commit")
	assert.Nil(t, prod.Get("configmap/"+rejected))
	assert.Equal(t, "unknown shop/deploy.sh", prod.Field(shopRecord, "{.data.commit} {.data.script}"))
	for _, name := range append(noOlderVersions, first, usedScripts, otherScripts) {
		assert.NotNil(t, prod.Get("configmap/"+name), name)
	}
	assert.NotNil(t, dev.Get("configmap/"+oldScripts))
	assert.Nil(t, dev.Get(shopRecord))
}

func TestThePipelineNoticesAnotherPipeline(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-overlap"))
	r.Apply(leftOver(oldScripts, "shop") + leftOver(usedScripts, "shop") + env.Service("other", "replicas: 0"))
	r.run(withoutGateways + "cp -r shop later; echo '// edited' >>later/domains/shop/scripts/hello.js")

	printed, err := r.deployWith(deployShop, at(stepWait, func() { r.run("kubectl apply -k later") }))
	require.Error(t, err)
	assert.Contains(t, printed, "another change has replaced")
	assert.Empty(t, r.Field(shopRecord, ".data.commit"))
	assert.NotNil(t, r.Get("configmap/"+oldScripts))

	r.mustDeployWith(deployShop, at(" deleted", func() {
		r.Patch("dp/other", `{"spec": {"extraExe": ["`+usedScripts+`"]}}`)
	}))
	assert.Nil(t, r.Get("configmap/"+oldScripts))
	assert.NotNil(t, r.Get("configmap/"+usedScripts), "A service has begun to name this ConfigMap.")

	t.Log("Another deployment begins between the guards and the apply.")
	generation := r.Field("dp/shop", ".metadata.generation")
	r.run(editScript)
	printed, err = r.deployWith(deployShop, at(stepApply, func() {
		r.Patch(shopRecord, `{"data": {"folder": "../overlays/prod"}}`)
	}))
	require.Error(t, err)
	assert.Contains(t, printed, "another deployment of "+r.Namespace+"/shop has begun")
	assert.Equal(t, generation, r.Field("dp/shop", ".metadata.generation"))
}

func TestThePipelineDeletesNothingAfterAnyChangeOfItsObjects(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-changes"))
	r.run(withoutGateways + `cat >>overlays/prod/kustomization.yaml <<END
generatorOptions: {labels: {datapower.ibm.com/import: shop}}
configMapGenerator: [{name: fixed, literals: [a=b], options: {disableNameSuffixHash: true}}]
secretGenerator: [{name: fixed, literals: [a=b], options: {disableNameSuffixHash: true}}]
END
		dash shop/deploy.sh overlays/prod`)
	r.Apply(leftOver(oldScripts, "shop"))
	scripts := "configmap " + r.Field("dp/shop", ".spec.domains[1].dpApp.local[0]")
	for _, change := range []string{
		"patch " + scripts + ` -p '{"data": {"hello.js": "var edited;"}}'`,
		"delete " + scripts,
		`patch configmap fixed -p '{"data": {"a": "edited"}}'`,
		`patch secret fixed -p '{"stringData": {"a": "edited"}}'`,
	} {
		printed := r.mustDeployWith(deployShop+" overlays/prod", at(stepRecord, func() { r.run("kubectl " + change) }))
		assert.Contains(t, printed, "old ConfigMaps stay")
		require.NotNil(t, r.Get("configmap/"+oldScripts), change)
	}
	assert.Contains(t, r.mustDeployWith(deployShop+" overlays/prod", refuseAt(stepPrune)), "old ConfigMaps stay")

	r.run(r.onlyBusyBox() + "shop/deploy.sh overlays/prod")
	assert.Nil(t, r.Get("configmap/"+oldScripts))
}

func TestThePipelineTakesOnlyTheFolderOfItsService(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-folders"))
	r.run(withOverlays + `kubectl datapower init orders --accept-license L-PYHE-KX6R8F
		for project in shop orders; do
			$project/create-secrets.sh
			sed -i.old 's/replicas: 1/replicas: 0/' $project/datapowerservice.yaml
		done`)
	sh := r.onlyBusyBox()

	assert.Contains(t, r.refusal(sh+"shop/deploy.sh orders"), "use the deploy.sh of that folder's project")
	assert.Contains(t, r.refusal(sh+"shop/deploy.sh ''"), "is not a folder")
	r.run(`mkdir both elsewhere; echo 'resources: [../shop, ../orders]' >both/kustomization.yaml
		echo '{resources: [../shop], configMapGenerator: [{name: a, namespace: other}]}' >elsewhere/kustomization.yaml`)
	assert.Contains(t, r.refusal("shop/deploy.sh both"), "builds 2 DataPowerServices")
	assert.Contains(t, r.refusal("shop/deploy.sh elsewhere"), "names the namespace other")
	r.run("touch shop/domains/shop/scripts/unlisted.js")
	assert.Contains(t, r.refusal("shop/deploy.sh"), "the files did not pass")
	assert.Nil(t, r.Get("dp/shop"))
	assert.Nil(t, r.Get(shopRecord))

	r.run(sh + "orders/deploy.sh")
	r.run(sh + "shop/deploy.sh overlays/prod --strict=false; rm shop/domains/shop/scripts/unlisted.js")
	assert.Contains(t, r.refusal(sh+"shop/deploy.sh"), "takes the folder ../overlays/prod, not .\n")

	r.Delete(shopRecord)
	r.run(`mv overlays/dev "overlays/the team's"`)
	const deployTeam = `shop/deploy.sh "overlays/the team's"`
	refusal := r.refusal(sh + deployTeam)
	assert.Contains(t, refusal, "/shop exists, but has no record of its folder")
	assignment := advisedCommands(refusal)
	require.Len(t, assignment, 1)
	r.run(assignment[0] + "\n" + sh + deployTeam)
	assert.Equal(t, ".", r.Field("configmap/orders-deploy-record", ".data.folder"))
}

var advisedCommand = regexp.MustCompile(`(?m)^  \S.*`)

// advisedCommands returns the commands that a refusal of deploy.sh prints.
func advisedCommands(refusal string) []string {
	return advisedCommand.FindAllString(refusal[strings.LastIndex(refusal, "Error: "):], -1)
}

func TestEachCommandOfARefusalLeadsOn(t *testing.T) {
	t.Parallel()
	r := newReader(shared.In(t, "pipeline-refusals"))
	const prod, dev = `"the \"prod\" é"`, "dev"
	r.run(`for folder in ` + prod + " " + dev + `; do
			kubectl datapower init shop --accept-license L-PYHE-KX6R8F -o "$folder"
			sed -i 's/replicas: 1/replicas: 0/' "$folder/datapowerservice.yaml"
		done
		mkdir eu; echo 'resources: [../dev]' >eu/kustomization.yaml; echo one >notes.txt
		dev/create-secrets.sh; git init -q
		` + commitAll)
	record := func() string { return r.Field(shopRecord, "{.data.script} {.data.folder}") }

	r.refusal("dash dev/deploy.sh --dry-run=none")
	r.refusal("dash dev/deploy.sh --cache-dir")
	require.Nil(t, r.Get("dp/shop"), "A wrong flag must change nothing.")

	t.Log("A record of an older script has no path, and gets one.")
	r.run("kubectl create configmap shop-deploy-record --from-literal=folder=.; dash dev/deploy.sh")
	assert.Equal(t, "dev/deploy.sh .", record())

	t.Log("Another project of the same name")
	commands := advisedCommands(r.refusal("dash " + prod + "/deploy.sh"))
	require.Len(t, commands, 2)
	assert.Contains(t, r.run(commands[0]), "Deployed dev to")
	r.run(commands[1] + "\ndash " + prod + "/deploy.sh")
	commands = advisedCommands(r.refusal("dash dev/deploy.sh eu"))
	require.Len(t, commands, 2)
	r.run(commands[1])
	assert.Equal(t, "dev/deploy.sh ../eu", record())

	t.Log("Another folder, for a script without the permission to run")
	commands = advisedCommands(r.refusal("(cd dev; chmod -x deploy.sh; dash deploy.sh)"))
	require.Len(t, commands, 2)
	assert.Contains(t, r.run("cd dev\n"+commands[0]+"\nchmod +x deploy.sh"), "Deployed ../eu to")

	t.Log("A renamed folder, and an edit of a tracked file outside of both folders")
	r.run("git mv eu europe\n" + commitAll + "\necho two >notes.txt")
	commands = advisedCommands(r.refusal("dash dev/deploy.sh europe"))
	require.Len(t, commands, 1)
	assert.Contains(t, r.run(commands[0]+"\ndash dev/deploy.sh europe"), "-dirty")
}

func TestThePipelineDeploysAnIntendedOutageAndSkipsNothingElse(t *testing.T) {
	t.Parallel()
	f := startShop(shared.In(t, "pipeline-outage"))
	service := filepath.Join(f.folder, "shop/datapowerservice.yaml")
	env.EditFile(t, service, "- name: http\n        port: 8080", "- {name: http, port: 80, targetPort: 8080}")
	assert.Contains(t, f.refusal("ALLOW_OUTAGE=yes shop/deploy.sh"), "set it to true or false")

	env.EditFile(t, service, "shop-user-admin", "absent")
	for _, command := range []string{"shop/deploy.sh", "ALLOW_OUTAGE=true shop/deploy.sh"} {
		assert.Contains(t, f.refusal(command), "Correct the cause that the plan names, and deploy again")
	}
	env.EditFile(t, service, "absent", "shop-user-admin")

	commands := advisedCommands(f.refusal(f.onlyBusyBox() + "shop/deploy.sh"))
	require.Len(t, commands, 1)
	assert.Equal(t, "8080", f.Field("service/shop", ".spec.ports[0].port"))
	f.run(commands[0])
	assert.Equal(t, "80", f.Field("service/shop", ".spec.ports[0].port"))
}
