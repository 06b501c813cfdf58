package revision_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var packer = revision.Packer{Service: "gw", Key: []byte("key")}

func TestANameDependsOnKeyAndContentButNotOnCompression(t *testing.T) {
	one, two := map[string][]byte{"a": []byte("bc")}, map[string][]byte{"ab": []byte("c")}
	name := packer.Object(revision.Secret, one).Name
	assert.True(t, revision.IsName("gw", name))
	assert.False(t, revision.IsName("gw", "gw-rev-rev-0123456789abcdef"), "it is of the service gw-rev")
	assert.NotEqual(t, name, packer.Object(revision.Secret, two).Name)
	assert.NotEqual(t, name, revision.Packer{Service: "gw"}.Object(revision.Secret, one).Name)

	a, b := packer.Compressed(revision.Secret, [32]byte{1}, one), packer.Compressed(revision.Secret, [32]byte{1}, two)
	assert.Equal(t, a.Name, b.Name)
	assert.NotEqual(t, packer.Seal(a), packer.Seal(b))
}

func TestLoginReadsOnlyASecretOfTheServicesRevision(t *testing.T) {
	credentials := revision.Credentials{Username: "admin", Password: "s3cret"}
	service := &metav1.ObjectMeta{Namespace: "prod", UID: "uid-gw"}
	pod := &metav1.ObjectMeta{Annotations: map[string]string{revision.LoginAnnotation: "login"}}
	for name, c := range map[string]struct {
		change func(*corev1.Secret)
		want   error
	}{
		"its own":           {func(*corev1.Secret) {}, nil},
		"a deleted one":     {func(s *corev1.Secret) { s.Name = "other" }, revision.ErrNoLogin},
		"another service's": {func(s *corev1.Secret) { s.OwnerReferences[0].UID = "other" }, revision.ErrNoLogin},
		"of no revision":    {func(s *corev1.Secret) { s.Labels = nil }, revision.ErrNoLogin},
	} {
		t.Run(name, func(t *testing.T) {
			secret := &corev1.Secret{Data: packer.Login(credentials).Data, ObjectMeta: metav1.ObjectMeta{
				Namespace: "prod", Name: "login", Labels: map[string]string{revision.Label: "true"},
				OwnerReferences: []metav1.OwnerReference{{UID: service.UID, Controller: new(true)}},
			}}
			c.change(secret)
			got, err := revision.Login(t.Context(), fake.NewFakeClient(secret), service, pod)
			require.ErrorIs(t, err, c.want)
			assert.Equal(t, c.want == nil, got == credentials)
		})
	}
}
