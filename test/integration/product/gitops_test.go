//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestAServiceCanBeReplacedAndPruned(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "gitops")
	// Kustomize gives a Secret with another content another name.
	sync := func(manifests string) {
		t.Helper()
		s.Apply(strings.ReplaceAll(manifests, "metadata:\n", "metadata:\n  labels: {from: git}\n"), "--prune", "--selector=from=git",
			"--prune-allowlist=core/v1/Secret", "--prune-allowlist=datapower.ibm.com/v1beta3/DataPowerService")
	}
	secret := func(name string) string {
		return "apiVersion: v1\nkind: Secret\nmetadata:\n  name: " + name + "\nstringData: {password: " + name + "}\n---\n"
	}
	service := func(secret string) string {
		return env.Manifest("datapower.ibm.com/v1beta3", "DataPowerService", "gw",
			"{license: {accept: true, use: nonproduction, license: L-EYGU-PVGRBC}, version: 10.6-lts, replicas: 2}",
			"users: [{name: admin, accessLevel: privileged, passwordSecret: "+secret+"}]")
	}
	sync(secret("admin-7f") + service("admin-7f"))
	s.Ready("gw")
	set := s.Field("statefulset/gw", ".metadata.uid")

	sync(secret("admin-9c") + service("admin-9c"))
	s.Gone("secret/admin-7f")
	s.Ready("gw")
	s.Becomes("dp/gw", ".status.phase", "Running")
	s.Becomes("pod/gw-0", ".spec.volumes[*].projected.sources[*].secret.name", s.Field("pod/gw-1", ".spec.volumes[*].projected.sources[*].secret.name"))

	_, err := s.TryKubectl(strings.Replace(service("admin-9c"), "metadata:\n", "metadata:\n  labels: {from: git}\n", 1), "replace", "--save-config", "--filename=-")
	require.NoError(t, err)
	s.Ready("gw")
	assert.Equal(t, set, s.Field("statefulset/gw", ".metadata.uid"))

	sync(secret("admin-9c"))
	s.Gone("dp/gw", "statefulset/gw", "dpm/gw", "pdb/gw")
}

// restoredKinds are in the order in which Velero restores them.
var restoredKinds = []string{
	"persistentvolumeclaims", "secrets", "configmaps", "serviceaccounts", "pods", "datapowermonitors", "datapowerrollouts", "datapowerservices",
	"poddisruptionbudgets", "services", "statefulsets",
}

// backup returns all objects of a namespace as Velero restores them: with labels and annotations, and without UIDs and status.
func backup(s *env.Env, withOwners bool) []*unstructured.Unstructured {
	s.Helper()
	var saved []*unstructured.Unstructured
	for _, kind := range restoredKinds {
		for name := range strings.FieldsSeq(s.Kubectl("get", kind, "--output=name")) {
			object := s.Get(kind + "/" + name[strings.Index(name, "/")+1:])
			owners := object.GetOwnerReferences()
			metadata := map[string]any{"name": object.GetName(), "namespace": object.GetNamespace()}
			for _, field := range []string{"labels", "annotations"} {
				if value, has, _ := unstructured.NestedMap(object.Object, "metadata", field); has {
					metadata[field] = value
				}
			}
			object.Object["metadata"] = metadata
			delete(object.Object, "status")
			switch object.GetKind() {
			case "Pod":
				unstructured.RemoveNestedField(object.Object, "spec", "nodeName")
			case "PersistentVolumeClaim":
				unstructured.RemoveNestedField(object.Object, "spec", "volumeName")
				object.SetAnnotations(nil)
			case "Service":
				unstructured.RemoveNestedField(object.Object, "spec", "clusterIPs")
				unstructured.RemoveNestedField(object.Object, "spec", "clusterIP")
				require.NoError(s, unstructured.SetNestedField(object.Object, "None", "spec", "clusterIP"))
			}
			if withOwners {
				object.SetOwnerReferences(owners)
			}
			saved = append(saved, object)
		}
	}
	return saved
}

func TestARestoredNamespaceComesBackToLife(t *testing.T) {
	t.Parallel()
	restoreNamespace(t, "restored", false)
}

func TestANamespaceThatIsRestoredWithItsOldOwnerReferencesComesBackToLife(t *testing.T) {
	t.Parallel()
	restoreNamespace(t, "restored-with-owners", true)
}

// restoreNamespace backs a running service up, deletes its namespace, restores the objects and checks the result.
func restoreNamespace(t *testing.T, name string, withOwners bool) {
	s := shared.In(t, name)
	const domains = "domains: [{name: web, settings: {passphrase: {generate: true}}}]"
	s.Apply(env.Service("gw", "replicas: 2", domains, storage))
	s.Ready("gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":2000}}`)
	passphrase := s.Field("secret/gw-web-passphrase", ".data.passphrase")
	saved := backup(s, withOwners)
	s.Delete("namespace/" + name)
	s.Gone("namespace/" + name)
	s.Kubectl("create", "namespace", name)
	for _, object := range saved {
		err := s.Kube.Create(s.Context(), object)
		// The operator was faster, or the garbage collector, which deletes what has the owner of before.
		if !apierrors.IsAlreadyExists(err) && (!apierrors.IsForbidden(err) || object.GetKind() != "Pod") {
			require.NoError(t, err, "%s %s", object.GetKind(), object.GetName())
		}
	}

	s.Ready("gw")
	s.Becomes("dp/gw", ".status.phase", "Running")
	uid := s.Field("dp/gw", ".metadata.uid")
	for _, object := range []string{
		"statefulset/gw", "service/gw-headless", revisionOf(s, "gw-0")[0], "serviceaccount/gw-datapower",
		"pdb/gw", "dpm/gw",
	} {
		s.Becomes(object, "{.metadata.ownerReferences[*].uid}", uid)
	}
	s.Becomes("pvc/storage-goes-gw-0", "{.metadata.ownerReferences[*].uid}", uid)
	if !withOwners {
		assert.Equal(t, passphrase, s.Field("secret/gw-web-passphrase", ".data.passphrase"),
			"what it encrypted can be read")
		assert.Equal(t, "2000", s.Field("dpm/gw", ".spec.lifecycleDebounceMs"))
	}
	foreground := client.PropagationPolicy(metav1.DeletePropagationForeground)
	require.NoError(t, s.Kube.Delete(s.Context(), s.Get("dp/gw"), foreground))
	s.Gone("dp/gw", "statefulset/gw", "dpm/gw", "pdb/gw", "pvc/storage-goes-gw-0")
}
