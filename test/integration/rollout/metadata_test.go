// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/service/commonmeta"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// sitePolicy requires a label and an annotation on everything that the operator writes into a namespace, and on the
// pods and PVCs that Kubernetes creates. Its arguments are the namespace and the operator's user.
const sitePolicy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %[1]s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    resourceRules:
    - {apiGroups: ["*"], apiVersions: ["*"], resources: ["*"], operations: [CREATE, UPDATE], scope: Namespaced}
  matchConditions:
  - name: ours
    expression: >-
      request.resource.resource in ["pods", "persistentvolumeclaims", "podtemplates"] ||
      (request.userInfo.username == %[2]q && request.resource.resource != "events")
  validations:
  - expression: object.metadata.?labels.owner.hasValue() && object.metadata.?annotations.contact.hasValue()
    message: the site requires an owner and a contact
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %[1]s}
spec: {policyName: %[1]s, validationActions: [Deny]}`

const podMetadata = "labels: {owner: shop}\nannotations: {contact: pods}"

// enforcePolicy returns when the API server enforces [sitePolicy].
func enforcePolicy(e *env.Env) {
	e.Helper()
	e.Apply(fmt.Sprintf(sitePolicy, e.Namespace, env.Operator))
	e.Eventually("the policy is in force", func() bool {
		_, err := e.TryApply("{apiVersion: v1, kind: PodTemplate, metadata: {name: probe}, "+
			"template: {spec: {containers: [{name: a, image: a}]}}}", "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "the site requires")
	})
}

func TestAServiceWithAllFeaturesRunsUnderAPolicyThatRequiresMetadata(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "site-policy")
	enforcePolicy(e)
	since := e.Now()
	s := rollouttest.Create(e, rollouttest.CommonMetadata(`"a"`), podMetadata, rollouttest.QuickGate,
		rollouttest.WithVolume, "replicas: 2", "runAsRoot: true",
		"peering: [{name: rates, domain: default}]", rollouttest.ExposedWeb)
	s.Ready("gw")
	s.AllHave("a")
	assert.Subset(t, slices.Collect(maps.Keys(s.OwnObjects())), []string{
		"secrets/gw-hash-key", "secrets/sh.helm.release.v1.gw.v1", "configmaps/gw-rollout-record",
		"persistentvolumeclaims/storage-data-gw-1", "datapowerrollouts/" + s.Desired(), "ingresses/gw-web",
	})

	good := s.Desired()
	s.Promotes(good)
	// The chart no longer renders the Ingress, but the stable revision keeps it.
	bad := s.MoveListener("moved", 8443, `{"name":"secure","port":443,"targetPort":8443}`, rollouttest.MissingFile)
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	untouched := []string{"pod/gw-0", "pod/gw-1", "statefulset/gw", "ingress/gw-web", "dpr/" + bad}
	before := s.UIDs(untouched...)
	s.Patch("dp/gw", `{"spec":`+rollouttest.CommonMetadata(`"b"`)+`}`)
	s.AllHave("b")
	s.Rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, bad, s.Desired())
	assert.Equal(t, before, s.UIDs(untouched...))

	s.Runs(s.Edit("moved", "a.cfg", config.WebService("web", 8443)))
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0", "pod/gw-1")
	s.Patch("dp/gw", `{"metadata":{"annotations":{"datapower.ibm.com/hibernate":null}},`+
		`"spec":{"podAutoScaling":{"method":"HPA","hpa":{"minReplicas":2,"maxReplicas":3}}}}`)
	s.There("hpa/gw")
	s.Ready("gw")
	s.AllHave("b")
	for _, request := range s.Requests(env.Operator, since) {
		if status := request.ResponseStatus; status != nil {
			assert.NotContains(t, status.Message, "the site requires", request.String())
		}
	}
}

func TestCommonMetadataComesAndGoesWithoutARestart(t *testing.T) {
	s := shared.Start(t, "late-metadata", podMetadata, rollouttest.Gated, rollouttest.WithVolume,
		"replicas: 1", rollouttest.ExposedWeb)
	s.There("dpr/" + s.Desired())
	untouched := []string{"pod/gw-0", "statefulset/gw", "secret/gw-hash-key"}
	before, revision := s.UIDs(untouched...), s.Desired()
	s.Kubectl("label", "secret/gw-hash-key", "pvc/storage-data-gw-0", "backup=daily")
	enforcePolicy(s.Env)
	s.Patch("dp/gw", `{"spec":`+rollouttest.CommonMetadata(`"a"`)+`}`)
	s.AllHave("a")
	s.Says("dp/gw", "Error", "False")

	// No webhook refuses the key here. The last valid metadata stays in force, also for a repair.
	s.Patch("dp/gw", `{"spec":{"commonMetadata":{"labels":{"team":"b","datapower.ibm.com/service":"other"}}}}`)
	s.Says("dp/gw", "Error", "True", "spec.commonMetadata.labels[datapower.ibm.com/service]")
	s.DeleteRecreated("service/gw")
	s.DeleteRecreated("configmap/gw-rollout-record")
	s.AllHave("a")

	s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
	s.Patch("dp/gw", `{"spec":{"commonMetadata":null}}`)
	s.AllHave("")
	s.Says("dp/gw", "Error", "False")
	for name, object := range s.OwnObjects() {
		assert.NotContains(t, object.Labels, commonmeta.Key, name)
	}
	assert.Equal(t, "daily", s.Field("secret/gw-hash-key", ".metadata.labels.backup"))
	assert.Equal(t, "daily", s.Field("pvc/storage-data-gw-0", ".metadata.labels.backup"))
	assert.Equal(t, before, s.UIDs(untouched...))
	assert.Equal(t, revision, s.Desired())
}

func TestALaterVolumeGetsThePresentMetadataAlthoughItsTemplateIsImmutable(t *testing.T) {
	s := shared.Start(t, "old-template", rollouttest.CommonMetadata(`"a"`), rollouttest.WithVolume, "replicas: 1")
	s.Patch("dp/gw", `{"spec":{"commonMetadata":null,"replicas":2}}`)
	s.There("pvc/storage-data-gw-1")
	s.AllHave("")
	assert.Equal(t, "a", s.StatefulSet().Spec.VolumeClaimTemplates[0].Labels["team"])

	// The way of docs/install.md to new templates.
	pod := s.UIDs("pod/gw-0")
	s.DeleteRecreated("statefulset/gw", "--cascade=orphan")
	s.Becomes("statefulset/gw", "{.status.readyReplicas} {.spec.volumeClaimTemplates[0].metadata.labels}", "2 ")
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))
}
