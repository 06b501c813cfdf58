package datapowerservice_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func TestNoContainerReadsAConfigMap(t *testing.T) {
	for name, c := range inputsOf {
		n := newNamespace(t)
		n.use(c.spec)
		n.write(c.object, allKeys(t, c.object))
		pod := n.templates[n.template()].Spec
		pod.Containers = slices.Concat(pod.Containers, pod.InitContainers)
		var mounted []string
		for _, container := range pod.Containers {
			assert.Empty(t, container.EnvFrom, name)
			for _, mount := range container.VolumeMounts {
				mounted = append(mounted, mount.Name)
			}
		}
		pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool {
			return !slices.Contains(mounted, v.Name)
		})
		refs := revision.NamedBy(nil, &pod)
		require.NotEmpty(t, refs, name)
		for _, ref := range refs {
			assert.Equal(t, revision.Secret, ref.Kind, name)
		}
	}
}

// replacements change the metadata of an object that takes the place of one of a revision.
var replacements = map[string]func(metav1.Object){
	"with the same metadata": func(metav1.Object) {},
	"without metadata":       func(o metav1.Object) { o.SetLabels(nil); o.SetOwnerReferences(nil) },
	"with a finalizer and another owner": func(o metav1.Object) {
		o.SetFinalizers([]string{"example.test/stay"})
		o.SetOwnerReferences([]metav1.OwnerReference{{UID: "other", Controller: new(true)}})
	},
}

// find returns nil for an object that does not exist.
func (n *namespace) find(ref revision.Ref) *unstructured.Unstructured {
	object := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": ref.Kind}}
	if err := n.api.Get(n.Context(), client.ObjectKey{Namespace: "prod", Name: ref.Name}, object); err != nil {
		require.NoError(n, client.IgnoreNotFound(err))
		return nil
	}
	return object
}

// putOther stores other content under the name of an object.
func (n *namespace) putOther(object *unstructured.Unstructured, change func(metav1.Object)) {
	object = object.DeepCopy()
	object.SetUID(uuid.NewUUID())
	object.Object["data"] = map[string]any{"init.sh": "b3RoZXIK"}
	change(object)
	n.put(object)
}

func TestAReplacedObjectOfTheDesiredRevisionIsRestoredAndReported(t *testing.T) {
	for name, change := range replacements {
		n := newNamespace(t)
		require.NoError(t, n.rollOut())
		before := n.stored()
		for ref := range before {
			n.putOther(n.find(ref), change)
			require.NoError(t, n.reconcile(), name)
			assert.Equal(t, before, n.stored(), name)
			assert.Contains(t, fmt.Sprint(n.events), ref.String(), name)
		}
	}
}

// halfUpdated returns a service with one outdated pod, and the objects that only this pod needs.
func halfUpdated(t *testing.T) (*namespace, []revision.Ref) {
	n := newNamespace(t)
	require.NoError(t, n.rollOut())
	n.edit("shop", "second")
	n.replace(1, n.template())
	require.NoError(t, n.reconcile())
	var outdated []revision.Ref
	for ref := range n.started[n.pods[0]] {
		if n.started[n.pods[1]][ref] == nil {
			outdated = append(outdated, ref)
		}
	}
	require.Len(t, outdated, 3)
	return n, outdated
}

func TestANewHashKeyRemovesNothingThatPodsNeed(t *testing.T) {
	n, _ := halfUpdated(t)
	n.write("Secret gw-hash-key", map[string][]byte{"key": []byte("new")})
	n.restart()
	require.NoError(t, n.reconcile())
	for _, name := range n.pods {
		assert.Equal(t, n.started[name], n.mounted(name))
	}
	assert.Empty(t, n.warnings)
}

func TestAnObjectWithoutLabelsOrOwnerStartsAReconcile(t *testing.T) {
	for _, kindName := range []string{revision.Secret, revision.ConfigMap} {
		watches := newNamespace(t).kind.Watches()
		at := slices.IndexFunc(watches, func(w kind.Watch) bool {
			return w.Object.GetObjectKind().GroupVersionKind().Kind == kindName
		})
		require.GreaterOrEqual(t, at, 0, kindName)
		object := &metav1.PartialObjectMetadata{}
		object.Namespace, object.Name = "prod", "gw-rev-rev-0123456789abcdef"
		assert.Equal(t, "[prod/gw-rev]", fmt.Sprint(watches[at].Requests(nil, object)))
		object.Name = "settings"
		assert.Empty(t, watches[at].Requests(nil, object))
	}
}

// The release ef18fa1 stored the scripts in a ConfigMap, and pods keep it until they are replaced.
func TestAReplacedConfigMapOfAnEarlierReleaseIsRemoved(t *testing.T) {
	n := newNamespace(t)
	key, err := datapowerservice.SealKey(t.Context(), n.cr, n.reader)
	require.NoError(t, err)
	packer, data := revision.Packer{Service: "gw", Key: []byte(key)}, map[string][]byte{"init.sh": []byte("true")}
	sealed := func(object revision.Object) metav1.ObjectMeta {
		meta := named(object.Name)
		meta.Labels[apply.OwnerUIDLabel] = "uid-gw"
		meta.OwnerReferences = []metav1.OwnerReference{apply.OwnerOf(n.cr).Reference()}
		meta.Annotations = map[string]string{revision.SealAnnotation: packer.Seal(object)}
		return meta
	}
	scripts, secret := packer.Object(revision.ConfigMap, data), packer.Object(revision.Secret, data)
	n.put(&corev1.ConfigMap{ObjectMeta: sealed(scripts), Immutable: new(true), BinaryData: data})
	n.put(&corev1.Secret{ObjectMeta: sealed(secret), Immutable: new(true), Data: data})
	volume := corev1.Volume{Name: revision.Volume}
	volume.Projected = &corev1.ProjectedVolumeSource{Sources: []corev1.VolumeProjection{
		{ConfigMap: &corev1.ConfigMapProjection{LocalObjectReference: corev1.LocalObjectReference{Name: scripts.Name}}},
		{Secret: &corev1.SecretProjection{LocalObjectReference: corev1.LocalObjectReference{Name: secret.Name}}},
	}}
	n.applyTemplate(corev1.PodTemplateSpec{Spec: corev1.PodSpec{Volumes: []corev1.Volume{volume}}})
	n.replace(0, n.status.UpdateRevision)
	require.NoError(t, n.reconcile())
	require.NotNil(t, n.find(scripts.Ref))

	n.putOther(n.find(scripts.Ref), replacements["without metadata"])
	require.NoError(t, n.reconcile())
	assert.Nil(t, n.find(scripts.Ref))
	assert.NotNil(t, n.find(secret.Ref))
	assert.Contains(t, fmt.Sprint(n.warnings), scripts.String())
}
