// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sdk_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/e2e/internal/byolm"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/smallrequests"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const templateGuide = "docs/guides/change-a-template.md"

func TestTheCommandsOfOperatorSDK(t *testing.T) {
	w := byolm.New(t)
	smallrequests.Install(w.Env)
	c, has := newClone(w), w.ProvideOLM()
	var removal string
	w.Phase("a base image with Go", c.useBuildah)
	w.Phase("the first commands of the install page lead to a gateway", func() {
		removal = c.install()
		assert.NoDirExists(w, filepath.Join(c.folder, ".cluster"), "no control plane is downloaded")
		w.Kubectl("create", "namespace", byolm.Gateways)
		w.Serve(has.Gateway)
	})
	w.Phase("a chart with a mistake leaves the old replicas", c.deployMistake)
	w.Phase("Change a template", c.changeTemplate)
	w.Phase("Add a kind", c.addKind)
	w.Phase("the printed command removes the operator", func() {
		c.remove(removal)
		w.There(byolm.Definitions[0])
		c.shell("make uninstall CLUSTER=existing")
		w.Eventually("the gateways are gone", func() bool { return len(w.Identities()) == 0 })
	})
	w.Phase("the bundle and the catalogue lead to a gateway", func() {
		c.shell(`export IMAGE_TAG_BASE=$REGISTRY/team/operator VERSION=7.0.0
			make docker-build docker-push
			make bundle bundle-build bundle-push
			make catalog-build catalog-push`)
		w.InstallLifecycleManager(has)
		w.Subscribe(byolm.Everywhere, registry+"/team/operator-catalog:v7.0.0")
		w.Runs(byolm.Everywhere, "7.0.0")
		w.There("crd/portals.datapower.ibm.com")
		w.Serve(has.Gateway)
	})
	w.Phase("the image has its version and its notices", func() { c.checkImage(registry+"/team/operator", "7.0.0") })
	w.Phase("the objects of the test are removed", func() {
		w.Kubectl("delete", "namespace", byolm.Gateways)
		w.Unsubscribe(byolm.Everywhere, "7.0.0")
		c.shell("make uninstall CLUSTER=existing")
		w.Kubectl("delete", "namespace", byolm.Everywhere)
		w.RemoveLifecycleManager(has)
		smallrequests.Remove(w.Env)
	})
}

// deployMistake follows the guide, but forgets the entry in watches.yaml.
func (c *clone) deployMistake() {
	watches := filepath.Join(c.folder, "watches.yaml")
	c.edit(templateGuide)
	env.EditFile(c, watches, "[Role, RoleBinding]", "[RoleBinding]")
	message := c.blocks(templateGuide, "text")[0]
	for command := range strings.Lines(c.blocks(templateGuide, "sh")[0]) {
		if !strings.HasPrefix(command, "kubectl datapower") {
			c.shell(command)
			continue
		}
		output, err := c.tryShell(command)
		assert.Error(c, err, command)
		assert.Contains(c, output, message)
	}

	c.shell("make docker-build docker-push deploy IMG=$REGISTRY/datapower-operator:mistake")
	system, operators := c.At(byolm.Everywhere), "--selector=app.kubernetes.io/name="+byolm.Operator
	for _, container := range []string{"helm-operator", "sidecar"} {
		c.Eventually(container+" names the mistake", func() bool {
			log, _ := system.TryKubectl("", "logs", operators, "--container="+container)
			return strings.Contains(log, strings.TrimSpace(strings.TrimPrefix(message, "Error: ")))
		})
	}
	c.At(byolm.Gateways).Kubectl("scale", "dp/gateway", "--replicas=1")
	c.Running(1)
	system.Becomes("deployment/"+byolm.Operator, "{.status.readyReplicas} {.status.unavailableReplicas}", "2 1")

	c.shell("make deploy IMG=$REGISTRY/datapower-operator:" + c.Version)
	c.Eventually("the failing pod is gone", func() bool {
		return !strings.Contains(system.Kubectl("get", "pods", operators, "--output=jsonpath={..image}"), ":mistake")
	})
	env.EditFile(c, watches, "[RoleBinding]", "[Role, RoleBinding]")
}

func (c *clone) changeTemplate() {
	output := c.shell(strings.Join(c.blocks(templateGuide, "sh"), ""))
	assert.Contains(c, output, "\nkind: Role\n", "helm template prints the object")
	assert.Regexp(c, `gateway +(restart|outage)`, output, "plan predicts the restart")
	s := c.At(byolm.Gateways)
	s.Becomes("role/gateway", ".rules[0].resourceNames[0]", "gateway")
	s.Becomes("pod/gateway-0", ".spec.dnsConfig.options[0].value", "2")
	s.Ready("gateway")
}

// addKind writes files like those of operator-sdk create api, and then follows the maintainers' page.
func (c *clone) addKind() {
	c.shell(`helm create helm-charts/portal
		cp tools/bundle/testdata/portals.yaml config/crd/bases/`)
	for file, lines := range map[string]string{
		"config/crd/kustomization.yaml": "- bases/portals.yaml\n",
		"watches.yaml": "- group: datapower.ibm.com\n  version: v1beta1\n  kind: Portal\n" +
			"  chart: helm-charts/portal\n",
		"config/rbac/role.yaml": "- {apiGroups: [apps], resources: [deployments], verbs: ['*']}\n" +
			"- apiGroups: [datapower.ibm.com]\n  resources: [portals, portals/status, portals/finalizers]\n" +
			"  verbs: [create, delete, get, list, patch, update, watch]\n",
	} {
		const marker = "#+kubebuilder:scaffold:"
		env.EditFile(c, filepath.Join(c.folder, file), marker, lines+marker)
	}
	c.edit("docs/maintainers/common-changes.md")
	c.shell(`make generate
		test -e bundle/manifests/portals.datapower.ibm.com.yaml
		make docker-build docker-push deploy IMG=$REGISTRY/datapower-operator:portal`)
	installation.RolledOut(c.Env)
	// The chart's own image is on the internet, so the Deployment gets no pod.
	c.ApplyIn(byolm.Gateways, env.Manifest("datapower.ibm.com/v1beta1", "Portal", "web", "replicaCount: 0"))
	c.At(byolm.Gateways).Becomes("deployment/web-portal",
		"{.metadata.ownerReferences[0].kind} {.spec.replicas}", "Portal 0")
	c.At(byolm.Gateways).There("service/web-portal")
}

func (c *clone) checkImage(name, version string) {
	system, deployment := c.At(byolm.Everywhere), "deployment/"+byolm.Operator
	require.Equal(c, name+":"+version, system.Field(deployment, ".spec.template.spec.containers[0].image"))
	for _, program := range []string{"helm-operator", "sidecar"} {
		printed := system.Kubectl("exec", deployment, "--container="+program, "--", "/"+program, "--version")
		assert.Contains(c, printed, program+" "+version+" (go")
		assert.Contains(c, system.Kubectl("logs", deployment, "--container="+program), `"version":"`+version+`"`)
	}
	c.shell(`$CONTAINER_TOOL from --pull-never --name operator ` + name + ":" + version + `
		$CONTAINER_TOOL run --volume ~/base/bin/sh:/grep operator /grep -q 'helm.sh/helm/v3@' /THIRD_PARTY_LICENSES`)
}
