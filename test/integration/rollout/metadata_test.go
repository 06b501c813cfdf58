// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"

	"github.com/datapower-operator/datapower-operator/internal/commonmeta"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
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

const (
	podMetadata = "labels: {owner: shop}\nannotations: {contact: pods}"
	withVolume  = "storage: [{type: persistent, path: /data, size: 1Gi}]"
	// contact is text that a template or a YAML parser could change.
	contact = "true\n\n{{ .Values }} <no value>\n"
)

// enforcePolicy returns when the API server enforces [sitePolicy].
func enforcePolicy(e *env.Env) {
	e.Helper()
	e.Apply(fmt.Sprintf(sitePolicy, e.Namespace, operator))
	e.Eventually("the policy is in force", func() bool {
		_, err := e.TryApply("{apiVersion: v1, kind: PodTemplate, metadata: {name: probe}, "+
			"template: {spec: {containers: [{name: a, image: a}]}}}", "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), "the site requires")
	})
}

// commonMetadata returns that field of the spec as JSON. team is a JSON value.
func commonMetadata(team string) string {
	return fmt.Sprintf(`{"commonMetadata":{"labels":{"owner":"shop","team":%[1]s},`+
		`"annotations":{"contact":%[2]q,"team":%[1]s}}}`, team, contact)
}

// ownObjects returns the objects of all kinds in the namespace, by resource and name. It leaves out the test's own
// objects, and those to which Kubernetes gives their metadata.
func (s *service) ownObjects() map[string]metav1.PartialObjectMetadata {
	s.Helper()
	access := rest.CopyConfig(s.Config)
	access.QPS, access.WarningHandler = -1, rest.NoWarnings{}
	served, err := discovery.NewDiscoveryClientForConfigOrDie(access).ServerPreferredNamespacedResources()
	require.NoError(s, err)
	resources, err := discovery.GroupVersionResources(
		discovery.FilteredBy(discovery.SupportsAllVerbs{Verbs: []string{"list"}}, served))
	require.NoError(s, err)
	others := sets.New("events", "pods", "controllerrevisions", "endpoints", "endpointslices", "datapowerservices",
		"serviceaccounts/default", "configmaps/kube-root-ca.crt", "configmaps/management", "configmaps/shop",
		"configmaps/moved", "secrets/gw-admin")
	lister, objects := metadata.NewForConfigOrDie(access), map[string]metav1.PartialObjectMetadata{}
	for resource := range resources {
		for _, object := range s.list(lister, resource) {
			if name := resource.Resource + "/" + object.Name; !others.HasAny(resource.Resource, name) {
				objects[name] = object
			}
		}
	}
	return objects
}

func (s *service) list(lister metadata.Interface, resource schema.GroupVersionResource) []metav1.PartialObjectMetadata {
	s.Helper()
	list, err := lister.Resource(resource).Namespace(s.Namespace).List(s.Context(), metav1.ListOptions{})
	require.NoError(s, err)
	return list.Items
}

// allHave waits until each of [service.ownObjects] has the label and the annotation team with a value. An empty value
// means that no object has them.
func (s *service) allHave(team string) {
	s.Helper()
	s.Until(fmt.Sprintf("all objects have the team %q", team), func() error {
		var errs []error
		for name, o := range s.ownObjects() {
			hasContact := team == "" || o.Annotations["contact"] == contact
			if o.Labels["team"] != team || o.Annotations["team"] != team || !hasContact {
				errs = append(errs, fmt.Errorf("%s has %v and %v", name, o.Labels, o.Annotations))
			}
		}
		return errors.Join(errs...)
	})
}

func TestAServiceWithAllFeaturesRunsUnderAPolicyThatRequiresMetadata(t *testing.T) {
	t.Parallel()
	e := shared.In(t, "site-policy")
	enforcePolicy(e)
	since := e.Now()
	s := create(e, commonMetadata(`"a"`), podMetadata, quickGate, withVolume, "replicas: 2", "runAsRoot: true",
		"peering: [{name: rates, domain: default}]", exposedWeb)
	s.Ready("gw")
	s.allHave("a")
	assert.Subset(t, slices.Collect(maps.Keys(s.ownObjects())), []string{
		"secrets/gw-hash-key", "secrets/sh.helm.release.v1.gw.v1", "configmaps/gw-rollout-record",
		"persistentvolumeclaims/storage-data-gw-1", "datapowerrollouts/" + s.desired(), "ingresses/gw-web",
	})

	good := s.desired()
	s.promotes(good)
	// The chart no longer renders the Ingress, but the stable revision keeps it.
	bad := s.moveListener("moved", 8443, `{"name":"secure","port":443,"targetPort":8443}`, missingFile)
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	untouched := []string{"pod/gw-0", "pod/gw-1", "statefulset/gw", "ingress/gw-web", "dpr/" + bad}
	before := s.uids(untouched...)
	s.Patch("dp/gw", `{"spec":`+commonMetadata(`"b"`)+`}`)
	s.allHave("b")
	s.rejects(bad, good, "ObjectsDown", "shop/partner")
	assert.Equal(t, bad, s.desired())
	assert.Equal(t, before, s.uids(untouched...))

	s.runs(s.edit("moved", "a.cfg", config.WebService("web", 8443)))
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("statefulset/gw", "pod/gw-0", "pod/gw-1")
	s.Patch("dp/gw", `{"metadata":{"annotations":{"datapower.ibm.com/hibernate":null}},`+
		`"spec":{"podAutoScaling":{"method":"HPA","hpa":{"minReplicas":2,"maxReplicas":3}}}}`)
	s.There("hpa/gw")
	s.Ready("gw")
	s.allHave("b")
	for _, request := range s.Requests(operator, since) {
		if status := request.ResponseStatus; status != nil {
			assert.NotContains(t, status.Message, "the site requires", request.String())
		}
	}
}

func TestCommonMetadataComesAndGoesWithoutARestart(t *testing.T) {
	s := start(t, "late-metadata", podMetadata, gated, withVolume, "replicas: 1", exposedWeb)
	s.There("dpr/" + s.desired())
	untouched := []string{"pod/gw-0", "statefulset/gw", "secret/gw-hash-key"}
	before, revision := s.uids(untouched...), s.desired()
	s.Kubectl("label", "secret/gw-hash-key", "pvc/storage-data-gw-0", "backup=daily")
	enforcePolicy(s.Env)
	s.Patch("dp/gw", `{"spec":`+commonMetadata(`"a"`)+`}`)
	s.allHave("a")
	s.Says("dp/gw", "Error", "False")

	// No webhook refuses the key here. The last valid metadata stays in force, also for a repair.
	s.Patch("dp/gw", `{"spec":{"commonMetadata":{"labels":{"team":"b","datapower.ibm.com/service":"other"}}}}`)
	s.Says("dp/gw", "Error", "True", "spec.commonMetadata.labels[datapower.ibm.com/service]")
	s.DeleteRecreated("service/gw")
	s.DeleteRecreated("configmap/gw-rollout-record")
	s.allHave("a")

	s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
	s.Patch("dp/gw", `{"spec":{"commonMetadata":null}}`)
	s.allHave("")
	s.Says("dp/gw", "Error", "False")
	for name, object := range s.ownObjects() {
		assert.NotContains(t, object.Labels, commonmeta.Key, name)
	}
	assert.Equal(t, "daily", s.Field("secret/gw-hash-key", ".metadata.labels.backup"))
	assert.Equal(t, "daily", s.Field("pvc/storage-data-gw-0", ".metadata.labels.backup"))
	assert.Equal(t, before, s.uids(untouched...))
	assert.Equal(t, revision, s.desired())
}

func TestALaterVolumeGetsThePresentMetadataAlthoughItsTemplateIsImmutable(t *testing.T) {
	s := start(t, "old-template", commonMetadata(`"a"`), withVolume, "replicas: 1")
	s.Patch("dp/gw", `{"spec":{"commonMetadata":null,"replicas":2}}`)
	s.There("pvc/storage-data-gw-1")
	s.allHave("")
	assert.Equal(t, "a", s.statefulSet().Spec.VolumeClaimTemplates[0].Labels["team"])

	// The way of docs/install.md to new templates.
	pod := s.uids("pod/gw-0")
	s.DeleteRecreated("statefulset/gw", "--cascade=orphan")
	s.Becomes("statefulset/gw", "{.status.readyReplicas} {.spec.volumeClaimTemplates[0].metadata.labels}", "2 ")
	assert.Equal(t, pod, s.uids("pod/gw-0"))
}
