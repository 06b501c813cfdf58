// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package peering

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
)

// Each pod runs the operator's own discovery script, then boots. In every other service all pods take the same time to
// boot, so members start at the same moment unless the script keeps them apart. All members use TLS and a password.
func TestParallelColdStartsFormOneGroupEach(t *testing.T) {
	folder := t.TempDir()
	// The name of the headless Service is its subnet.
	getent := "#!/bin/sh\nfor pod in 1 2 3; do echo \"$2$pod STREAM\"; done\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, "getent"), []byte(getent), 0o700))
	openssl := exec.Command("openssl", strings.Fields(
		"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=peers -keyout /dev/stdout")...)
	keyAndCertificate, err := openssl.Output()
	require.NoError(t, err)
	var services sync.WaitGroup
	for service := range 10 {
		services.Go(func() {
			t.Run(strconv.Itoa(service), func(t *testing.T) {
				g := &group{T: t, period: downAfter * time.Millisecond, subnet: fmt.Sprintf("127.80.%d.", service)}
				random, members := rand.New(rand.NewPCG(1, uint64(service))), make([]*Member, 3)
				var pods errgroup.Group
				for ordinal := range members {
					boot := time.Duration(random.IntN(4000)) * time.Millisecond
					if service%2 == 0 {
						boot = 2 * time.Second
					}
					pods.Go(func() error {
						options, err := g.discover(folder, ordinal)
						options.Key, options.Certificate = keyAndCertificate, keyAndCertificate
						time.Sleep(boot)
						members[ordinal] = New(Redis{}, options)
						t.Cleanup(members[ordinal].Close)
						return errors.Join(err, members[ordinal].Enable())
					})
				}
				require.NoError(t, pods.Wait())
				g.members = map[int]*Member{1: members[0], 2: members[1], 3: members[2]}
				g.shows("1* 2 3", 1, 2, 3)
				require.NoError(t, members[2].Write("shared"))
				g.has("shared", 1, 2, 3)
			})
		})
	}
	services.Wait()
}

// discover returns the options of a pod's member, with the peers that the script prints.
func (g *group) discover(path string, ordinal int) (Options, error) {
	options := Options{Name: "sessions", Address: g.subnet + strconv.Itoa(ordinal+1), Port: 17000, MonitorPort: 27000, Password: "secret"}
	options.Priority = 100 // The script keeps the default.
	volume, sign := g.TempDir(), "join u 1"
	if ordinal == 0 {
		sign = "found u 1"
	}
	log := filepath.Join(volume, "termination-log") // Its time tells the script when the container was created.
	err := errors.Join(
		os.WriteFile(filepath.Join(volume, "uid"), []byte("u"), 0o600),
		os.WriteFile(filepath.Join(volume, "sign"), []byte(sign), 0o600),
		os.WriteFile(log, nil, 0o600), os.Chtimes(log, time.Time{}, time.Unix(1, 0)))
	if err != nil {
		return options, err
	}
	script := exec.CommandContext(g.Context(), "bash", "../../../internal/gatewayconfig/files/peers.sh", "7879", "27000")
	script.Env = []string{
		"PATH=" + path + ":" + os.Getenv("PATH"), "DATAPOWER_OPERATOR_PEERS=" + g.subnet, "DATAPOWER_OPERATOR_POD_IP=" + options.Address,
		fmt.Sprint("DATAPOWER_OPERATOR_POD_NAME=gw-", ordinal),
		"PEERING_VOLUME=" + volume, "TERMINATION_LOG=" + log,
	}
	output, err := script.Output()
	for line := range strings.Lines(string(output)) {
		options.Peers = append(options.Peers, strings.TrimPrefix(strings.TrimSpace(line), "peer "))
	}
	return options, err
}
