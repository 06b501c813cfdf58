// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"encoding/base64"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const siteExtras = `
extraInitContainers:
  - name: shipper
    image: example.com/shipper:1
    restartPolicy: Always
    env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: synced, key: token}}}]
    ports: [{containerPort: 2020}]
    volumeMounts: [{name: settings, mountPath: /etc/shipper}]
extraVolumes:
  - {name: settings, configMap: {name: shipper}}
  - {name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}
  - {name: pod, downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}`

// The plugin does not find the chart values of this test, just as it cannot read them for a tenant.
func TestTheSitesSidecarAndItsInputsBelongToTheRevision(t *testing.T) {
	t.Parallel()
	site := withoutOperator.NewSite(t, "extras", 0, siteExtras)
	site.Apply(rollouttest.ConfigMap("shipper", "first"))
	site.Apply(`{apiVersion: v1, kind: Secret, metadata: {name: synced},
  stringData: {token: first, a: of-admin, b: of-second, password-hashed: $1$salt$other}}`)
	s := rollouttest.Create(site.Env, rollouttest.QuickGate, "replicas: 2",
		"extraVolumeMounts: [{name: token, mountPath: /token}]",
		"users: [{name: second, accessLevel: privileged, passwordSecret: synced, passwordKey: b}, "+
			"{name: admin, accessLevel: privileged, passwordSecret: synced, passwordKey: a}]")
	s.Ready("gw")
	good := s.Desired()
	s.Promotes(good)
	copies := inputsOfSidecar(s)
	assert.Equal(t, 2, strings.Count(copies, base64.StdEncoding.EncodeToString([]byte("first"))), copies)
	s.StaysIdle(site.HelmOperator.User, s.Idle(site.HelmOperator.User))

	// The gate finds the object that is down only if the operator can log in.
	s.Rejects(s.Edit("shop", "b.cfg", rollouttest.MissingFile), good, "ObjectsDown", "shop/partner")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Change("secret/synced", `{"stringData":{"token":"second"}}`)
	bad := s.Edit("shipper", "added.conf", "second")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Contains(t, s.Plugin("history gw", 0), "shipper/added.conf")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0")
	s.Becomes("dp/gw", ".status.rolloutState", "Hibernating") // Otherwise the next wait could see the old status.
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Becomes("dp/gw", "{.status.gateways} {.status.rolloutState}", "2/2 Rejected")
	assert.Equal(t, copies, inputsOfSidecar(s))

	s.Rejects(s.Change("secret/synced", `{"stringData":{"token":"first"}}`), good, "ObjectsDown", "shop/partner")
	assert.Contains(t, s.Plugin("undo gw --yes", 0), "ConfigMap shipper")
	s.Plugin("status gw --timeout 3m", 0)
	assert.Equal(t, copies, inputsOfSidecar(s))

	s.Promotes(s.Change("dp/gw", `{"spec":{"rolloutGate":{"timeoutSeconds":120},"extraInitContainers":[],
		"extraVolumes":[{"name":"token","emptyDir":{}}]}}`))
	s.Becomes("pod/gw-0", ".spec.initContainers", "")
	assert.Contains(t, s.Plugin("history gw", 0), "spec.extraInitContainers")
}

// inputsOfSidecar returns the data that the sidecar of the first pod gets through its variable and its volume.
func inputsOfSidecar(s *rollouttest.Service) string {
	s.Helper()
	variable := s.Field("pod/gw-0", ".spec.initContainers[0].env[0].valueFrom.secretKeyRef.name")
	volume := s.Field("pod/gw-0", `.spec.volumes[?(@.name=="settings")].secret.secretName`)
	return s.Kubectl("get", "secret", variable, volume, "--output=jsonpath={.items[*].data}")
}

func TestASidecarCanBeRemovedUnderAnAutoscalerAndAfterARestore(t *testing.T) {
	t.Parallel()
	const metric = ".spec.metrics[0].type"
	site := withoutOperator.NewSite(t, "extras-later", 0)
	s := rollouttest.Create(site.Env, rollouttest.Gated, "podAutoScaling: {method: HPA, hpa: {maxReplicas: 2}}",
		"extraInitContainers: [{name: a, image: a, restartPolicy: Always}]",
		"extraVolumes: [{name: a, configMap: {name: shop}}]")
	s.Ready("gw")
	s.Promotes(s.Desired())

	// A tool that restores a backup becomes a manager of all fields.
	restored := s.There("statefulset/gw")
	restored.SetManagedFields(nil)
	restored.SetResourceVersion("")
	restored.SetAnnotations(nil)
	backup, err := restored.MarshalJSON()
	require.NoError(t, err)
	site.Running.Stop(syscall.SIGKILL)
	s.Apply(string(backup), "--server-side", "--field-manager=velero-server")
	s.Patch("dp/gw", `{"spec":{"commonMetadata":{"labels":{"restored":"true"}}}}`)
	site.Running = s.Start(site.HelmOperator)
	s.Becomes("statefulset/gw", ".metadata.labels.restored", "true")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	s.Patch("dp/gw", `{"spec":{"podAutoScaling":{"hpa":{"maxReplicas":3}},
		"extraInitContainers":null,"extraVolumes":[{"name":"a","emptyDir":{}}]}}`)
	s.Becomes("hpa/gw", ".spec.maxReplicas", "3")
	assert.Equal(t, "ContainerResource", s.Field("hpa/gw", metric), "the gateway still has its sidecar")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	s.Becomes("hpa/gw", metric, "Resource")
	s.Becomes("pod/gw-0", `.spec.volumes[?(@.name=="a")].emptyDir`, "{}")
}
