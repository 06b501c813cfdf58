// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An undo restores the spec of the stable revision, so the ports of that spec must fit the stable files.
func TestTheStableRevisionKeepsItsPortsIfAWaitingServiceMovesAListener(t *testing.T) {
	listeningOn := func(port, site string) Revision {
		revision := rendered("listener-"+port, site)
		revision.Spec = []byte(`{"expose":{"ports":[{"name":"web","port":80,"targetPort":` + port + `}]}}`)
		return revision
	}
	stable := listeningOn("8080", "old")
	s := newService(Policy{})
	s.Stable = &stable
	s.Desired = stable
	s.o.Pods[0].Revision = stable.Name
	require.Equal(t, Waiting, s.deploy(listeningOn("8080", "new"), Policy{}))

	require.Equal(t, Progressing, s.deploy(listeningOn("8081", "new"), Policy{}))

	assert.JSONEq(t, string(listeningOn("8080", "old").Spec), string(UndoTarget(s.Record).Spec))
}
