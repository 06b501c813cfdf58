package support

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func TestTheCredentialsOfTheGatesRequestsAreRemovedFromLogs(t *testing.T) {
	service := &v1beta3.DataPowerService{}
	require.NoError(t, yaml.Unmarshal([]byte(`spec: {rolloutGate: {requests: [{name: a, port: 80, headers: [
  {name: Accept, value: application/json}, {name: X-Api-Key, value: written-hush},
  {name: X-Client, valueFrom: {secretKeyRef: {name: client, key: id}}}]}]}}`), service))
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: "client"}, Data: map[string][]byte{"id": []byte("stored-hush")},
	}
	redactor := &Redactor{}
	require.NoError(t, redactor.LearnService(t.Context(), fake.NewFakeClient(secret), service))
	assert.Equal(t, "got <removed> and <removed> as application/json",
		redactor.Text("got written-hush and stored-hush as application/json"))
}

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
