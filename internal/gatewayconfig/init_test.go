// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"archive/tar"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/command"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/shapes"
)

const started = "started 0 0022 unset inherited typed\n"

func TestInitInstallsTheRevision(t *testing.T) {
	eachShell(t, func(t *testing.T, shell string) {
		content := fullKeys(t)
		content["configmap/files/x.tar"] = shapes.Tar(t,
			tar.Header{Name: "empty/", Typeflag: tar.TypeDir}, tar.Header{Name: "x", Mode: 0o555})
		r := Assemble(input(t, fullSpec, content))
		p := newPod(t, shell, r)
		p.write("drouter/temporary/config/old.cfg", "old")
		assert.Equal(t, started, p.mustStart())
		assert.NoDirExists(t, p.path("drouter/temporary/config"))
		assert.DirExists(t, p.path("drouter/local/shop/empty"))
		for name, mode := range map[string]fs.FileMode{
			"root/secure/usrcerts/shop/a/b/password": 0o660, "root/secure/sharedcerts/password": 0o660,
			"drouter/config/auto-user.cfg": 0o660, "drouter/config/shop/shop.cfg": 0o660, "drouter/local/shop/x": 0o770,
		} {
			info, err := os.Stat(p.path(name))
			require.NoError(t, err)
			assert.Equal(t, mode, info.Mode(), name)
		}

		simulated, err := config.Assemble(mounted(t, r))
		require.NoError(t, err)
		simulated, _ = simulated.WithPeers(config.Unranked, []string{"127.0.0.1"})
		first := p.files()
		assert.Empty(t, config.Load(first).Errors)
		assert.Equal(t, config.Load(simulated).Domains, config.Load(first).Domains, "simulated pods get the same")
		assert.Equal(t, started, p.mustStart())
		assert.Equal(t, first, p.files(), "a restart changes nothing")
	})
}

func TestStartPrograms(t *testing.T) {
	p := newPod(t, "sh", Assemble(input(t, "", nil)))
	assert.Contains(t, p.mustStart(p.path("start.sh"), "a b", ""), "started 2 ")
	programs := []string{"start.sh", "../../../start.sh", "root/drouter"}
	for _, name := range programs {
		p.write(name, "#!/bin/sh\necho "+name)
	}
	for _, name := range programs {
		assert.Equal(t, name+"\n", p.mustStart())
		p.remove(name)
	}
	assert.Contains(t, p.mustFail(), "no known start program")
}

func TestTerminationMessage(t *testing.T) {
	eachShell(t, func(t *testing.T, shell string) {
		for message, damage := range map[string]func(*pod){
			"lacks the program grep":                          func(p *pod) { p.remove("bin/grep") },
			"cannot unpack the revision: tar":                 func(p *pod) { p.write(RevisionPath+"/common.tgz.000", "x") },
			"cannot install the files of the revision: mkdir": func(p *pod) { p.write("drouter/local", "") },
			"spec.initCmds[1] failed with status 7":           func(*pod) {},
		} {
			p := newPod(t, shell, Assemble(input(t, `initCmds: [":", "exit 7", "echo started"]`, nil)))
			damage(p)
			assert.Contains(t, p.mustFail(), message)
		}
	})
}

func TestInitCommands(t *testing.T) {
	eachShell(t, func(t *testing.T, shell string) {
		p := newPod(t, shell, Assemble(input(t, `{extraExe: [a, b], initCmds: ["tool; umask", "cat\necho '<no value> $HOME'"]}`,
			keys{"configmap/a/tool": "#!/bin/sh\necho old", "configmap/b/tool": "#!/bin/sh\r\necho new\r\n"})))
		assert.Equal(t, "new\n0022\n<no value> $HOME\n"+started, p.mustStart())
	})
}

func TestDebugPrintsNoSecret(t *testing.T) {
	p := newPod(t, "bash", Assemble(input(t, fullSpec+volumes+"debug: true", fullKeys(t))))
	output := p.mustStart() + p.mustStart()
	assert.Contains(t, output, "+ datapower-operator: write_startup")
	assert.NotRegexp(t, `TOPSECRET|\$5\$|PRIVATE`, output)
}

