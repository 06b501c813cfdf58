package validation_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
)

// withVolume returns a running service whose volume /a has its size of 5Gi.
func withVolume(t *testing.T) *v1beta3.DataPowerService {
	t.Helper()
	svc := service(t, `storage: [{type: persistent, path: /a, size: 5Gi}, {type: ephemeral, path: /b, size: 9Gi}]`)
	svc.Generation, svc.Status.Replicas = 2, new(int32(1))
	svc.Status.Conditions = []metav1.Condition{
		{Type: "Ready", Status: "True", ObservedGeneration: 2},
		{Type: "Warning", Status: "False", ObservedGeneration: 2},
	}
	return svc
}

func TestPersistentStorageMayGrowButNotShrink(t *testing.T) {
	t.Parallel()
	for size, want := range map[string][]string{
		"6Gi": nil, "5120Mi": nil,
		"5G": {"spec.storage[1].size: Forbidden: size of persistent storage must not shrink: Kubernetes can only expand a volume; keep 5Gi"},
	} {
		svc := service(t, `storage: [{type: ephemeral, path: /b, size: 1Gi}, {type: persistent, path: /a, size: `+size+`}]`)
		errors, warnings := validation.Service(svc, withVolume(t), smallCatalogue{})
		assert.Equal(t, want, texts(errors), size)
		assert.Empty(t, warnings, size)
	}
}

func TestASizeThatTheVolumesMayLackCanBeLowered(t *testing.T) {
	t.Parallel()
	lowered := service(t, `storage: [{type: persistent, path: /a, size: 3Gi}]`)
	for title, change := range map[string]func(*v1beta3.DataPowerService){
		"a PVC does not grow":      func(s *v1beta3.DataPowerService) { s.Status.Conditions[1].Status = "True" },
		"a PVC is not bound":       func(s *v1beta3.DataPowerService) { s.Status.Conditions[0].Status = "False" },
		"the size is not deployed": func(s *v1beta3.DataPowerService) { s.Generation++ },
		"the service has no pods":  func(s *v1beta3.DataPowerService) { s.Status.Replicas = nil },
		"there is no status":       func(s *v1beta3.DataPowerService) { s.Status = v1beta3.DataPowerServiceStatus{} },
	} {
		old := withVolume(t)
		change(old)
		errors, warnings := validation.Service(lowered, old, smallCatalogue{})
		assert.Empty(t, errors, title)
		assert.Equal(t, []string{"spec.storage[0].size is lowered from 5Gi to 3Gi, but a volume that is already " +
			"larger does not shrink: the condition Warning names each PVC that differs"}, warnings, title)
	}
}
