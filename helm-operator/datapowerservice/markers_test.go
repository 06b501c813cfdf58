// SPDX-License-Identifier: Apache-2.0

package datapowerservice_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

const withRemovedKey = "action check\n# VALUE REMOVED: parameter\n  parameter apiKey \"\"\nexit\n"

// refusalOf returns why the operator does not deploy some commands, or "".
func (s site) refusalOf(commands string) string {
	s.put(&corev1.ConfigMap{ObjectMeta: named("shop"), Data: map[string]string{"a.cfg": commands}})
	run := s.begin()
	defer run.Finish()
	_, err := run.Values(s.Context())
	if err == nil {
		return ""
	}
	var refusal *kind.BlockedError
	require.ErrorAs(s, err, &refusal)
	assert.Equal(s, datapower.ReasonRenderError, refusal.Reason, "the status shows the error at once")
	return refusal.Message
}

func TestAFirstInstallationWithARemovedValueIsRefused(t *testing.T) {
	s := newNamespace(t).startWith("")
	assert.Regexp(t, `password alias.*\(ConfigMap shop, key a.cfg, line 2\)`, s.refusalOf(withRemovedKey))
	_, err := datapowerservice.NewValues(s.config).Preview(t.Context(), s.cr, s.staging().Cluster)
	require.NoError(t, err, "render cannot know whether the service runs")

	leftover := &appsv1.StatefulSet{ObjectMeta: named("gw")}
	leftover.OwnerReferences = []metav1.OwnerReference{{Name: "gw", UID: "a deleted service", Controller: new(true)}}
	s.put(leftover)
	assert.NotEmpty(t, s.refusalOf(withRemovedKey))
	s.remove(leftover)

	require.Empty(t, s.refusalOf("statistics"))
	s.deploy()
	s.put(&appsv1.StatefulSet{ObjectMeta: named("gw")})
	assert.NotEmpty(t, s.refusalOf(withRemovedKey), "no gateway has become ready yet")
}

func TestAServiceThatHasLostItsRecordKeepsItsMarker(t *testing.T) {
	s := newNamespace(t).startWith("")
	set := &appsv1.StatefulSet{ObjectMeta: named("gw")}
	set.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{datapower.ServiceLabel: "gw"}}
	s.put(set)
	require.Empty(t, s.refusalOf(withRemovedKey))
	run := s.begin()
	operator, err := run.Values(t.Context())
	require.NoError(t, err)
	s.remove(set) // From here on, only the record shows that the marker is old.
	_, commit, err := run.Stage(t.Context(), s.staging(), s.render(s.cr, operator))
	require.NoError(t, err)
	require.NoError(t, commit(t.Context()))
	run.Finish()

	s.edit("admin", "renewed")
	assert.Empty(t, s.refusalOf(withRemovedKey))
	assert.NotEmpty(t, s.refusalOf(withRemovedKey+withRemovedKey))
}
