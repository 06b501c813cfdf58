// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"

	"github.com/stretchr/testify/assert"
)

// variantSteps start a gateway with each variant of the simulator and of its image, and expect the variant's answers.
var variantSteps = []step{
	variant("default", "", tarUnpacks, healthUp, mkdirWorks, ciphersRequired),
	variant("no-tar", "image: localhost/simulator:no-tar", nodeUnpacks, healthUp, mkdirWorks, ciphersRequired),
	variant("health-down", startOption("health=down"), tarUnpacks, healthDown, mkdirWorks, ciphersRequired),
	variant("health-taken", startOption("health=taken"), tarUnpacks, healthTaken, mkdirWorks, ciphersRequired),
	variant("mkdir-refused", startOption("mkdir=refused"), tarUnpacks, healthUp, mkdirRefused, ciphersRequired),
	variant("mkdir-default", startOption("mkdir=default-only"),
		tarUnpacks, healthUp, mkdirDefaultOnly, ciphersRequired),
	variant("ciphers", startOption("ciphers=optional"), tarUnpacks, healthUp, mkdirWorks, ciphersOptional),
}

// startOption returns the field of the spec that selects a variant. The domain loads for longer than a probe's period,
// so a pod that does not wait for the domain becomes Ready too early.
func startOption(option string) string {
	return fmt.Sprintf("env: [{name: GATEWAY_START, value: %q}, {name: GATEWAY_LOAD_TIME, value: 15s}]", option)
}

func variant(name, field string, want ...string) step {
	return step{"variant-" + name, "the README's gateway starts with this variant of the simulator", func(r *Run) {
		assert.Equal(r, want, r.askQuestions(field))
	}}
}