func TestTextStaysText(t *testing.T) {
	eachShell(t, func(t *testing.T, shell string) {
		in := input(t, localSpec+volumes, nil)
		var members []tar.Header
		for _, text := range shapes.Awkward {
			in.Secrets[text] = map[string][]byte{"password": []byte(text)}
			in.Spec.Domains[0].PasswordMap = append(in.Spec.Domains[0].PasswordMap, v1beta3.PasswordMapEntry{Alias: text, Secret: text})
			in.Spec.Users = append(in.Spec.Users, v1beta3.User{Name: text, PasswordSecret: text, AccessLevel: "privileged"})
			members = append(members, tar.Header{Name: text})
		}
		in.ConfigMaps["c"] = map[string][]byte{"x.tar": []byte(shapes.Tar(t, members...))}
		p := newPod(t, shell, Assemble(in))
		p.write("drouter/local/shop/m", "mine")
		p.mustStart()
		for _, text := range shapes.Awkward {
			assert.Contains(t, p.read("drouter/config/shop/shop.cfg"),
				"password-alias "+command.Quote(text)+"\n  password "+command.Quote(text)+"\n")
			assert.Contains(t, p.read("drouter/config/auto-user.cfg"), "\nuser "+command.Quote(text)+"\n")
			assert.Equal(t, text, p.read("drouter/local/shop/"+text))
		}
		p.mount(Assemble(input(t, volumes, nil)))
		p.mustStart()
		assert.Equal(t, []string{"drouter/local/shop/" + inventoryName, "drouter/local/shop/m"}, p.files().In("drouter/local/shop"))
		assert.NoFileExists(t, p.path("ran"))
	})
}

func TestSavedConfiguration(t *testing.T) {
	eachShell(t, func(t *testing.T, shell string) {
		testSavedConfiguration(t, newPod(t, shell, Assemble(input(t, fullSpec+volumes, fullKeys(t)))))
	})
}

func testSavedConfiguration(t *testing.T, p *pod) {
	const (
		shop     = "drouter/config/shop/shop.cfg"
		oldBlock = "# BEGIN datapower-operator (replaced at every start)\nstale\n# END datapower-operator\n"
	)
	p.write(shop, "# M\xfcller\n"+oldBlock+"gateway-peering \"sessions\"\n  peer stale\nexit\n# mine")
	p.write("drouter/config/auto-user.cfg", savedAdmin+strings.Replace(savedAdmin, "admin", "by-hand", 1))
	p.write("drouter/config/auto-startup.cfg", enter+strings.Replace(savedAdmin, "admin", "brought-along", 1))
	p.write("drouter/config/other/other.cfg", "other")
	p.write("root/secure/usrcerts/shop/uploaded.pem", "mine")
	assert.Equal(t, "datapower-operator: user \"by-hand\" is not in spec.users: the account is removed\n"+started, p.mustStart())
	assert.Equal(t, started, p.mustStart())
	assert.Regexp(t, `(?s)passphrase .*peer 127.0.0.1\n.*# mine\n.*passphrase .*password-alias "ldap".*mpgw`, p.read(shop))
	assert.NotContains(t, p.read(shop), "stale")
	assert.Regexp(t, `(?s)`+loadingFolder+`.*\nuser "brought-along"`, p.read("drouter/config/auto-startup.cfg"),
		"saved commands may open the port of the probes")
	assert.Empty(t, logins(t, config.Load(p.files()), "admin"))

	p.mount(Assemble(input(t, volumes, nil)))
	p.mustStart()
	assert.Equal(t, "# M\xfcller\n# mine\n", p.read(shop))
	assert.Equal(t, "other", p.read("drouter/config/other/other.cfg"))
	assert.Equal(t, "mine", p.read("root/secure/usrcerts/shop/uploaded.pem"))
	for name, data := range p.files() {
		assert.NotRegexp(t, "TOPSECRET|PRIVATE KEY|reader", string(data), name)
	}
}
