// SPDX-License-Identifier: Apache-2.0

package move

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

var now = time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)

// scene is a move that a test changes.
type scene struct {
	*testing.T
	service *v1beta3.DataPowerService
	old     foreign.Gateways
	next    Successor
	objects []client.Object
}

// harmlessMove returns the move of two ready gateways with a volume, to the same pods.
func harmlessMove(t *testing.T) *scene {
	t.Helper()
	s := &scene{T: t, service: &v1beta3.DataPowerService{Namespace: "shop", Name: "gw", UID: "service"}}
	s.edit("spec: {version: lts, license: {license: L-1}, storage: [{type: persistent, path: /data}]}")
	s.old.Set = &appsv1.StatefulSet{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(`
metadata: {name: gw, namespace: shop}
spec:
  replicas: 2
  serviceName: gw-all
  template:
    metadata: {annotations: {productID: a1}, labels: {app.kubernetes.io/version: 10.6.0.11}}
    spec: {containers: [{name: datapower, image: "ibm/dp:10.6.0.11", volumeMounts: [{name: old, mountPath: /data}]}]}
  volumeClaimTemplates: [{metadata: {name: old}}]
status: {updateRevision: first}`), s.old.Set))
	catalogue, err := config.ParseCatalogue([]byte(`catalogue: {channels: {lts: {version: 10.6.0.11}},
  versions: {10.6.0.11: {licenses: [L-1]}, 10.6.0.0: {licenses: [L-0]}, 10.6.0.9sr1: {}}}`))
	require.NoError(t, err)
	s.next = Successor{Set: *s.old.Set.DeepCopy(), Catalogue: catalogue, Now: now}
	s.next.Set.Spec.ServiceName = "gw-headless"
	s.objects = []client.Object{&corev1.PersistentVolumeClaim{Namespace: "shop", Name: "old-gw-0"}}
	s.startPods()
	return s
}

func (s *scene) startPods() {
	s.old.Pods = nil
	started := metav1.NewTime(now.Add(-time.Hour))
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: started}}
	for ordinal := range *s.old.Set.Spec.Replicas {
		pod := successor.PodOf(s.old.Set, ordinal)
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "datapower", State: running}}
		s.old.Pods = append(s.old.Pods, *pod)
	}
}

func (s *scene) edit(service string) {
	require.NoError(s, yaml.UnmarshalStrict([]byte(service), s.service))
}

func (s *scene) object(text string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	require.NoError(s, yaml.Unmarshal([]byte(text), object))
	object.SetNamespace("shop")
	return object
}

func (s *scene) put(text string) { s.objects = append(s.objects, s.object(text)) }

// runs gives the old gateways an image and a version label.
func (s *scene) runs(image, label string) {
	s.old.Set.Spec.Template.Spec.Containers[0].Image = image
	s.old.Set.Spec.Template.Labels[datapower.VersionLabel] = label
	s.startPods()
}

func (s *scene) hasFile(key string, data []byte) {
	s.edit("spec: {domains: [{name: shop, dpApp: {local: [files]}}]}")
	files := &corev1.ConfigMap{Namespace: "shop", Name: "files", BinaryData: map[string][]byte{key: data}}
	s.objects = append(s.objects, files)
}

func (s *scene) hasAutoscaler(kind, version, field, name string) {
	const autoscaler = "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s: {kind: StatefulSet, name: gw}}}"
	s.next.Rendered = append(s.next.Rendered, s.object(fmt.Sprintf(autoscaler, version, kind, "gw", field)))
	s.put(fmt.Sprintf(autoscaler, version, kind, name, field))
}

func (s *scene) hasCertificate(expiry time.Duration) {
	s.next.Revision.Certificates = []certificate.Use{{URL: "cert:///a.pem", NotAfter: now.Add(expiry).Unix()}}
}

func (s *scene) hasEphemeralClass(old string) {
	s.edit("spec: {storage: [{type: persistent, path: /data}, {type: ephemeral, path: /tmp, class: fast}]}")
	template := &corev1.PersistentVolumeClaimTemplate{Spec: corev1.PersistentVolumeClaimSpec{StorageClassName: &old}}
	pod := &s.old.Pods[0].Spec
	source := &corev1.EphemeralVolumeSource{VolumeClaimTemplate: template}
	pod.Volumes = append(pod.Volumes, corev1.Volume{Ephemeral: source})
}

func (s *scene) compare() Result {
	cluster := fake.NewClientBuilder().WithObjects(s.objects...).Build()
	m, err := Prepare(s.Context(), cluster, s.service, s.old)
	require.NoError(s, err)
	s.next.Inputs = references.NewReader(cluster, cluster)
	result, err := m.Compare(s.Context(), s.next)
	require.NoError(s, err)
	return result
}

