package support

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

func TestTheCopyOfAConfigMapIsNoSecret(t *testing.T) {
	for role, want := range map[string]string{"": "in <removed>", revision.RolePublic: "in eu-central"} {
		redactor := &Redactor{}
		redactor.learnSecret(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{revision.Label: "true", revision.RoleLabel: role}},
			Data:       map[string][]byte{"region": []byte("eu-central")},
		}, nil, archive.NewBudget())
		assert.Equal(t, want, redactor.Text("in eu-central"))
	}
}
