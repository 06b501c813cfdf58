//go:build slow

package rollout_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

const (
	firstClaim = "pvc/storage-data-gw-0"
	// claimManifest is that PVC as a user writes it. The arguments are its size and its volume.
	claimManifest = "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: storage-data-gw-0}, spec: {" +
		"accessModes: [ReadWriteOnce], storageClassName: expandable, resources: {requests: {storage: %s}}, " +
		"volumeName: %q}}"
)

// validateSize returns the webhook's error for another size. This cluster runs without webhooks.
func validateSize(s *rollouttest.Service, size string) error {
	s.Helper()
	values, err := os.ReadFile(env.File(s, "helm-charts", "datapowerservice", "values.yaml"))
	require.NoError(s, err)
	catalogue, err := config.ParseCatalogue(values)
	require.NoError(s, err)
	stored := &v1beta3.DataPowerService{}
	require.NoError(s, s.Kube.Get(s.Context(), client.ObjectKey{Namespace: s.Namespace, Name: "gw"}, stored))
	changed := stored.DeepCopy()
	changed.Spec.Storage[0].Size = new(resource.MustParse(size))
	errors, _ := validation.Service(changed, stored, catalogue)
	return errors.ToAggregate()
}

// resize sets a size that the webhook accepts.
func resize(s *rollouttest.Service, class, size string) {
	s.Helper()
	require.NoError(s, validateSize(s, size))
	s.Patch("dp/gw", `{"spec":`+rollouttest.Storage(class, size)+"}")
}

// withOversizedRequest starts a service whose volume has 2Gi, and whose PVC requests 20Ti by mistake.
func withOversizedRequest(t *testing.T, namespace string) *rollouttest.Service {
	t.Helper()
	t.Parallel()
	shared.With(t).Apply(rollouttest.Expandable, "--server-side")
	s := rollouttest.Create(shared.In(t, namespace), "replicas: 1", rollouttest.Storage("expandable", "2Gi"))
	s.Ready("gw")
	resize(s, "expandable", "20Ti")
	s.Becomes(firstClaim, rollouttest.Requested, "20Ti")
	s.PatchStatus(firstClaim, `{"status":{"conditions":[`+ // as a storage driver does
		`{"type":"ControllerResizeError","status":"True","message":"the largest volume has 16Ti"}]}}`)
	s.Says("dp/gw", "Warning", "True", "the largest volume has 16Ti", "keep it above 2Gi")
	return s
}

func TestASizeThatNoVolumeHasGotIsLoweredWithoutARestart(t *testing.T) {
	s := withOversizedRequest(t, "lower")
	before := s.UIDs("pod/gw-0", "statefulset/gw", firstClaim)

	resize(s, "expandable", "2Gi")
	s.Says("dp/gw", "Warning", "True", "set the size in spec.storage to more than 2Gi")
	_, err := s.TryKubectl("", "patch", firstClaim, `--patch={"spec":{"resources":{"requests":{"storage":"2Gi"}}}}`)
	require.ErrorContains(t, err, "can not be less than", "the advice would be needless")

	resize(s, "expandable", "20Gi")
	var warning string
	s.Eventually("the request is lowered, or the API server refuses that", func() bool {
		warning = env.Condition(s.Get("dp/gw"), "Warning")
		return s.Field(firstClaim, rollouttest.Requested) == "20Gi" || strings.Contains(warning, "cannot lower")
	})
	if strings.Contains(warning, "cannot lower") { // Kubernetes 1.30 and 1.31
		assert.Contains(t, warning, "can not be less than previous value")
		return
	}
	s.PatchStatus(firstClaim, `{"status":{"capacity":{"storage":"20Gi"},"conditions":null}}`)
	s.Says("dp/gw", "Warning", "False")
	assert.ErrorContains(t, validateSize(s, "10Gi"), "must not shrink")
	assert.Equal(t, before, s.UIDs("pod/gw-0", "statefulset/gw", firstClaim))
}