func mountOf(pod *corev1.Pod) *corev1.VolumeMount { return &pod.Spec.Containers[0].VolumeMounts[0] }

// packedExport returns an archive of local: that has a ZIP file with some text.
func packedExport(t *testing.T, text string) []byte {
	t.Helper()
	var export bytes.Buffer
	writer := zip.NewWriter(&export)
	file, err := writer.Create("export.xml")
	require.NoError(t, err)
	_, err = file.Write([]byte(text))
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	packed, err := archive.Write([]archive.File{{Path: "export.zip", Data: export.Bytes()}})
	require.NoError(t, err)
	return packed
}

type loss struct {
	change func(*scene)
	// says is a part of the cause or of the remedy.
	says         string
	isAcceptable bool
}

func assertObstacles(t *testing.T, losses map[string]loss) {
	t.Helper()
	for name, test := range losses {
		t.Run(name, func(t *testing.T) {
			s := harmlessMove(t)
			test.change(s)
			obstacles := s.compare().Obstacles
			require.Len(t, obstacles, 1)
			assert.Contains(t, obstacles[0].Cause+"\n"+obstacles[0].Remedy, test.says)
			assert.NotEmpty(t, obstacles[0].Remedy)
			assert.Equal(t, test.isAcceptable, obstacles[0].ID != "")
		})
	}
}

func TestEachLossOfAMoveIsAnObstacle(t *testing.T) {
	assertObstacles(t, map[string]loss{
		"metering": {
			func(s *scene) { s.next.Set.Spec.Template.Annotations = nil }, "annotations productID", false,
		},
		"a peering":      {func(s *scene) { s.next.LacksMonitoring = true }, "peering that is not monitored", false},
		"an unready pod": {func(s *scene) { s.old.Pods[0].Status.Conditions = nil }, "only 1 of 2", false},
		"a missing pod":  {func(s *scene) { s.old.Pods = s.old.Pods[1:] }, "only 1 of 2", false},
		"a terminating pod": {
			func(s *scene) { s.old.Pods[0].DeletionTimestamp = &metav1.Time{} }, "only 1 of 2", false,
		},
		"fewer replicas": {
			func(s *scene) { s.next.Set.Spec.Replicas = new(int32(1)) }, "gw-1 would be scaled away", false,
		},
		"FIPS": {
			func(s *scene) { s.service.Spec.CryptoMode = v1beta3.CryptoModeFIPS }, "FIPS mode", false,
		},
		"a user's pod": {
			func(s *scene) { s.old.Pods[0].Labels = nil }, "pod gw-0 has the name of a gateway", false,
		},
		"a read-only root": {
			func(s *scene) { s.edit("spec: {readOnlyRootFilesystem: true}") }, `Filesystem":false`, false,
		},
		"a second HPA": {func(s *scene) {
			s.hasAutoscaler("HorizontalPodAutoscaler", "autoscaling/v2", "scaleTargetRef", "old")
		}, "kubectl delete horizontalpodautoscaler old -n shop", false},
		"a second VPA": {func(s *scene) {
			s.hasAutoscaler("VerticalPodAutoscaler", "autoscaling.k8s.io/v1", "targetRef", "old")
		}, "kubectl delete verticalpodautoscaler old -n shop", false},
		"a mistake": {func(s *scene) {
			s.next.Revision.Mistakes = []rolloutrecord.Mistake{{ID: "a", Place: "here", Message: "wrong"}}
		}, "here: wrong", true},
		"a certificate that has expired since": {
			func(s *scene) { s.hasCertificate(-time.Minute) }, "cert:///a.pem", true,
		},
	})
}

func TestEachVolumeThatCannotBeKeptIsAnObstacle(t *testing.T) {
	assertObstacles(t, map[string]loss{
		"another claim name": {func(s *scene) {
			s.old.Pods[1].Spec.Volumes[0].PersistentVolumeClaim.ClaimName = "data"
		}, "pod gw-1 differ: it has data as volume old at /data, and", false},
		"a subPath":     {func(s *scene) { mountOf(&s.old.Pods[0]).SubPath = "a" }, "with the subPath a", false},
		"another path":  {func(s *scene) { mountOf(&s.old.Pods[0]).MountPath = "/b" }, "as volume old at /b", false},
		"a volume less": {func(s *scene) { s.next.Set.Spec.VolumeClaimTemplates = nil }, "would have none", false},
		"a volume more": {func(s *scene) { s.old.Pods[0].Spec.Volumes = nil }, "it has none", false},
		"a PVC of a stopped service": {func(s *scene) {
			s.old.Pods, s.old.Set.Spec.Replicas, s.next.Set.Spec.VolumeClaimTemplates = nil, new(int32(0)), nil
		}, "pod gw-0 differ", false},
		"a PVC of a hibernated service": {func(s *scene) {
			s.old = foreign.Gateways{}
			s.objects = []client.Object{&corev1.PersistentVolumeClaim{Namespace: "shop", Name: "a-gw-0"}}
		}, "kubectl label pvc a-gw-0 -n shop datapower.ibm.com/storage=gw.", true},
		"a class of ephemeral storage": {
			func(s *scene) { s.hasEphemeralClass("fast") }, "/spec/storage/1/class", false,
		},
	})
}

