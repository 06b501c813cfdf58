//go:build slow

package helmoperator_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const container = ".spec.template.spec.containers[0]"

func TestWhatPeopleChangeIsPutRight(t *testing.T) {
	t.Parallel()
	s := deploy(t, "drift")
	edit := func(manager, patch string) {
		t.Helper()
		s.Kubectl("patch", "deployment", "app", "--field-manager="+manager, "--patch="+patch)
	}
	uid := s.Field("service/app", ".metadata.uid")
	s.Delete("service/app")
	s.Changes("service/app", ".metadata.uid", uid)

	edit("kubectl-edit", `{"spec":{"template":{"spec":{"containers":[{"name":"main","image":"registry.invalid/rogue:1"}]}}}}`)
	s.Becomes("deployment/app", container+".image", "registry.invalid/demo:1")
	s.Event("app", "DriftCorrected", "changed Deployment app", "spec.template.spec.containers[0].image")

	edit("kubectl-edit", `{"spec":{"template":{"spec":{"hostNetwork":true,"nodeSelector":{"disk":"ssd"},
	  "containers":[{"name":"main","env":[{"name":"ROGUE","value":"1"}]},{"name":"rogue","image":"registry.invalid/rogue:1"}]}}}}`)
	s.Becomes("deployment/app", "{.spec.template.spec.containers[*].name}{.spec.template.spec.containers[*].env[*].name}{.spec.template.spec['hostNetwork','nodeSelector']}", "mainGREETING")
	s.Event("app", "DriftCorrected", `containers[name="rogue"]`, "hostNetwork")

	// Fields of other controllers are left alone, and a restart by kubectl.
	edit("mesh", `{"spec":{"template":{"spec":{"containers":[{"name":"proxy","image":"registry.invalid/mesh:1"}]}}}}`)
	s.Kubectl("rollout", "restart", "deployment/app")
	s.Idle(operator)
	change(s, `{"greeting":"changed"}`)
	d := s.Get("deployment/app")
	assert.Contains(t, env.Field(d, ".spec.template.spec.containers[*].name"), "proxy")
	assert.Contains(t, env.Field(d, ".spec.template.metadata.annotations"), "restartedAt")
	assert.Equal(t, "sh.helm.release.v1.app.v2", records(s), "a repair makes no revision")
}

func TestIgnoredFieldsAreLeftAsTheyAre(t *testing.T) {
	t.Parallel()
	s := deploy(t, "ignored", "replicas: 2")
	s.Kubectl("annotate", "demo/app", "helm.sdk.operatorframework.io/ignore-drift=Deployment:/spec/replicas,Deployment:/spec/template/spec/nodeSelector,"+
		"ConfigMap:/metadata/ownerReferences,ConfigMap:/metadata/labels")
	s.Idle(operator)
	s.Kubectl("patch", "deployment", "app", "--field-manager=kubectl-edit",
		`--patch={"spec":{"replicas":5,"template":{"spec":{"nodeSelector":{"disk":"ssd"},"containers":[{"name":"main","image":"registry.invalid/rogue:1"}]}}}}`)
	s.Becomes("deployment/app", container+".image", "registry.invalid/demo:1")
	change(s, `{"greeting":"changed"}`)
	assert.Equal(t, "5 ssd", s.Field("deployment/app", "{.spec.replicas} {.spec.template.spec.nodeSelector.disk}"))

	// No rule removes the owner.
	s.Patch("configmap/app", `{"metadata":{"ownerReferences":null,"labels":null}}`)
	s.Becomes("configmap/app", ".metadata.ownerReferences[*].uid", s.Field("demo/app", ".metadata.uid"))
}

