// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAnErrorOfTheAPIServerRejectsNothingWhileAnotherGatewayServes(t *testing.T) {
	prevented := unread(Failure{Message: "the webhook is down", IsClusterError: true, WorkedBefore: true})
	const waits = "Waiting ClusterError 2s"
	run(t, []row{
		{"the reading is prevented", waits, []edit{prevented}},
		{"the wait has no limit", waits, []edit{prevented, shown("ClusterError", 99999)}},
		{"an earlier timeout ends", waits, []edit{prevented, shown("ManagementLost", 999)}},
		{"an unread canary does not pass", waits, []edit{unread(Failure{IsClusterError: true})}},
		{"the requests are prevented", waits, []edit{requests(RequestsPrevented), shown("ClusterError", 99999)}},
		{"a serving canary keeps its traffic", "Waiting 2s", []edit{prevented, serving}},
		{"a request has really failed", "Rejected RequestFailed", []edit{
			unread(Failure{IsClusterError: true}), requests(RequestsFailed),
		}},
		{"objects are really down", "Rejected ObjectsDown", []edit{
			requests(RequestsPrevented), down, shown("ObjectsDown", 999),
		}},
		{"no other gateway serves", "Rejected ManagementLost", []edit{
			prevented, oldUnready, shown("ManagementLost", 999),
		}},
	})
	assert.Nil(t, Status(newScene(t, shown("ClusterError", 1)).Observation).Deadline)
}