func TestOtherFirmwareIsAnObstacleWhoseRemedyPinsAsLittleAsPossible(t *testing.T) {
	const digest = "ibm/dp@sha256:1"
	runs := func(image, label string) func(*scene) { return func(s *scene) { s.runs(image, label) } }
	assertObstacles(t, map[string]loss{
		"an older version":       {runs("ibm/dp:10.6.0.3", ""), `{"spec":{"version":"10.6.0.3"}}`, false},
		"a newer one, by digest": {runs(digest, "10.6.0.12"), `{"spec":{"version":"10.6.0.12"}}`, false},
		"a known refresh":        {runs(digest, "10.6.0.9sr1"), `{"spec":{"version":"10.6.0.9sr1"}}`, false},
		"an unknown refresh": {
			runs(digest, "10.6.0.3sr1"), `{"image":"` + digest + `","version":"10.6.0.3sr1"}`, false,
		},
		"another licence":    {runs(digest, "10.6.0.0"), `{"image":"` + digest + `"}`, false},
		"an unknown version": {runs(digest, ""), `{"image":"` + digest + `"}`, false},
		"a special build":    {runs("ibm/dp:10.6.0.11em5", "10.6.0.11"), `{"image":"ibm/dp:10.6.0.11em5"}`, false},
		"another repository": {runs("mirror:5000/dp", "10.6.0.11"), `{"image":"mirror:5000/dp","version"`, false},
		"a mirror, after the old StatefulSet is gone": {func(s *scene) {
			s.runs("mirror/dp:10.6.0.11", "10.6.0.11")
			s.old.Set = nil
		}, "the repository from mirror/dp to ibm/dp", false},
		"the version in the status": {func(s *scene) {
			s.old = foreign.Gateways{}
			s.objects = nil
			s.edit("status: {versions: {reconciled: 10.6.0.3}}")
		}, `{"spec":{"version":"10.6.0.3"}}`, false},
		"an edit of spec.image": {func(s *scene) {
			s.service.Spec.Image = "ibm/dp:latest"
			s.next.Set.Spec.Template.Spec.Containers[0].Image = "ibm/dp:latest"
		}, `{"image":"ibm/dp:10.6.0.11"`, false},
		"a template that no pod runs": {func(s *scene) {
			template := s.old.Set.Spec.Template.DeepCopy()
			s.runs("ibm/dp:10.6.0.3", "10.6.0.3")
			s.old.Set.Spec.Template, s.old.Set.Status.UpdateRevision = *template, "second"
		}, `{"spec":{"version":"10.6.0.3"}}`, false},
	})
}

func TestEachUseOfAnEndingDNSNameIsAnObstacleWithItsPlace(t *testing.T) {
	utf16 := "\xff\xfe" + strings.Join(strings.Split("gw-0.gw-all", ""), "\x00") + "\x00"
	assertObstacles(t, map[string]loss{
		"a file":     {func(s *scene) { s.hasFile("a.js", []byte("\ngw-0.gw-all")) }, "files, key a.js, line 2:", true},
		"in UTF-16":  {func(s *scene) { s.hasFile("a.xml", []byte(utf16)) }, "key a.xml, line 1:", true},
		"a command":  {func(s *scene) { s.edit("spec: {initCmds: [ping gw-$i.gw-all]}") }, "spec.initCmds[0]", true},
		"a variable": {func(s *scene) { s.edit("spec: {env: [{name: A, value: gw-1.gw-all}]}") }, "spec.env[0]", true},
		"an archive": {func(s *scene) {
			s.hasFile("local.tgz", packedExport(s.T, "<Peer>gw-1.gw-all</Peer>"))
		}, `file "export.zip", file "export.xml", line 1:`, true},
	})
	for subdomain, texts := range map[string]map[string]bool{
		"gw-all": {
			"GW-0.GW-ALL.shop.svc": true, "$(hostname).gw-all": true, `"gw-" + i + ".gw-all"`: true,
			"gw-${i}.$DOMAIN":        true,
			"getent ahostsv4 gw-all": false, "https://gw-all.shop.svc": false, "a.gw-allowed": false, "gw-0.log": false,
		},
		"gw": {
			"gw-2.gw:16380": true, "${HOSTNAME}.gw.shop": true, "gw-%d.gw": true, `pod + ".gw"`: true,
			"api.gw.example.com": false, "config.gw": false, "gw-0.gw-headless": false,
		},
	} {
		for text, isName := range texts {
			assert.Equal(t, isName, podNames("gw", subdomain).MatchString(text), text)
		}
	}
}

