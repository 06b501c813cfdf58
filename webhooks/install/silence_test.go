// SPDX-License-Identifier: Apache-2.0

package install

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
)

func TestAnEventReportsFiveMinutesWithoutAResponse(t *testing.T) {
	clock, recorder := clocktesting.NewFakeClock(time.Now()), events.NewFakeRecorder(10)
	c := &Conversion{Namespace: "operators", Recorder: recorder}
	c.Certificates.Clock = clock
	callAfter := func(delay time.Duration, result error) {
		clock.Step(delay)
		c.reportSilence(t.Context(), &appsv1.Deployment{}, result)
	}
	refused := errors.New("connection refused")

	callAfter(0, refused)
	callAfter(4*time.Minute, nil)
	callAfter(time.Hour, refused)
	callAfter(5*time.Minute-time.Second, refused)
	require.Empty(t, recorder.Events, "a response starts the five minutes again")

	callAfter(time.Second, refused)
	require.Len(t, recorder.Events, 1)
	assert.Equal(t, "Warning ClusterError The conversion webhook has not responded for 5 minutes, so the older API "+
		"versions of DataPowerService do not work (connection refused). To see why its pods do not run: "+
		"kubectl describe "+
		"replicasets,pods -l app.kubernetes.io/name=datapower-operator-conversion-webhook -n operators",
		<-recorder.Events)
}
