// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAChangedConfigurationRollsThePods(t *testing.T) {
	key := func(name string) string { return annotated + "datapower.ibm.com/" + name + ".reconciled" }
	for name, c := range map[string]struct{ values, annotation string }{
		"a command": {`initCmds: [echo]`, "init"},
		"an access level": {
			`users: [{name: admin, passwordSecret: admin-credentials, accessLevel: group-defined, group: g}]`,
			"username.commands",
		},
		"a user's Secret":     {`users: [{name: admin, passwordSecret: other, accessLevel: privileged}]`, "user.admin"},
		"a domain":            {`domains: [{name: a}]`, "domains.a"},
		"the crypto mode":     {`cryptoMode: permissive`, "init"},
		"debugging":           {`debug: true`, "init"},
		"the hash method":     {`rbm: {passwordHashAlgorithm: sha256}`, "init"},
		"the SNMP clients":    {`snmpAgent: {allowedHosts: 127.0.0.1/32}`, "init"},
		"a default log level": {`defaults: {healthCheck: {logLevel: error}}`, "init"},
		"a default timeout":   {`defaults: {healthCheck: {softTimeoutSeconds: 7}}`, "init"},
		"the order of files":  {`domains: [{name: a, dpApp: {config: [two, one]}}]`, "domains.a"},
	} {
		t.Run(name, func(t *testing.T) {
			before := renderAssembled(t, features).at(key(c.annotation))
			if name == "the order of files" {
				const ordered = `domains: [{name: a, dpApp: {config: [one, two]}}]`
				before = renderAssembled(t, features, ordered).at(key(c.annotation))
			}
			assert.NotEqual(t, before, renderAssembled(t, features, c.values).at(key(c.annotation)))
		})
	}
}