// The claims of a StatefulSet can't change. The condition says what to do, and the test does that.
func TestAnImmutableFieldChangesOnceTheUserHasDeletedTheObjectAsTheConditionSays(t *testing.T) {
	t.Parallel()
	s := deploy(t, "immutable", "claim: 1Gi")
	uid := s.Field("statefulset/app", ".metadata.uid")
	s.Patch("demo/app", `{"spec":{"claim":"2Gi"}}`)
	s.Says("demo/app", "ReleaseFailed", "True", "apply StatefulSet app: ", // the reason is in the API server's words, which change
		"'kubectl delete statefulsets.apps app --namespace=immutable --cascade=orphan'")
	s.DeleteRecreated("statefulset/app", "--cascade=orphan")
	s.Says("demo/app", "Deployed", "True")
	assert.NotEqual(t, uid, s.Field("statefulset/app", ".metadata.uid"))
	assert.Equal(t, "2Gi", s.Field("statefulset/app", ".spec.volumeClaimTemplates[0].spec.resources.requests.storage"))
}

func TestAHibernatingResourceKeepsNothingButItself(t *testing.T) {
	t.Parallel()
	s := deploy(t, "asleep")
	s.Kubectl("annotate", "demo/app", "datapower.ibm.com/hibernate=true") // the operator's cache may not have its objects yet
	s.Gone("service/app", "configmap/app", "deployment/app", "secret/sh.helm.release.v1.app.v1")
	s.Says("demo/app", "Deployed", "False Hibernated")
	s.Kubectl("annotate", "demo/app", "datapower.ibm.com/hibernate-")
	s.Says("demo/app", "Deployed", "True")
	assert.NotNil(t, s.Get("service/app"))
}

// A restore from a backup also leaves the objects without an owner.
func TestHibernationDeletesObjectsThatHaveLostTheirOwner(t *testing.T) {
	t.Parallel()
	s := deploy(t, "asleep-orphans")
	s.Kubectl("delete", "demo/app", "--cascade=orphan")
	require.NotNil(t, s.Get("deployment/app"))

	asleep := env.Objects(t, demo("app"))[0]
	asleep.SetNamespace(s.Namespace)
	asleep.SetAnnotations(map[string]string{"datapower.ibm.com/hibernate": "true"})
	require.NoError(t, s.Kube.Create(t.Context(), asleep))
	s.Says("demo/app", "Deployed", "False Hibernated")
	s.Gone("service/app", "configmap/app", "deployment/app")
}

func TestAnObjectThatTheUserDeletesAndTheChartDropsLeavesNothingToDo(t *testing.T) {
	t.Parallel()
	s := deploy(t, "dropped", "extra: true")
	s.Kubectl("annotate", "demo/app", "datapower.ibm.com/pause=true")
	s.Idle(operator)
	s.Delete("configmap/app-extra")
	s.Patch("demo/app", `{"spec":{"extra":false}}`)
	s.Kubectl("annotate", "demo/app", "datapower.ibm.com/pause-")
	s.Says("demo/app", "Deployed", "True")
	observed(s, "deployment/app")
	since := s.Idle(operator)
	s.Kubectl("annotate", "demo/app", "touched=1")
	s.StaysIdle(operator, since)
}

