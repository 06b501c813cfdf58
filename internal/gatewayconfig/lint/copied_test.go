// SPDX-License-Identifier: Apache-2.0

package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

func TestAFileThatInitCmdsCopyIsNotMissing(t *testing.T) {
	const folder = " /opt/ibm/datapower/root/secure/sharedcerts/"
	for command, want := range map[string]string{
		`cp "/vault/secrets/shop.key"` + folder:                           "",
		"cp /vault/secrets/a" + folder + "shop.key":                       "",
		"cp /vault/secrets/old-shop.key" + folder:                         "error missing-file c/a:1",
		"chmod 600" + folder + "shop.key":                                 "warning missing-file c/a:1",
		"cp /a/shop.key /opt/ibm/datapower/root/secure/usrcerts/":         "error missing-file c/a:1",
		"cp /vault/secrets/shop.key" + folder + "other.key":               "error missing-file c/a:1",
		"cp -f /a/shop.crt /a/shop.key" + strings.TrimSuffix(folder, "/"): "",
		"cp -p /a/shop.key" + folder:                                      "",
		"mkdir -p" + folder:                                               "error missing-file c/a:1",
		"echo shop.key":                                                   "error missing-file c/a:1",
	} {
		in := input(t, configSpec+"initCmds: ['"+command+"']", keys{"configmap/c/a": "key k sharedcert:///shop.key"})
		in.Strict = true
		assert.Equal(t, want, strings.Join(places(gatewayconfig.Assemble(in)), ", "), command)
	}
}

func TestOnlyPlainCopiesAndNewFoldersLeaveAMissingModuleCertain(t *testing.T) {
	const local = " /opt/ibm/datapower/drouter/local/"
	const mkdir = "mkdir -p" + local
	packed, err := archive.Write([]archive.File{{Path: "lib/a.js", Data: []byte("require('./b')")}})
	require.NoError(t, err)
	for _, c := range []struct {
		initCmds  []string
		isCertain bool
	}{
		{[]string{mkdir}, true},
		{[]string{mkdir, "cp -f /mnt/files/db.json" + local}, true},
		{[]string{mkdir + "\r\n\n  cp '/mnt/db.json' \"/mnt/c.js\"" + local + "\n"}, true},
		{[]string{"mkdir -m 700 -p" + local + "$FOLDER/{a,b}"}, true},
		{[]string{"cp /mnt/b.js" + local + "other/"}, true},
		{[]string{"cp /mnt/b.js" + local + "c.js"}, true},

		{[]string{mkdir, "cp -f /mnt/b.js" + local + "lib/"}, false},
		{[]string{"cp /mnt/b.json /drouter/local/lib"}, false},
		{[]string{"cp /mnt/c.js" + local + "x/../lib/b.js"}, false},
		{[]string{"cp /mnt/b.js" + local}, false},
		{[]string{"cp /mnt/a.js" + local + "lib/"}, false},
		{[]string{"cp /mnt/auto-startup.cfg /opt/ibm/datapower/drouter/config/"}, false},
		{[]string{"cp /mnt/c.js local/"}, false},
		{[]string{"cp -r /mnt/lib" + local}, false},
		{[]string{"cp /mnt/lib" + local + " -r"}, false},
		{[]string{"cp /mnt/*" + local}, false},
		{[]string{"cp /mnt/$FILE" + local}, false},
		{[]string{"cp '/mnt/c d.js'" + local}, false},
		{[]string{mkdir, "tar -xf /mnt/a.tar -C" + local}, false},
		{[]string{mkdir + " && unzip /mnt/a.zip"}, false},
		{[]string{mkdir + "\nln -s /mnt/lib" + local}, false},
		{[]string{mkdir + "$(sh /mnt/install.sh)"}, false},
	} {
		in := input(t, "domains: [{name: default, dpApp: {config: [c], local: [l]}}]", keys{
			"configmap/c/a":     "gatewayscript-location local:///lib/a.js",
			"configmap/l/a.tgz": string(packed),
		})
		in.Spec.InitCmds = c.initCmds
		findings := gatewayconfig.Assemble(in).Findings
		require.Len(t, findings, 1, "%q", c.initCmds)
		assert.Equal(t, finding.MissingImport, findings[0].Rule)
		assert.Equal(t, c.isCertain, findings[0].Certain, "%q", c.initCmds)
	}
}

func TestAProgramOfTheUserThatIsNamedCpMaySupplyAnyFile(t *testing.T) {
	const spec = configSpec + "extraExe: [e]\ninitCmds: [cp /a /opt/ibm/datapower/drouter/local/]"
	for program, severity := range map[string]string{"cp": "warning", "tool": "error"} {
		in := input(t, spec, keys{"configmap/c/a": "filter local:///a.xsl", "configmap/e/" + program: "#!/bin/sh\n"})
		in.Strict = true
		assert.Equal(t, []string{severity + " missing-file c/a:1"}, places(gatewayconfig.Assemble(in)), program)
	}
}
