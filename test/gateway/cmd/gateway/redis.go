// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package main

import (
	"os/exec"

	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// init prefers the redis-server of the simulator's image, which is not in the PATH.
func init() {
	program, _ := exec.LookPath("/opt/simulator/bin/redis-server")
	redis = peering.Redis{Program: program}
}