// Former versions set finalizers and kept up to ten revisions, large ones in pieces.
func TestWhatAFormerVersionLeftIsTakenOver(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "former")
	for name, annotation := range map[string]string{"runs": "pause", "hibernates": "hibernate"} {
		t.Run(name, func(t *testing.T) {
			s := s.With(t)
			demo := env.Objects(t, demo(name))[0]
			demo.SetNamespace(s.Namespace)
			demo.SetAnnotations(map[string]string{"datapower.ibm.com/" + annotation: "true"})
			demo.SetFinalizers([]string{"helm.sdk.operatorframework.io/uninstall-release", "example.test/other"})
			require.NoError(t, s.Kube.Create(t.Context(), demo))
			s.Becomes("demo/"+name, ".metadata.finalizers[*]", "example.test/other")
			for record, labels := range map[string]string{
				"v1": "owner: helm, status: superseded, version: '1', name: " + name, "v2": "owner: helm, status: deployed, version: '2', name: " + name,
				"v2.p1": "helm.sdk.operatorframework.io/piece-of: sh.helm.release.v1." + name + ".v2",
			} {
				s.Apply("{apiVersion: v1, kind: Secret, metadata: {name: sh.helm.release.v1." + name + "." + record + ", labels: {" + labels + ", " +
					apply.OwnerUIDLabel + ": " + string(demo.GetUID()) + "}, ownerReferences: [{apiVersion: example.test/v1, kind: Demo, controller: true, blockOwnerDeletion: true, name: " + name + ", uid: " + string(demo.GetUID()) + "}]}}")
			}
			left := func() string {
				return s.Kubectl("get", "secrets", "--selector="+apply.OwnerUIDLabel+"="+string(demo.GetUID()), "--output=jsonpath={.items[*].metadata.name}")
			}
			want := ""
			if name == "runs" {
				s.Idle(operator)
				assert.Len(t, left(), len("sh.helm.release.v1.runs.v1 sh.helm.release.v1.runs.v2 sh.helm.release.v1.runs.v2.p1"), "a paused resource is left alone")
				s.Kubectl("annotate", "demo/runs", "datapower.ibm.com/pause-")
				want = "sh.helm.release.v1.runs.v1"
			}
			s.Eventually("only records of the present are left", func() bool { return left() == want })
		})
	}
}

func TestARecordOfADeletedResourceIsReplacedOnceItIsGone(t *testing.T) {
	t.Parallel()
	s := deploy(t, "again")
	const record = "secret/sh.helm.release.v1.app.v1"
	former := s.Field("demo/app", ".metadata.uid")
	s.Patch(record, `{"metadata":{"finalizers":["example.test/late"]}}`)
	s.Delete("demo/app")
	s.Gone("service/app", "configmap/app", "deployment/app")
	s.Apply(demo("app"))
	s.There("service/app")
	s.Idle(operator)
	assert.Equal(t, former, s.Field(record, ".metadata.ownerReferences[*].uid"), "it is not taken over")
	s.Patch(record, `{"metadata":{"finalizers":null}}`)
	s.Becomes(record, ".metadata.ownerReferences[*].uid", s.Field("demo/app", ".metadata.uid"))
	s.Says("demo/app", "Deployed", "True")
}

// The operator and a user create an object of one name at the same time. Their fields differ, so that server-side apply sees no
// conflict between them.
func TestAnObjectThatIsCreatedBetweenCheckAndWriteIsNotTakenOver(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "race")
	owner := apply.Owner{Namespace: s.Namespace, Name: "race", UID: "uid-race"}
	owner.Group, owner.Version, owner.Kind = "example.test", "v1", "Demo"
	writer := apply.Writer{Client: s.Kube, Owner: owner}
	for object, rendered := range map[string]*unstructured.Unstructured{
		"configmap/theirs": {Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "data": map[string]any{"ours": "yes"}}},
		"demo/custom": {Object: map[string]any{
			"apiVersion": "example.test/v1", "kind": "Demo", "spec": map[string]any{"ours": "yes"},
		}},
	} {
		_, name, _ := strings.Cut(object, "/")
		rendered.SetName(name)
		// The label hides the Demo from the running operator, which would otherwise write its status during the test.
		rendered.SetLabels(map[string]string{"ignore": "me"})
		plan, err := writer.Check(t.Context(), rendered, false)
		require.NoError(t, err)
		s.Apply("{apiVersion: " + rendered.GetAPIVersion() + ", kind: " + rendered.GetKind() +
			", metadata: {name: " + name + ", labels: {ignore: me}}}")
		theirs := s.Get(object)
		_, err = writer.Apply(t.Context(), plan)
		assert.True(t, apierrors.IsConflict(err), "%v", err)
		assert.Equal(t, theirs, s.Get(object))

		s.Delete(object)
		change, err := writer.Apply(t.Context(), plan)
		require.NoError(t, err, "it is created once the name is free")
		assert.Equal(t, apply.Created, change.Verb)
	}
}