// The steps are those of docs/guides/persistence.md, "Replace a PVC and keep its volume".
func TestAPVCIsReplacedAndKeepsItsVolume(t *testing.T) {
	s := withOversizedRequest(t, "replace-pvc")
	volume := s.Field(firstClaim, ".spec.volumeName")
	resize(s, "expandable", "2Gi")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("pod/gw-0")
	s.Kubectl("patch", "pv", volume, `--patch={"spec":{"persistentVolumeReclaimPolicy":"Retain"}}`)
	s.Kubectl("delete", firstClaim)
	s.Kubectl("patch", "pv", volume, `--patch={"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}`)
	s.Apply(fmt.Sprintf(claimManifest, "2Gi", volume))
	s.Kubectl("label", firstClaim, "datapower.ibm.com/service=gw")
	s.Becomes(firstClaim, ".status.phase", "Bound")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Ready("gw")
	s.Says("dp/gw", "Warning", "False")

	resize(s, "expandable", "20Gi")
	s.Becomes(firstClaim, rollouttest.Requested, "20Gi")
}

// The steps are those of docs/guides/persistence.md, "Replace a PVC that stays Pending".
func TestAPVCThatNeverGotAVolumeIsReplacedByASmallerOne(t *testing.T) {
	t.Parallel()
	s := rollouttest.Create(shared.In(t, "pending-pvc"), "replicas: 1", rollouttest.Storage("without-volumes", "20Ti"))
	s.Becomes(firstClaim, ".status.phase", "Pending")
	resize(s, "without-volumes", "20Gi")
	s.Says("dp/gw", "Warning", "True", "requests 20Ti, not 20Gi", "if it stays Pending, replace it")

	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate=true")
	s.Gone("pod/gw-0")
	s.Kubectl("delete", firstClaim)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
	s.Becomes(firstClaim, rollouttest.Requested, "20Gi")
}

func TestAHandMadePVCKeepsItsUserAtAnUpgrade(t *testing.T) {
	t.Parallel()
	shared.With(t).Apply(rollouttest.Expandable, "--server-side")
	for _, hibernates := range []bool{false, true} {
		t.Run(fmt.Sprint("hibernates=", hibernates), func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, fmt.Sprint("hand-made-", hibernates))
			e.Apply(fmt.Sprintf(claimManifest, "1Gi", ""))
			s := rollouttest.Create(e, "replicas: 1", rollouttest.Storage("expandable", "1Gi"))
			s.Ready("gw")

			// An older operator ran the pods as user 101, from the ConfigMap gw-init.
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
			s.Says("dp/gw", "Warning", "True", "Reconciliation is paused")
			s.Kubectl("create", "configmap", "gw-init")
			s.Kubectl("label", "configmap/gw-init", "datapower.ibm.com/service=gw")
			s.Patch("statefulset/gw", `{"spec":{"template":{"spec":{"securityContext":{"runAsUser":101}}}}}`)

			hibernation := fmt.Sprint("datapower.ibm.com/hibernate=", hibernates)
			s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-", hibernation)
			if hibernates {
				s.Gone("statefulset/gw", "pod/gw-0")
				s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/hibernate-")
			}
			s.Becomes(firstClaim, `.metadata.labels.datapower\.ibm\.com/volume-user`, "101")
			s.Patch("dp/gw", rollouttest.NewEnv)
			s.Becomes("pod/gw-0", `.spec.containers[0].env[?(@.name=="TZ")].value`, "UTC")
			assert.Equal(t, "101", s.Field("pod/gw-0", ".spec.securityContext.runAsUser"))

			s.Kubectl("label", "--overwrite", firstClaim, "datapower.ibm.com/volume-user=1000")
			s.Becomes("pod/gw-0", ".spec.securityContext.runAsUser", "1000")
		})
	}
}
