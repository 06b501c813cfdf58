// SPDX-License-Identifier: Apache-2.0

package inspection

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func TestOnlyCredentialsOfAUsualSizeAreCached(t *testing.T) {
	for length, isCached := range map[int]bool{30: true, 500_000: false} {
		service, pod, secret := &v1beta3.DataPowerService{}, &corev1.Pod{}, &corev1.Secret{}
		service.UID, pod.Annotations = "uid", map[string]string{revision.LoginAnnotation: "login"}
		secret.Name, secret.Labels = "login", map[string]string{revision.Label: "true"}
		secret.OwnerReferences = []metav1.OwnerReference{{UID: service.UID, Controller: new(true)}}
		secret.Data = map[string][]byte{"username": []byte("admin"), "password": bytes.Repeat([]byte("x"), length)}
		cluster := fake.NewClientBuilder().WithObjects(secret).Build()
		inspector := &Inspector{Live: cluster}
		_, err := inspector.revisionLogin(t.Context(), service, pod)
		require.NoError(t, err)
		require.NoError(t, cluster.Delete(t.Context(), secret))
		_, err = inspector.revisionLogin(t.Context(), service, pod)
		assert.Equal(t, isCached, err == nil, length)
	}
}