func TestAMoveThatLosesNothingHasNoObstacle(t *testing.T) {
	for name, change := range map[string]func(*scene){
		"the same pods": func(*scene) {},
		"more replicas": func(s *scene) { s.next.Set.Spec.Replicas = new(int32(3)) },
		"a lost pod after the old StatefulSet is gone": func(s *scene) { s.old.Set, s.old.Pods = nil, s.old.Pods[1:] },
		"the peering of a single gateway": func(s *scene) {
			s.next.LacksMonitoring, s.old.Pods = true, s.old.Pods[:1]
			s.old.Set.Spec.Replicas, s.next.Set.Spec.Replicas = new(int32(1)), new(int32(1))
		},
		"FIPS with the same image": func(s *scene) {
			s.edit(`spec: {cryptoMode: fips-140-3-l1, image: "ibm/dp:10.6.0.11"}`)
		},
		"the same version by digest": func(s *scene) { s.runs("ibm/dp@sha256:1", "10.6.0.11") },
		"a policy rewrites the pods' images": func(s *scene) {
			s.old.Pods[0].Spec.Containers[0].Image, s.old.Pods[1].Spec.Containers[0].Image = "cache/dp:1", "cache/dp:1"
		},
		"such pods after the old StatefulSet is gone": func(s *scene) {
			s.runs("cache/dp:1", "10.6.0.11")
			s.old.Set = nil
			s.old.Pods[0].Annotations[foreign.ImageAnnotation] = "ibm/dp:10.6.0.11"
		},
		"one pod has the new version": func(s *scene) {
			s.old.Pods[0].Labels[datapower.VersionLabel] = "10.6.0.3"
			s.old.Pods[0].Labels[appsv1.ControllerRevisionHashLabelKey] = "earlier"
			s.old.Pods[0].Spec.Containers[0].Image = "ibm/dp:10.6.0.3"
		},
		"a certificate that had expired before": func(s *scene) { s.hasCertificate(-2 * time.Hour) },
		"a valid certificate":                   func(s *scene) { s.hasCertificate(time.Minute) },
		"a class that the old pod has ignored":  func(s *scene) { s.hasEphemeralClass("other") },
		"a name in a comment":                   func(s *scene) { s.hasFile("a.cfg", []byte("# peer gw-0.gw-all")) },
		"names that stay": func(s *scene) {
			s.hasFile("a.cfg", []byte("peer gw-0.gw-all"))
			s.next.Set.Spec.ServiceName = "gw-all"
		},
		"an autoscaler of our name": func(s *scene) {
			s.hasAutoscaler("HorizontalPodAutoscaler", "autoscaling/v2", "scaleTargetRef", "gw")
		},
	} {
		s := harmlessMove(t)
		change(s)
		assert.Empty(t, s.compare().Obstacles, name)
	}
}

func TestThePVCsOfAllOrdinalsAreMarkedAndThoseOfOthersKeepTheirService(t *testing.T) {
	s := harmlessMove(t)
	const claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s, labels: {%s}}}"
	s.put(fmt.Sprintf(claim, "old-gw-7", "datapower.ibm.com/service: other"))
	s.put(fmt.Sprintf(claim, "old-gw-copy", ""))
	services := map[string]string{}
	for _, write := range s.compare().Writes {
		assert.Equal(t, datapower.StorageMark("gw", "/data"), write.After.GetLabels()[datapower.StorageLabel])
		services[write.After.GetName()] = write.After.GetLabels()[datapower.ServiceLabel]
	}
	assert.Equal(t, map[string]string{"old-gw-0": "gw", "old-gw-7": "other"}, services)
}

func TestThePrintedMeteringHasTheSameTextsInPlainASCII(t *testing.T) {
	texts := map[string]string{"productName": "IBM's\n\u009b\u202e\x7f \U0001F600"}
	printed := pasteableJSON(texts)
	assert.Regexp(t, `^[ -&(-~]+$`, printed)
	var decoded map[string]string
	require.NoError(t, json.Unmarshal([]byte(printed), &decoded))
	assert.Equal(t, texts, decoded)
}
