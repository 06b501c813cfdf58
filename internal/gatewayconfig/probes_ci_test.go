// SPDX-License-Identifier: Apache-2.0

//go:build slow && linux

package gatewayconfig

import (
	"cmp"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// gatewayStart describes the start of a gateway with the application domains shop and billing.
type gatewayStart struct {
	portIsOpen, hasChecker bool
	// signals are the folders below local: that the gateway creates, by the second of their creation.
	signals map[int]string
	// endsAt is the second at which the wait for the domains ends.
	endsAt int
	log    string
}

func TestTheStartEndsWhateverTheFirmwareSignals(t *testing.T) {
	const (
		home    = loadingFolder + " " + loadedFolder
		shop    = " shop/" + loadingFolder + " shop/" + loadedFolder
		billing = " billing/" + loadingFolder + " billing/" + loadedFolder
	)
	for name, start := range map[string]gatewayStart{
		"all domains load": {
			portIsOpen: true, hasChecker: true, signals: map[int]string{1: home, 2: billing, 4: shop}, endsAt: 4,
		},
		"a domain loads for a long time": {
			portIsOpen: true, endsAt: 90,
			signals: map[int]string{1: home + " billing/" + loadingFolder, 90: billing + shop},
		},
		"a domain never ends loading": {
			portIsOpen: true, signals: map[int]string{1: home + billing + " shop/" + loadingFolder},
			endsAt: 600, log: "have loaded: shop\n$",
		},
		"another program opens the port long before the gateway loads": {
			portIsOpen: true, signals: map[int]string{50: loadingFolder, 70: home + billing + shop}, endsAt: 70,
		},
		"the firmware refuses mkdir": {portIsOpen: true, endsAt: 60, log: "have loaded: default billing shop\n$"},
		"application domains refuse mkdir": {
			portIsOpen: true, signals: map[int]string{1: home}, endsAt: 60, log: "have loaded: billing shop\n$",
		},
		"the health service stays down": {
			hasChecker: true, signals: map[int]string{70: home + billing + shop},
			endsAt: 130, log: `^.*warning: .* answers the probes\nchecker -port=\d+\n$`,
		},
		"the health service stays down, and nothing signals for ten minutes": {
			hasChecker: true, signals: map[int]string{610: home + billing + shop},
			endsAt: 670, log: `^.*error: .* nor signalled .*\n.*warning: .* answers the probes\n`,
		},
		"the health service stays down, and the image has no checker": {
			signals: map[int]string{1: home + billing + shop}, endsAt: 61, log: "error: .* has not opened port",
		},
	} {
		t.Run(name, start.test)
	}
}

func (s gatewayStart) test(t *testing.T) {
	p := newPod(t, "bash", Assemble(input(t, "domains: [{name: shop}, {name: billing}]", nil)))
	p.mustStart()
	port := closedPort(t)
	if s.portIsOpen {
		port, _ = listen(t)
	}
	if s.hasChecker {
		p.write("checker", "#!/bin/sh\necho checker \"$@\"")
	}
	require.NoError(t, os.MkdirAll(p.path("drouter/local/shop/"+loadedFolder), 0o755), "an earlier container's signal")
	// Each sleep advances the clock, and lets the gateway act. Before each action, the kubelet probes.
	sleep := "#!/bin/sh\nread -r now <clock\necho $((now + 1)) >clock\ncase $((now + 1)) in\n"
	for second, folders := range s.signals {
		sleep += fmt.Sprintf("%d) sh %s %s >/dev/null && echo ready too early\ncd drouter/local; mkdir -p %s;;\n",
			second, p.path(RevisionPath+"/started.sh"), port, folders)
	}
	p.write("clock", "0\n")
	p.write("bin/sleep", sleep+"esac")

	log, err := p.command("await-domains.sh", port).CombinedOutput()
	require.NoError(t, err, "%s", log)
	assert.Regexp(t, cmp.Or(s.log, "^$"), string(log))
	assert.NotContains(t, string(log), "too early")
	assert.Equal(t, fmt.Sprintln(s.endsAt), p.read("clock"))
	assert.NoDirExists(t, p.path("drouter/local/shop/"+loadedFolder))
	output, err := p.run("started.sh", port)
	assert.Equal(t, s.portIsOpen, err == nil, output)
}
