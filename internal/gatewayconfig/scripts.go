// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	_ "embed"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// A change of these files changes every revision that has them, and so replaces gateways when the operator is upgraded.
var (
	//go:embed files/init.sh
	initScript string
	//go:embed files/peers.sh
	peersScript string
	//go:embed files/started.sh
	startedScript string
	//go:embed files/await-domains.sh
	awaitDomainsScript string
	//go:embed files/unpack.js
	unpackScript string
	//go:embed files/watchdog.sh
	watchdogScript string
	//go:embed files/health-check.cfg
	healthCheckCommands string
	//go:embed files/health-check.js
	healthCheckScript string
)

// releasedPeersSum is the SHA-256 of the peers.sh that version 0.0.4 put into every revision.
const releasedPeersSum = "3be82caa2074a5a691b4579f0dd6aa69e0f5024653b5ddd360786aa30a9db777"

// scriptSet has the scripts of a revision, and the sums that stand for them in the revision's name.
type scriptSet struct {
	data map[string][]byte
	sums map[string]string
}

// scripts returns the scripts that the service needs. A service without peering gets no peers.sh. Its revisions keep
// the released script's sum, so that a change of peers.sh restarts only gateways with peering.
func (a *assembler) scripts() scriptSet {
	data := map[string][]byte{
		"init.sh": []byte(initScript), "started.sh": []byte(startedScript), "watchdog.sh": []byte(watchdogScript),
		"await-domains.sh": []byte(awaitDomainsScript), "unpack.js": []byte(unpackScript),
	}
	if len(a.Spec.Peering) > 0 {
		data["peers.sh"] = []byte(peersScript)
	}
	sums := map[string]string{"peers.sh": releasedPeersSum}
	maps.Copy(sums, sumsOf(data))
	return scriptSet{data: data, sums: sums}
}

// addScriptInput adds what init.sh reads. It executes the settings, so they contain no text of users.
func (a *assembler) addScriptInput() {
	var softTimeout int64
	if watchdog := deref(deref(a.Spec.HealthCheck).Watchdog); watchdog.Enabled {
		defaults := a.Settings.Defaults.HealthCheck
		hard := cmp.Or(deref(watchdog.HardTimeoutSeconds), defaults.HardTimeoutSeconds)
		softTimeout = cmp.Or(deref(watchdog.SoftTimeoutSeconds), min(hard, defaults.SoftTimeoutSeconds))
	}
	var ports []string
	for _, peering := range a.Spec.Peering {
		_, port := peering.Ports()
		ports = append(ports, fmt.Sprint(port))
	}
	slices.Sort(ports)
	a.addPublic("settings", fmt.Sprintf(
		"dp_debug=%t\ndp_health_port=%d\ndp_health_listener=%t\ndp_soft_timeout=%d\ndp_monitor_ports='%s'\n",
		deref(a.Spec.Debug), a.healthPort(), a.Settings.HealthCheckListener, softTimeout, strings.Join(ports, " ")))
	for i, line := range a.Spec.InitCmds {
		a.addPublic(fmt.Sprintf("initcmd/%d", i), line)
	}
}

// extraParts copies the ConfigMaps of spec.extraExe. They are not packed, because the gateway cannot write to ExtraPath.
func (a *assembler) extraParts() []Part {
	var parts []Part
	owners := map[string]string{}
	for _, name := range a.Spec.ExtraExe {
		o, data, size := a.configMap(name), map[string][]byte{}, 0
		for _, key := range o.keys() {
			content, _ := a.read(o, key)
			data[key] = textfile.DecodeScript(content)
			size += len(data[key])
			if other := owners[key]; other != "" && other != name {
				a.Warnf(o.WithKey(key), finding.DuplicatePath,
					"replaces the same key of ConfigMap %s: to keep both, rename one", other)
			}
			owners[key] = name
		}
		if size > corev1.MaxSecretSize {
			a.Errorf(o.Place, finding.Limit, "exceeds 1 MiB in UTF-8: split it into several ConfigMaps")
		}
		parts = append(parts, Part{MountPath: ExtraPath, Data: data, Digest: digest(data)})
	}
	return parts
}
