// SPDX-License-Identifier: Apache-2.0

package places_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/places"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func TestALabelOnTheRecordFreesNoPlace(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	require.NoError(t, v1beta3.AddToScheme(scheme))
	holder := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "a", Name: "gw"}}
	holder.Status.SiteChange = string(rolloutstate.PlaceHeld)
	unlabelled := &corev1.ConfigMap{Namespace: "a", Name: revision.RecordName("gw")}
	site := places.New(fake.NewClientBuilder().WithScheme(scheme).WithObjects(holder, unlabelled).Build(),
		&config.Service{Values: map[string]any{"siteChanges": map[string]any{"maxConcurrent": 1}}})
	grants := func() bool {
		isGranted, err := site.Grant(t.Context(), client.ObjectKey{Namespace: "b", Name: "gw"})
		require.NoError(t, err)
		return isGranted
	}

	assert.False(t, grants(), "a new process has not read the record yet")
	site.Stored(client.ObjectKeyFromObject(holder), rolloutstate.PlaceHeld)
	assert.False(t, grants())
	site.Stored(client.ObjectKeyFromObject(holder), rolloutstate.NoPlace)
	assert.True(t, grants(), "the status follows the record, and must not keep the place")
}
