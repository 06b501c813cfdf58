package chartvalues

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestOnlyTheLeaderRecordsEvents(t *testing.T) {
	recorder := events.NewFakeRecorder(10)
	a := &announcer{recorder: recorder}
	a.accepted(&corev1.ConfigMap{})
	a.setProblems(&corev1.ConfigMap{}, errors.New("unknown key"), nil)
	require.Empty(t, recorder.Events)

	require.NoError(t, a.Start(t.Context()))
	require.Len(t, recorder.Events, 1, "a new leader reports the problem that it knows of")
	assert.Contains(t, <-recorder.Events, "unknown key")

	a.accepted(&corev1.ConfigMap{})
	a.setProblems(&corev1.ConfigMap{}, nil, nil)
	require.Len(t, recorder.Events, 1)
	assert.Contains(t, <-recorder.Events, datapower.ReasonChartValuesAccepted)
}
