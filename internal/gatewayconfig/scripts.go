// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/textfile"
)

// A change of these files changes every revision, and so replaces all gateways when the operator is upgraded.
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

func scripts() map[string][]byte {
	return map[string][]byte{
		"init.sh": []byte(initScript), "peers.sh": []byte(peersScript),
		"started.sh": []byte(startedScript), "watchdog.sh": []byte(watchdogScript),
		"await-domains.sh": []byte(awaitDomainsScript), "unpack.js": []byte(unpackScript),
	}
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
