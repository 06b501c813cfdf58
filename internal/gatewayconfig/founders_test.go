// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// never is a second that no situation reaches.
const never = 100_000

// neighbour is a pod as the other pods see it. From the given seconds on, DNS lists the pod, its health check responds
// and its monitor port responds.
type neighbour struct {
	address                 string
	listed, running, member int
	// waits is true if the pod runs peers.sh. The script begins delay seconds after DNS lists the pod.
	waits bool
	delay int
}

// situation has the pods of a service by their ordinals.
type situation struct {
	pods []neighbour
	mesh bool
	// epoch is the wall-clock time of second 0.
	epoch int
}

// network replaces DNS and the connections of peers.sh. It takes the epoch, the second at which the script begins,
// the rows of the pods, and the response to a request for a closed port.
const network = `
epoch=%d begin=%d pods=(%s)
date() { echo $((epoch + begin + SECONDS)); }
getent() { for row in "${pods[@]}"; do set -- $row; ((begin + SECONDS < $2)) || echo "$1"; done; }
timeout() {
  local peer=$5 port=$6
  for row in "${pods[@]}"; do set -- $row; [[ $1 != "$peer" ]] || break; done
  if ((port == 1 && begin + SECONDS >= $3)); then echo 'HTTP/1.1 200'
  elif ((port == 2 && begin + SECONDS >= $4)); then printf '\x16'
  else %s; fi
}`

// release runs peers.sh as one of the pods. It returns the second at which that pod may start its gateway.
func (s situation) release(p *pod, ordinal int) int {
	var rows []string
	for _, n := range s.pods {
		rows = append(rows, fmt.Sprintf("'%s %d %d %d'", n.address, n.listed, n.running, n.member))
	}
	own, closed := s.pods[ordinal], "false"
	if s.mesh {
		closed = "echo 'HTTP/1.1 503'"
	}
	p.fakeClock(fmt.Sprintf(network, s.epoch, own.listed+own.delay, strings.Join(rows, " "), closed))
	command := p.command("peers.sh", "1", "2")
	command.Env = append(slices.Clone(p.env),
		fmt.Sprint("DATAPOWER_OPERATOR_POD_NAME=gw-", ordinal), "DATAPOWER_OPERATOR_POD_IP="+own.address)
	output, err := command.CombinedOutput()
	require.NoError(p.t, err, "%s", output)
	waited, err := strconv.Atoi(strings.TrimSpace(p.read("clock")))
	require.NoError(p.t, err)
	return own.listed + own.delay + waited
}

// founders returns the pods that start without a member. The first of them needs 105 seconds to become a member.
func (s situation) founders(p *pod) []int {
	releases := map[int]int{}
	for ordinal, n := range s.pods {
		if n.waits {
			releases[ordinal] = s.release(p, ordinal)
		}
	}
	ordinals := slices.SortedFunc(maps.Keys(releases), func(a, b int) int { return releases[a] - releases[b] })
	founders, first := []int{ordinals[0]}, &s.pods[ordinals[0]]
	first.running, first.member = releases[ordinals[0]]+60, releases[ordinals[0]]+105
	for _, ordinal := range ordinals[1:] {
		if s.release(p, ordinal) < first.member {
			founders = append(founders, ordinal)
		}
	}
	return founders
}

// newSituation reads one word for each pod. "old" runs without the peering, "broken" never starts, "absent" has no
// address, and a number is the second at which DNS lists a pod with the peering. "0+120" is such a pod
// whose script begins 120 seconds later, as after a restart of its container.
func newSituation(random *rand.Rand, pods string) situation {
	words := strings.Fields(pods)
	s := situation{mesh: random.IntN(2) == 0, epoch: 15 * random.IntN(100)}
	for ordinal, host := range random.Perm(20)[:len(words)] {
		n := neighbour{address: fmt.Sprint("10.0.0.", host), running: never, member: never}
		listed, delay, _ := strings.Cut(words[ordinal], "+")
		n.delay, _ = strconv.Atoi(delay)
		switch second, err := strconv.Atoi(listed); {
		case err == nil:
			n.listed, n.waits = second, true
		case words[ordinal] == "old":
			n.running = 0
		case words[ordinal] == "absent":
			n.listed = never
		}
		s.pods = append(s.pods, n)
	}
	return s
}

func TestOnlyOnePodFoundsAGroup(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	situations := []string{
		"0 0 0", "90 0 0", // cold starts
		"broken 0 0", "absent 0 0", "absent 120 0", "absent 0 120",
		"old 0 0", "old 15 0", "old 120 0", "old 195 0",
		"old old old old old 0 0", // the peering comes together with more replicas
		"0 0 old", "30 old 0",     // the user deletes several old pods
		"old 0+120 0", "old 0 0+120", "old 0+120 0+240", "absent 0+45 0", "absent 0 0+45", // containers restart
	}
	waiting := func() string { return fmt.Sprintf("%d+%d", 15*random.IntN(20), 60*random.IntN(4)) }
	for range 12 {
		words := []string{"old", waiting(), waiting()}
		words = append(words, []string{"old", "broken", "absent", "0"}[random.IntN(4)])
		random.Shuffle(len(words), func(a, b int) { words[a], words[b] = words[b], words[a] })
		situations = append(situations, strings.Join(words, " "))
	}
	for _, pods := range situations {
		s := newSituation(random, pods)
		assert.Len(t, s.founders(newPod(t, "bash", Assemble(input(t, "", nil)))), 1, "%s: %+v", pods, s)
	}
}

func TestEachBrokenPodDelaysAStartByAtMostOneTurn(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for broken := range 5 {
		s := newSituation(random, "absent 0"+strings.Repeat(" broken", broken))
		assert.LessOrEqual(t, s.release(newPod(t, "bash", Assemble(input(t, "", nil))), 1), (2+broken)*120, broken)
	}
}
