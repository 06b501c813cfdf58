// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
)

const (
	// never is a second that no situation reaches, and lastSecond the second at which a waiting script is ended.
	never, lastSecond = 100_000, 600
	// podUID and containerStart identify the container in which the scripts run.
	podUID, containerStart = "own-uid", 1_700_000_000
)

// signFor returns a sign for the container in which the scripts run. A renewed sign has another issued.
func signFor(word peeringstart.Word, issued int64) string {
	return peeringstart.Sign{Word: word, Pod: podUID, Container: containerStart, Issued: issued}.String()
}

// mountSign gives the pod its downward API volume, and the termination log that the kubelet creates for a container.
func (p *pod) mountSign(sign string) {
	p.write("downward/uid", podUID)
	p.write("downward/sign", sign)
	p.write("termination-log", "")
	created := time.Unix(containerStart, 5e8)
	require.NoError(p.t, os.Chtimes(p.path("termination-log"), created, created))
}

func TestAWaitingPodLogsOnceWhatItWaitsFor(t *testing.T) {
	p := newPod(t, "bash", peeredRevision(t))
	p.mountSign(signFor(peeringstart.Wait, 1))
	p.fakeClock("")
	log, err := p.run("peers.sh", "1", closedPort(t))
	require.NoError(t, err)
	assert.Equal(t, 1, strings.Count(log, "waiting until another gateway has started"), log)
	assert.Contains(t, log, "no sign for 240 seconds")
}

func peeredRevision(t *testing.T) Result { return Assemble(input(t, fullSpec, fullKeys(t))) }
